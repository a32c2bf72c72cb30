package io.barnabas.net.feature.table.shared;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.TableMessages.Gap;
import io.barnabas.net.admin.message.TableMessages.Totals;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a table. It is a property of the table, so one commit stores it together with the rows.
 *
 * @param source the directory in the remote storage that the table is made from
 * @param updatedMs when rows were last added; 0 if never
 * @param divergence why the log no longer has the records of the table, which has stopped for good; empty if it has them
 * @param checkpoints the versions to return to if the writes of an owner are discarded, oldest first
 * @param columns a struct of all columns
 */
public record TableState(
        int format,
        String topic,
        String source,
        long createdMs,
        long updatedMs,
        Totals totals,
        SortedMap<Integer, Position> positions,
        String divergence,
        List<Checkpoint> checkpoints,
        Column columns) {
    public static final String PROPERTY = "barnabas.state";
    public static final int VERSION = 1;

    /**
     * The progress of one partition.
     *
     * @param cleanedTo how far the log was compacted when it was last read
     * @param leaderEpoch that of the manifest with which the table was last compared. Only a new leader replaces records
     * @param last identifies the last records that were read; null before the first
     */
    public record Position(
            long firstOffset,
            long nextOffset,
            long cleanedTo,
            int leaderEpoch,
            @Nullable Mark last,
            List<Gap> gaps) {}

    /** An offset, the name of the segment from which it was read, and the CRC of its batch. */
    public record Mark(long offset, String segment, int crc) {}

    /** The last version before the first commit during an undo period of the remote storage. */
    public record Checkpoint(@JsonProperty("hold") long undoPeriod, String version) {}

    /** Reads the state from the properties of a table. */
    public static TableState of(Map<String, String> properties) throws IOException {
        String json = properties.get(PROPERTY);
        if (json == null) {
            throw new IOException("the table lacks the property " + PROPERTY + ", so another program has changed it");
        }
        TableState state = ReportJson.read(json, TableState.class);
        if (state.format != VERSION) {
            throw new IOException("the table has format " + state.format + ", and this release reads " + VERSION);
        }
        return state;
    }

    /** When the newest gap was found; 0 without gaps. */
    public long lastGapMs() {
        return positions.values().stream()
                .flatMap(position -> position.gaps().stream())
                .mapToLong(Gap::foundMs)
                .max()
                .orElse(0);
    }

    public TableState advanced(long nowUpdatedMs, Totals sums, SortedMap<Integer, Position> reached, Column all) {
        return new TableState(
                format, topic, source, createdMs, nowUpdatedMs, sums, reached, divergence, checkpoints, all);
    }

    public TableState withTotals(Totals sums) {
        return advanced(updatedMs, sums, positions, columns);
    }

    public TableState diverged(String reason) {
        return new TableState(
                format, topic, source, createdMs, updatedMs, totals, positions, reason, checkpoints, columns);
    }

    public TableState withCheckpoints(List<Checkpoint> all) {
        return new TableState(format, topic, source, createdMs, updatedMs, totals, positions, divergence, all, columns);
    }
}
