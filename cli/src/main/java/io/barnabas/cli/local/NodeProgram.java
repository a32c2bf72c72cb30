package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The program of a node's process: the distribution that this process runs from, or else the classes of this process. */
public final class NodeProgram {

    private static final String HOME_PROPERTY = "barnabas.home";
    private static final String MAIN = "io.barnabas.cli.Barnabas";

    private NodeProgram() {}

    /** Returns the command that runs a node in the foreground; needs {@code CLASSPATH} to be that of this process. */
    public static List<String> commandLine(Path settings) {
        List<String> line = new ArrayList<>(program());
        line.addAll(List.of("node", "start", "--config", settings.toString()));
        return line;
    }

    /** Returns the same command without its arguments. */
    public static List<String> program() {
        List<String> line = new ArrayList<>();
        String home = System.getProperty(HOME_PROPERTY);
        if (home == null) {
            line.addAll(java());
        } else {
            Path launcher = Path.of(home, "bin", "barnabas");
            if (!Files.isExecutable(launcher)) {
                throw new CommandFailedException("there is no distribution at " + home + "; build it first");
            }
            line.add(launcher.toString());
        }
        return line;
    }

    /** Returns a command that stands for {@code barnabas} in a node's process, with this JVM's class path and options. */
    public static List<String> fromClassPath() {
        List<String> line = new ArrayList<>(List.of("env", "CLASSPATH=" + System.getProperty("java.class.path")));
        for (String name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            Optional.ofNullable(System.getenv(name)).ifPresent(value -> line.add(name + "=" + value));
        }
        line.addAll(java());
        return line;
    }

    private static List<String> java() {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // What the launcher chooses for a local node.
        line.addAll(List.of("-Xmx512m", "-XX:+UseParallelGC"));
        try (InputStream options = NodeProgram.class.getResourceAsStream("jvm.options")) {
            new String(options.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(option -> option.startsWith("-"))
                    .forEach(line::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // As in the launcher: Kafka's library writes the numbers of a SCRAM login in the digits of the locale.
        line.addAll(List.of("-Duser.language=en", "-Duser.country="));
        line.add("-Dlogback.configurationFile="
                + NodeProgram.class.getPackageName().replace('.', '/') + "/logback.xml");
        line.add(MAIN);
        return line;
    }
}
