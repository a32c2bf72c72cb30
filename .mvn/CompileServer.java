import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.spi.ToolProvider;

/**
 * Runs javac for all modules of one Maven build, and ends with that build. The script {@code javac} starts it and is its client.
 *
 * <p>A request is the secret, the compiler's arguments and an empty line. The response is the exit code and the compiler's output.
 */
public final class CompileServer {

    private static final ToolProvider JAVAC = ToolProvider.findFirst("javac").orElseThrow();

    /** Keeps the machine's other users from compiling with this user's rights. */
    private static final String SECRET = UUID.randomUUID().toString();

    private CompileServer() {}

    /** Prints the port and the secret. */
    public static void main(String[] arguments) throws IOException {
        maven().onExit().thenRun(() -> System.exit(0));
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            System.out.println(server.getLocalPort() + " " + SECRET);
            while (true) {
                Socket client = server.accept();
                Thread.ofPlatform().start(() -> serve(client));
            }
        }
    }

    /** Only shells are between Maven's JVM and this one, and they wait until the port is printed. */
    private static ProcessHandle maven() {
        ProcessHandle process = ProcessHandle.current();
        do {
            process = process.parent().orElseThrow();
        } while (!process.info().command().orElse("").endsWith("/java"));
        return process;
    }

    private static void serve(Socket client) {
        try (client) {
            BufferedReader request =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            if (SECRET.equals(request.readLine())) {
                String[] arguments =
                        request.lines().takeWhile(line -> !line.isEmpty()).toArray(String[]::new);
                StringWriter output = new StringWriter();
                PrintWriter writer = new PrintWriter(output);
                int exitCode = JAVAC.run(writer, writer, arguments);
                client.getOutputStream().write((exitCode + "\n" + output).getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            System.err.println("the connection to a client failed: " + e);
        }
    }
}
