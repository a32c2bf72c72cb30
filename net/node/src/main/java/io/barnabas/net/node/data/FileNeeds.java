package io.barnabas.net.node.data;

import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.net.OpenFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the files that a node has open by itself with the limit of open files before its logs are opened. Segments take a
 * quarter of the limit at most; beyond that, those that were not used lately are closed.
 *
 * @param limit the process's limit of open files
 * @param segments segment files that will be open
 * @param others jars, indexes, the metadata quorum and what else is open without any client
 */
public record FileNeeds(long limit, long segments, long others) {

    /** Files that RocksDB and connections of other nodes open while the node starts, and some to spare. */
    private static final int SOON = 100;

    private static final int ROUND = 1_000;

    /** Each open file takes memory of the heap and of the kernel, also where the limit is millions. */
    private static final int MOST_OPEN_SEGMENTS = 1 << 16;

    /** Returns the number of segment files that the node keeps open at most. */
    public static int openSegments() {
        return Math.clamp(OpenFiles.processLimit() / 4, 1, MOST_OPEN_SEGMENTS);
    }

    public static FileNeeds of(Collection<LogDirectoryConfig> directories) throws IOException {
        long most = openSegments();
        long segments = 0;
        for (LogDirectoryConfig directory : directories) {
            if (directory.offline().isEmpty()) {
                segments += segments(directory.path().resolve("partitions"), most - segments);
            }
        }
        return new FileNeeds(OpenFiles.processLimit(), segments, OpenFiles.open() + SOON);
    }

    /** Counts the segment files in a log directory, up to {@code most}. */
    private static long segments(Path partitions, long most) throws IOException {
        try (Stream<Path> replicas = Files.list(partitions)) {
            long segments = 0;
            for (Iterator<Path> each = replicas.iterator(); segments < most && each.hasNext(); ) {
                segments += segmentsOf(each.next());
            }
            return Math.min(segments, most);
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    private static long segmentsOf(Path replica) {
        try (Stream<Path> files = Files.list(replica.resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        } catch (IOException | UncheckedIOException e) {
            // When the replica is opened, it reports what is wrong with its files.
            return 0;
        }
    }

    /** Returns the limits for client connections, given the files that the node itself needs. */
    public OpenFiles forClients() {
        return OpenFiles.forClients(limit, segments + others);
    }

    /** Returns why the node cannot start with this limit; empty when it can. */
    public Optional<String> obstacle() {
        return segments + others <= limit
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "the open file limit is %d, but this node needs %d for its %d log segments and"
                                + " its other files; %s",
                        limit,
                        segments + others,
                        segments,
                        remedy(0)));
    }

    /** Returns a warning when the limit allows fewer clients than {@code max.connections}; empty when it allows them all. */
    public Optional<String> warning(int maxConnections) {
        long room = limit - forClients().keptBack() - segments - others;
        return room >= maxConnections
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "the open file limit is %d, which allows about %d client connections instead of"
                                + " max.connections=%d; %s",
                        limit,
                        Math.max(0, room),
                        maxConnections,
                        remedy(maxConnections)));
    }

    private String remedy(int connections) {
        long wanted = (segments + others + connections) * 3 / 2;
        return "raise it to " + (wanted / ROUND + 1) * ROUND + " (ulimit -n, or LimitNOFILE= in a systemd unit)";
    }
}
