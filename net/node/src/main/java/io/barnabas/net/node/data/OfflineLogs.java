package io.barnabas.net.node.data;

import io.barnabas.log.directory.StoredReplicas;
import io.barnabas.log.inspect.Finding;
import io.barnabas.log.inspect.LogDump;
import io.barnabas.log.inspect.LogInspection;
import io.barnabas.log.inspect.LogVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Reads and verifies the log files of partitions without a node, or beside a running one. Changes nothing. */
public final class OfflineLogs {

    private final LogInspection inspection;

    private OfflineLogs(LogInspection inspection) {
        this.inspection = inspection;
    }

    /**
     * One finding of a verification.
     *
     * @param severity note, warning or damage
     * @param file the file with the fault
     * @param position byte in the file, -1 when the fault has no single position
     * @param offset offset of the batch, -1 when none is known
     * @param fault what is wrong
     */
    public record Fault(String severity, Path file, long position, long offset, String fault) {}

    /**
     * The totals of a verification.
     *
     * @param replicas number of replicas
     * @param segments number of segment files
     * @param batches number of batches
     * @param bytes bytes of segment files
     * @param damages findings of damage
     * @param indexesRead replicas whose index entries were compared with their segments
     * @param journaledBatches further batches that only the journal has
     * @param unchecked what was left out, and why; empty when nothing was
     */
    public record Verdict(
            int replicas,
            int segments,
            long batches,
            long bytes,
            int damages,
            int indexesRead,
            long journaledBatches,
            Optional<String> unchecked) {}

    /**
     * Opens the logs at a path: a segment file, a directory of segments, a partition's directory or one of {@code log.dirs}.
     *
     * @throws IOException when the path is none of these; the message says what may be given
     */
    public static OfflineLogs at(Path path) throws IOException {
        return new OfflineLogs(LogInspection.at(path));
    }

    /**
     * Passes the contents of the logs to {@code items}, one item at a time: its kind, and its values by name.
     *
     * @param deep whether records are items too
     * @param from batches that end below this offset are left out
     * @param to batches that begin at or above this offset are left out
     */
    public void dump(boolean deep, long from, long to, BiConsumer<String, Map<String, Object>> items)
            throws IOException {
        inspection.dump(new LogDump.Options(deep, from, to), items);
    }

    /** Returns the size of all segments. */
    public long segmentBytes() {
        return inspection.segmentBytes();
    }

    /**
     * Verifies all logs, and passes each finding to {@code faults} at once.
     *
     * @param progress is given the bytes of segments that have been read so far, after each batch
     */
    public Verdict verify(Consumer<Fault> faults, LongConsumer progress) throws IOException {
        int[] damages = {0};
        LogInspection.Outcome outcome = inspection.verify(
                finding -> {
                    if (finding.severity() == Finding.Severity.DAMAGE) {
                        damages[0]++;
                    }
                    faults.accept(new Fault(
                            finding.severity().name().toLowerCase(Locale.ROOT),
                            finding.file(),
                            finding.position(),
                            finding.offset(),
                            finding.fault()));
                },
                progress);
        List<LogVerifier.Summary> read = outcome.replicas();
        return new Verdict(
                read.size(),
                read.stream().mapToInt(LogVerifier.Summary::segments).sum(),
                read.stream().mapToLong(LogVerifier.Summary::batches).sum(),
                read.stream().mapToLong(LogVerifier.Summary::bytes).sum(),
                damages[0],
                (int) read.stream().filter(LogVerifier.Summary::withIndex).count(),
                read.stream().mapToLong(LogVerifier.Summary::journaledBatches).sum(),
                outcome.unchecked());
    }

    /** Whether a log directory may have records only in its journal. One that cannot be read may. */
    public static boolean needsJournal(Path logDirectory) {
        try {
            return !Files.notExists(StoredReplicas.journalIn(logDirectory))
                    && StoredReplicas.read(logDirectory).journalMark().isPresent();
        } catch (IOException e) {
            return true;
        }
    }
}
