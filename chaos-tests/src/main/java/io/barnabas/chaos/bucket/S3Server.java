package io.barnabas.chaos.bucket;

import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.local.ReservedPorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A SeaweedFS process on the loopback address, with one bucket. Each client has an access key of its own. */
public final class S3Server implements AutoCloseable {
    public static final String BUCKET = "chaos";

    /** The environment variable that names the program when it is not on the PATH. */
    private static final String VARIABLE = "WEED";

    private static final String HOST = "127.0.0.1";
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral(HOST);
    private static final String SECRET = "made-up-secret";
    private static final List<String> SERVICES = List.of("s3", "filer", "master", "volume");
    private static final Duration STARTING = Duration.ofSeconds(60);

    private final Process process;
    private final ReservedPorts reserved;
    private final int firstPort;
    private final Thread atExit = new Thread(this::end, "s3-server-end");

    private S3Server(Process process, ReservedPorts reserved) {
        this.process = process;
        this.reserved = reserved;
        this.firstPort = reserved.first();
    }

    /**
     * Starts the server and creates the bucket.
     *
     * @param directory the directory for its data and its log
     * @param nodes the highest node id; the id 0 is for commands
     * @throws IllegalStateException when SeaweedFS is not installed or does not start
     */
    public static S3Server start(Path directory, int nodes) throws IOException {
        Path program = program();
        Path data = Files.createDirectories(directory.resolve("data"));
        Path identities = Files.writeString(directory.resolve("s3.json"), identities(nodes));
        ReservedPorts reserved = ReservedPorts.successive(2 * SERVICES.size());
        int firstPort = reserved.first();
        List<String> line = new ArrayList<>(List.of(
                program.toString(),
                "server",
                "-dir=" + data,
                "-ip=" + HOST,
                "-ip.bind=" + HOST,
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=100",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.port.iceberg=0",
                "-s3.config=" + identities));
        for (int i = 0; i < SERVICES.size(); i++) {
            line.add("-" + SERVICES.get(i) + ".port=" + (firstPort + 2 * i));
            line.add("-" + SERVICES.get(i) + ".port.grpc=" + (firstPort + 2 * i + 1));
        }
        Path log = directory.resolve("weed.log");
        S3Server server = new S3Server(NodeProcess.launch(line, Map.of(), log), reserved);
        Runtime.getRuntime().addShutdownHook(server.atExit);
        long deadline = System.nanoTime() + STARTING.toNanos();
        while (!server.createBucket()) {
            if (!server.process.isAlive() || System.nanoTime() - deadline > 0) {
                server.close();
                throw new IllegalStateException("SeaweedFS did not start; see " + log);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
        return server;
    }

    private static Path program() {
        String named = System.getenv().getOrDefault(VARIABLE, "");
        Stream<Path> places = named.isEmpty()
                ? Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .map(directory -> Path.of(directory, "weed"))
                : Stream.of(Path.of(named));
        return places.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .map(Path::toAbsolutePath)
                .orElseThrow(() -> new IllegalStateException("the scenario 'bucket' needs SeaweedFS 4.18 or later, but "
                        + (named.isEmpty()
                                ? "'weed' is not on the PATH and " + VARIABLE + " is not set"
                                : VARIABLE + "=" + named + " is not a program")));
    }

    /** Allows requests without a signature: the run itself sends them, to redirect requests and to damage objects. */
    private static String identities(int nodes) {
        String anonymous = """
                {"name": "anonymous", "actions": ["Read", "Write", "List"]}""";
        return IntStream.rangeClosed(0, nodes)
                .mapToObj(S3Server::accessKey)
                .map(key -> """
                        {"name": "%s", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
                         "actions": ["Read", "Write", "List"]}""".formatted(key, key, SECRET))
                .collect(Collectors.joining(",\n", "{\"identities\": [\n" + anonymous + ",\n", "]}\n"));
    }

    static String accessKey(int node) {
        return "node-" + node;
    }

    /**
     * Returns the environment variables with a node's credentials. They also keep the S3 client from contacting other
     * hosts.
     */
    public static Map<String, String> environment(int node) {
        return Map.of(
                "AWS_ACCESS_KEY_ID",
                accessKey(node),
                "AWS_SECRET_ACCESS_KEY",
                SECRET,
                "AWS_SESSION_TOKEN",
                "",
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "NO_PROXY",
                HOST,
                "no_proxy",
                HOST);
    }

    /** A bucket is a directory of the filer. Returns false while the server is starting. */
    private boolean createBucket() {
        try (Socket _ = new Socket(LOOPBACK, firstPort);
                Socket filer = new Socket(LOOPBACK, firstPort + 2 * SERVICES.indexOf("filer"))) {
            filer.setSoTimeout((int) STARTING.toMillis());
            filer.getOutputStream()
                    .write(("POST /buckets/" + BUCKET + "/ HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return HttpMessage.response(filer.getInputStream()).isSuccess();
        } catch (IOException e) {
            return false;
        }
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(LOOPBACK, firstPort);
    }

    private void end() {
        process.destroyForcibly().onExit().join();
        // SeaweedFS creates a Unix socket in /tmp for each port, regardless of the temporary directory.
        String ports = IntStream.range(firstPort, firstPort + 2 * SERVICES.size())
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
        try (DirectoryStream<Path> sockets =
                Files.newDirectoryStream(Path.of("/tmp"), "seaweedfs-*-{" + ports + "}.sock")) {
            for (Path socket : sockets) {
                Files.deleteIfExists(socket);
            }
        } catch (IOException e) {
            // The sockets use no space, and the next server replaces them.
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, and the hook ends the server.
            return;
        }
        end();
        reserved.close();
    }
}
