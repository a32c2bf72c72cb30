package io.barnabas.net.feature.table.shared;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.TableMessages.Gap;
import io.barnabas.net.admin.message.TableMessages.Totals;
import io.barnabas.net.common.config.TopicConfigs;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a table. It is a property of the table, so one commit stores it together with the rows.
 *
 * @param source the directory in the remote storage that the table is made from
 * @param updatedMs when rows were last added; 0 if never
 * @param divergence why the log no longer has the records of the table, which has stopped for good; empty if it has them
 * @param checkpoints the versions to return to if the writes of an owner are discarded, oldest first
 * @param columns a struct of all columns
 * @param mode the {@code table.mode} with which it was made; null if release 0.4.0 wrote this state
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
        Column columns,
        @Nullable String mode,
        Remarks remarks,
        Forgotten forgotten) {
    public static final String PROPERTY = "barnabas.state";

    /** Release 0.4.0 continues a table of format 1, and ignores the fields that it does not know. */
    public static final int OLDEST_VERSION = 1;

    public static final int VERSION = 2;

    /** A table keeps its notices and gaps for good, but {@code status} reports most of them only for this time. */
    public static final Duration REPORTED = Duration.ofDays(7);

    public TableState {
        remarks = Objects.requireNonNullElse(remarks, Remarks.NONE);
        forgotten = Objects.requireNonNullElse(forgotten, Forgotten.NOTHING);
    }

    /**
     * The progress of one partition.
     *
     * @param cleanedTo how far the log was compacted when it was last read
     * @param leaderEpoch that of the manifest with which the table was last compared. Only a new leader replaces records
     * @param last identifies the last records that were read; null before the first
     * @param readMs in mode latest, a time before which all uploaded records have been read
     * @param recheckFrom in mode latest, the offset from which rows may belong to deleted keys; null if none do
     */
    public record Position(
            long firstOffset,
            long nextOffset,
            long cleanedTo,
            int leaderEpoch,
            @Nullable Mark last,
            List<Gap> gaps,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long readMs,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long recheckFrom) {

        /** Returns the position of a table that begins at an offset. */
        public static Position at(long offset, long cleanedTo) {
            return new Position(offset, offset, cleanedTo, -1, null, List.of(), 0, null);
        }

        public Position withChecks(long nowReadMs, @Nullable Long nowRecheckFrom) {
            return new Position(firstOffset, nextOffset, cleanedTo, leaderEpoch, last, gaps, nowReadMs, nowRecheckFrom);
        }

        /** Whether an offset was read, and is in no gap. */
        public boolean covers(long offset) {
            return offset >= firstOffset
                    && offset < nextOffset
                    && gaps.stream().noneMatch(gap -> gap.fromOffset() <= offset && offset < gap.toOffset());
        }
    }

    /** An offset, the name of the segment from which it was read, and the CRC and leader epoch of its batch. Format 1 may lack the epoch. */
    public record Mark(
            long offset, String segment, int crc, @Nullable Integer epoch) {}

    /** The last version before the first commit during an undo period of the remote storage. */
    public record Checkpoint(@JsonProperty("hold") long undoPeriod, String version) {}

    /**
     * What the converter has noticed in the records.
     *
     * @param noticedMs when each notice last applied to a record
     * @param keyForms hashes of the forms that keys have had last
     */
    public record Remarks(Map<Notice, Long> noticedMs, List<Integer> keyForms) {
        public static final Remarks NONE = new Remarks(Map.of(), List.of());

        public Remarks with(Set<Notice> notices, long nowMs) {
            Map<Notice, Long> all = new TreeMap<>(noticedMs);
            notices.forEach(notice -> all.put(notice, nowMs));
            return new Remarks(all, keyForms);
        }
    }

    /**
     * The rows that a table lacks on purpose.
     *
     * @param expiredBeforeMs {@code table.retention.ms} may have dropped the rows before this time
     * @param erasure the number of the last erasure whose rows no file of the present snapshot has
     * @param nextErasure that of the last erasure for which files are or were checked, in the order of their names
     * @param checkedFile the name of the last one that is checked; empty before the first, and at the end
     */
    public record Forgotten(long expiredBeforeMs, int erasure, int nextErasure, String checkedFile) {
        public static final Forgotten NOTHING = new Forgotten(0, 0, 0, "");

        public Forgotten expiring(long beforeMs) {
            return new Forgotten(Math.max(expiredBeforeMs, beforeMs), erasure, nextErasure, checkedFile);
        }
    }

    /** Reads the state from the properties of a table. */
    public static TableState of(Map<String, String> properties) throws IOException {
        String json = properties.get(PROPERTY);
        if (json == null) {
            throw new IOException("the table lacks the property " + PROPERTY + ", so another program has changed it");
        }
        TableState state = ReportJson.read(json, TableState.class);
        if (state.format < OLDEST_VERSION || state.format > VERSION) {
            throw new IOException("the table has format " + state.format + ", and this release reads up to " + VERSION);
        }
        return state;
    }

    public boolean hasMode(String wanted) {
        return wanted.equals(Objects.requireNonNullElse(mode, TopicConfigs.TABLE_APPEND));
    }

    /** Whether it has one row for each key. */
    public boolean keepsLatest() {
        return hasMode(TopicConfigs.TABLE_LATEST);
    }

    /** When the newest gap was found; 0 without gaps. */
    public long lastGapMs() {
        return positions.values().stream()
                .flatMap(position -> position.gaps().stream())
                .mapToLong(Gap::foundMs)
                .max()
                .orElse(0);
    }

    /** Returns the notices that have applied since a time, or that apply until the table is corrected. The gravest is first. */
    public Set<Notice> noticesSince(long sinceMs) {
        Set<Notice> notices = EnumSet.noneOf(Notice.class);
        remarks.noticedMs().forEach((notice, ms) -> {
            if (ms >= sinceMs || notice == Notice.UNREAD_CHANGES) {
                notices.add(notice);
            }
        });
        if (mode == null && columns.mayMisplaceValues()) {
            notices.add(Notice.EARLIER_RELEASE);
        }
        if (positions.values().stream().anyMatch(position -> position.recheckFrom() != null)) {
            notices.add(Notice.RECHECKING);
        }
        return notices;
    }

    /** Returns a copy with some changes. */
    public TableState with(Consumer<Changes> change) {
        Changes next = new Changes(this);
        change.accept(next);
        return new TableState(
                next.format,
                topic,
                source,
                createdMs,
                next.updatedMs,
                next.totals,
                next.positions,
                next.divergence,
                next.checkpoints,
                next.columns,
                next.mode,
                next.remarks,
                next.forgotten);
    }

    /** The parts of a state that can change. */
    public static final class Changes {
        public int format;
        public long updatedMs;
        public Totals totals;
        public SortedMap<Integer, Position> positions;
        public String divergence;
        public List<Checkpoint> checkpoints;
        public Column columns;
        public @Nullable String mode;
        public Remarks remarks;
        public Forgotten forgotten;

        private Changes(TableState state) {
            format = state.format;
            updatedMs = state.updatedMs;
            totals = state.totals;
            positions = state.positions;
            divergence = state.divergence;
            checkpoints = state.checkpoints;
            columns = state.columns;
            mode = state.mode;
            remarks = state.remarks;
            forgotten = state.forgotten;
        }

        public void addBadRows(long rows) {
            totals = new Totals(
                    totals.rows(),
                    Math.max(0, totals.badRows() + rows),
                    totals.gapOffsets(),
                    totals.files(),
                    totals.bytes());
        }
    }
}
