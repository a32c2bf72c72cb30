package io.barnabas.chaos.year;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.chaos.cluster.ChaosNode;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A node with its HTTP port, and the resources that its process uses. */
record MeasuredNode(ChaosNode node, int port, HttpClient http) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Adds the HTTP port to the settings of a node that has not started yet. */
    static MeasuredNode listening(ChaosNode node, int port, HttpClient http) {
        try {
            Files.writeString(node.settings(), "http.listener=127.0.0.1:" + port + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new MeasuredNode(node, port, http);
    }

    /** Restarts the node, and returns the time from the start of the process until it is ready. */
    Duration restart() {
        node.terminate();
        node.awaitEnd(TIMEOUT);
        long startNs = System.nanoTime();
        node.start();
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> get("/health/ready"));
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    /** Returns the heap's bytes after a full collection. Saves its classes and the node's files beside the log, to explain growth. */
    long liveHeap(int month) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process process = new ProcessBuilder(
                        jcmd,
                        "-J-Dsun.tools.attach.attachTimeout=" + TIMEOUT.toMillis(),
                        pid(),
                        "GC.class_histogram",
                        "-parallel=1")
                .redirectErrorStream(true)
                .start();
        String histogram;
        try (Reader output = process.inputReader()) {
            histogram = output.readAllAsString();
        }
        Files.writeString(node.log().resolveSibling("heap-" + month + ".txt"), histogram);
        Files.write(
                node.log().resolveSibling("files-" + month + ".txt"),
                files().entrySet().stream().map(Object::toString).toList());
        // The collector leaves fillers where it does not compact.
        return number(histogram, "Total +\\d+")
                - histogram
                        .lines()
                        .filter(line -> line.contains("jdk.internal.vm.Filler"))
                        .mapToLong(line -> number(line, " *\\d+: +\\d+"))
                        .sum();
    }

    /** Returns a field of {@code /proc/PID/status}. */
    long status(String field) throws IOException {
        return number(Files.readString(Path.of("/proc", pid(), "status")), field + ":");
    }

    int descriptors() {
        return Path.of("/proc", pid(), "fd").toFile().list().length;
    }

    Map<String, Long> files() {
        return sizes(node.data().toFile());
    }

    /** Returns the sizes of the files and directories in a tree that may change meanwhile. */
    static Map<String, Long> sizes(File root) {
        File[] children = root.listFiles();
        Map<String, Long> sizes = new TreeMap<>(Map.of(root.getPath(), children == null ? root.length() : 0));
        for (File child : children == null ? new File[0] : children) {
            sizes.putAll(sizes(child));
        }
        return sizes;
    }

    /** Returns the sum of a metric's series. */
    double metric(String name) throws IOException, InterruptedException {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    String get(String path) throws IOException, InterruptedException {
        return send(path, HttpRequest.newBuilder());
    }

    void post(String path, String json) throws IOException, InterruptedException {
        send(
                path,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private String send(String path, HttpRequest.Builder request) throws IOException, InterruptedException {
        request.uri(URI.create("http://127.0.0.1:" + port + path)).timeout(TIMEOUT);
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
        return response.body();
    }

    private String pid() {
        return ProcessHandle.current()
                .descendants()
                .filter(process -> List.of(process.info().arguments().orElse(new String[0]))
                        .contains(node.settings().toString()))
                .map(process -> Long.toString(process.pid()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the node has stopped; see " + node.log()));
    }

    private static long number(String text, String label) {
        return Long.parseLong(Pattern.compile("(?m)^" + label + "\\s+(\\d+)")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }
}
