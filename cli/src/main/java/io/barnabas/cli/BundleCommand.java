package io.barnabas.cli;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gathers information for diagnosing a problem. */
@Command(
        name = "bundle",
        description = {
            "Write a support bundle: an archive with the output of the commands that describe nodes,"
                    + " topics, groups and transactions.",
            "With --dir, the bundle also contains the logs and settings of the nodes on this machine, with"
                    + " passwords removed. It never contains records."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas bundle trouble.zip", "  barnabas bundle trouble.zip --dir my-cluster"})
final class BundleCommand extends ClientCommand implements Runnable {

    private static final List<String> QUESTIONS = List.of(
            "status",
            "status --production",
            "events --since 7d",
            "top --once",
            "quorum status",
            "node list",
            "node log-dirs --replicas",
            "balance",
            "balance --history",
            "link list",
            "link status",
            "config describe nodes --all",
            "topic list",
            "group list",
            "transaction hanging");

    /** The bytes that are taken from the end of each log. */
    private static final int LOG_BYTES = 10 << 20;

    private static final int DEPTH = 3;

    @Parameters(paramLabel = "FILE", description = "The archive to write, such as trouble.zip.")
    private Path file;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "A directory with the logs and settings of nodes on this machine. May be repeated.")
    private List<Path> directories = List.of();

    @Override
    public void run() {
        try (ZipOutputStream archive = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String question : questions()) {
                write(
                        archive,
                        question.replaceAll("[ -]+", "-") + ".txt",
                        answer(question).getBytes(StandardCharsets.UTF_8));
            }
            for (Path directory : directories) {
                Path home = directory.toRealPath();
                for (Path found : logsAndSettings(home)) {
                    write(archive, inArchive(home, found), text(found));
                }
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot write " + file + ": " + Failures.line(e), e);
        }
        spec.commandLine().getOut().println("wrote " + file + "; review its contents before you send it");
    }

    private List<String> questions() {
        List<String> questions = new ArrayList<>(QUESTIONS);
        try (Admin admin = cluster.admin()) {
            for (Node node : cluster.get(admin.describeCluster().nodes())) {
                questions.add("node describe " + node.id() + " --all");
            }
        } catch (CommandFailedException e) {
            // The answers to the other questions show the failure.
        }
        return questions;
    }

    /** Returns the output of another command for the same cluster. */
    private String answer(String question) {
        List<String> arguments = new ArrayList<>(List.of(question.split(" ")));
        arguments.addAll(cluster.options().arguments());
        StringWriter said = new StringWriter();
        CommandLine command = Barnabas.commandLine(arguments.getFirst());
        command.setOut(new PrintWriter(said));
        command.setErr(new PrintWriter(said));
        int exit = command.execute(arguments.toArray(String[]::new));
        return said + "\n(exit code " + exit + ")\n";
    }

    /** Returns a file's name in the archive, which begins with the name of the directory in which it was found. */
    private static String inArchive(Path home, Path file) {
        return (home.getParent() == null ? home : home.getParent())
                .relativize(file)
                .toString();
    }

    private static List<Path> logsAndSettings(Path directory) throws IOException {
        SortedSet<Path> found = new TreeSet<>();
        Files.walkFileTree(directory, Set.of(), DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.getFileName().toString().matches("node.*\\.log|.*\\.properties")) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            // A running node deletes files meanwhile.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (e instanceof NoSuchFileException && !file.equals(directory)) {
                    return FileVisitResult.CONTINUE;
                }
                throw e;
            }
        });
        return List.copyOf(found);
    }

    private static byte[] text(Path file) throws IOException {
        return file.toString().endsWith(".properties") ? settings(file) : end(file);
    }

    private static byte[] settings(Path file) throws IOException {
        Properties settings = PropertiesText.read(file);
        StringBuilder shown = new StringBuilder();
        for (String name : new TreeSet<>(settings.stringPropertyNames())) {
            shown.append(name)
                    .append('=')
                    .append(PropertiesText.isSecret(name) ? "(hidden)" : settings.getProperty(name))
                    .append('\n');
        }
        return shown.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] end(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long from = Math.max(0, channel.size() - LOG_BYTES);
            return Channels.newInputStream(channel.position(from)).readNBytes(LOG_BYTES);
        }
    }

    private static void write(ZipOutputStream archive, String name, byte[] content) throws IOException {
        archive.putNextEntry(new ZipEntry(name));
        archive.write(content);
        archive.closeEntry();
    }
}
