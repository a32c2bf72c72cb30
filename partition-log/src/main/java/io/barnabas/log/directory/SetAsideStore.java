package io.barnabas.log.directory;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.directory.SetAsideLog.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs that a node has set aside, as directories {@code partitions/PARTITION-ID.GENERATION[.EPOCH-OFFSET].TIME.REASON.aside}.
 * Every change is one rename, so it is atomic and needs no space on a full disk. Earlier releases ignore these directories.
 */
public final class SetAsideStore {

    private static final Logger LOG = LoggerFactory.getLogger(SetAsideStore.class);

    private static final Pattern NAME = Pattern.compile(
            "(?<id>\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})\\.(?<generation>\\d{1,18})"
                    + "(?:\\.(?<epoch>-?\\d{1,10})-(?<offset>\\d{1,19}))?\\.(?<time>\\d{1,18})\\.(?<reason>\\w+)\\.aside");

    private final Map<String, SetAsideLog> logs = new ConcurrentHashMap<>();
    private final AtomicLong lastTimeMs = new AtomicLong();

    /** One for each log directory, since a disk may hang. */
    private final Map<Path, Object> locks = new ConcurrentHashMap<>();

    /** Finds the logs in the directory {@code partitions/} of a log directory. */
    public void load(Path partitions) throws IOException {
        try (Stream<Path> entries = Files.list(partitions)) {
            entries.forEach(this::register);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns all logs, oldest first, without reading a disk. */
    public List<SetAsideLog> list() {
        return logs.values().stream()
                .sorted(Comparator.comparingLong(SetAsideLog::timeMs))
                .toList();
    }

    /**
     * Sets a directory in {@code partitions/} aside, durably. One without records is deleted instead.
     *
     * @param generation as {@link SetAsideLog#generation}
     * @param committed as {@link SetAsideLog#committed}
     */
    public void add(Path files, UUID partitionId, long generation, Optional<EpochEnd> committed, Reason reason)
            throws IOException {
        if (!Files.exists(files)) {
            return;
        }
        if (recordBytes(files).equals(Optional.of(0L))) {
            PlaceScan.delete(files);
            return;
        }
        long timeMs = lastTimeMs.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
        rename(files, name(partitionId, Math.max(0, generation), committed, timeMs, reason));
    }

    /** Returns a path beside a replica's directory at which to prepare files for {@link #add}. A restart deletes it. */
    public static Path draftOf(Path replica) {
        return PlaceScan.beside(replica, ".draft" + PlaceScan.DELETED);
    }

    /** Stores another reason for a log, unless the log was deleted. */
    public void setReason(String id, Reason reason) throws IOException {
        synchronized (lockOf(id)) {
            SetAsideLog log = logs.get(id);
            if (log != null && log.reason() != reason) {
                rename(log.path(), name(log.partitionId(), log.generation(), log.committed(), log.timeMs(), reason));
            }
        }
    }

    /** Erases a log; returns false if there is none with that id. */
    public boolean delete(String id) throws IOException {
        synchronized (lockOf(id)) {
            SetAsideLog log = logs.get(id);
            if (log == null) {
                return false;
            }
            PlaceScan.delete(log.path());
            // Fails if the files only seem to be gone because their disk is.
            LogDirectory.sync(LogDirectory.parentOf(log.path()));
            logs.remove(id);
            return true;
        }
    }

    private Object lockOf(String id) {
        SetAsideLog log = logs.get(id);
        return log == null ? this : locks.computeIfAbsent(LogDirectory.parentOf(log.path()), _ -> new Object());
    }

    private static String name(
            UUID partitionId, long generation, Optional<EpochEnd> committed, long timeMs, Reason reason) {
        return partitionId + "." + generation
                + committed
                        .map(end -> "." + end.leaderEpoch() + "-" + end.endOffset())
                        .orElse("") + "." + timeMs + "." + reason.name().toLowerCase(Locale.ROOT) + ".aside";
    }

    private void rename(Path files, String name) throws IOException {
        register(Files.move(files, files.resolveSibling(name)));
        LogDirectory.sync(LogDirectory.parentOf(files));
    }

    private void register(Path path) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) {
            return;
        }
        UUID partitionId = UUID.fromString(name.group("id"));
        SetAsideLog log = new SetAsideLog(
                path,
                partitionId,
                topicOf(path).orElse(partitionId.toString()),
                (int) partitionId.getLeastSignificantBits(),
                Long.parseLong(name.group("generation")),
                Optional.ofNullable(name.group("epoch"))
                        .map(epoch -> new EpochEnd(Integer.parseInt(epoch), Long.parseLong(name.group("offset")))),
                Long.parseLong(name.group("time")),
                Arrays.stream(Reason.values())
                        .filter(reason -> reason.name().equalsIgnoreCase(name.group("reason")))
                        .findFirst()
                        .orElse(Reason.UNLISTED),
                recordBytes(path).orElse(0L));
        lastTimeMs.accumulateAndGet(log.timeMs(), Math::max);
        logs.put(log.id(), log);
    }

    private static Optional<String> topicOf(Path files) {
        try {
            return Optional.ofNullable(PartitionProperties.read(files).topic());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the size of the segments, including those of an interrupted compaction; empty if they cannot be listed. */
    static Optional<Long> recordBytes(Path files) {
        try (Stream<Path> all = Files.walk(files, FileVisitOption.FOLLOW_LINKS)) {
            long bytes = 0;
            for (Path file : all.toList()) {
                bytes += file.getFileName().toString().contains(".log") ? Files.size(file) : 0;
            }
            return Optional.of(bytes);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot list the files in {}: {}", files, e.toString());
            return Optional.empty();
        }
    }
}
