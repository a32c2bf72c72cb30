package io.barnabas.log.inspect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Verifies or lists the logs at a path, together with the journal and the recovery points of their log directory. After a
 * crash, the segments alone do not hold all that was acknowledged.
 */
public final class LogInspection {

    private final List<ReplicaPaths> found;
    /** The log directory, when all of it is inspected. */
    private final Optional<Path> whole;

    private LogInspection(List<ReplicaPaths> found, Optional<Path> whole) {
        this.found = found;
        this.whole = whole;
    }

    /**
     * The result of a verification, apart from its findings.
     *
     * @param replicas what was read of each replica
     * @param unchecked what was left out, and why; empty when nothing was
     */
    public record Outcome(List<LogVerifier.Summary> replicas, Optional<String> unchecked) {}

    /** Finds the logs at a path, as {@link ReplicaPaths#at} does. */
    public static LogInspection at(Path path) throws IOException {
        return new LogInspection(ReplicaPaths.at(path), ReplicaPaths.logDirectoryAt(path));
    }

    /** Returns the size of all segments now. Files that cannot be read are left to {@link #verify}. */
    public long segmentBytes() {
        long bytes = 0;
        for (ReplicaPaths replica : found) {
            try {
                for (ReplicaPaths.SegmentPath segment : replica.segmentFiles()) {
                    bytes += Files.size(segment.file());
                }
            } catch (IOException e) {
                // A running node has deleted a file, or the verification reports it.
            }
        }
        return bytes;
    }

    /**
     * Verifies all logs, and passes each finding to {@code findings} at once.
     *
     * @param progress is given the bytes of segments that have been read so far, after each batch
     */
    public Outcome verify(Consumer<Finding> findings, LongConsumer progress) throws IOException {
        try (DirectoryState state = readState()) {
            state.damage().forEach(findings);
            List<LogVerifier.Summary> summaries = new ArrayList<>();
            long read = 0;
            for (ReplicaPaths replica : replicas(state)) {
                long before = read;
                summaries.add(LogVerifier.verify(
                        replica, state.of(replica), findings, bytes -> progress.accept(before + bytes)));
                read += summaries.getLast().bytes();
            }
            Optional<String> unread = found.stream().anyMatch(one -> one.only().isPresent())
                    ? Optional.of("only one segment file was given")
                    : state.unread();
            return new Outcome(
                    summaries,
                    unread.map(reason -> "the journal and the recovery points, because " + reason
                            + ". The newest records may exist only in the journal, and records missing"
                            + " from the end of a log may not be detected"));
        }
    }

    /** Passes the items of all logs to {@code items}, and then what is wrong with the journal or unknown of it. */
    public void dump(LogDump.Options options, BiConsumer<String, Map<String, @Nullable Object>> items)
            throws IOException {
        try (DirectoryState state = readState()) {
            for (ReplicaPaths replica : replicas(state)) {
                LogDump.dump(replica, state.of(replica), options, items);
            }
            state.damage().forEach(damage -> items.accept("journal", LogDump.ordered("fault", damage.fault())));
            state.unread()
                    .ifPresent(reason -> items.accept(
                            "journal",
                            LogDump.ordered("left_out", reason + "; the newest records may be in the journal only")));
        }
    }

    private DirectoryState readState() throws IOException {
        if (whole.isEmpty() && found.getFirst().isSetAside()) {
            return DirectoryState.none();
        }
        return DirectoryState.read(whole.or(() -> found.getFirst().dataDirectory()));
    }

    /** Returns the replicas that were found, and of a whole log directory also those whose files are missing. */
    private List<ReplicaPaths> replicas(DirectoryState state) {
        if (whole.isEmpty()) {
            return found;
        }
        Set<UUID> present =
                found.stream().flatMap(one -> one.partitionId().stream()).collect(Collectors.toSet());
        List<ReplicaPaths> all = new ArrayList<>(found);
        state.expected().stream()
                .filter(id -> !present.contains(id))
                .forEach(id -> all.add(ReplicaPaths.in(whole.get(), id)));
        return all;
    }
}
