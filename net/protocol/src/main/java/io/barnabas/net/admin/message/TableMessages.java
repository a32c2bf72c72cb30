package io.barnabas.net.admin.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.net.common.text.CatchUp;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The admin requests of {@code barnabas table}. A table is named {@code TOPIC}, and an earlier build of it {@code TOPIC@N}. */
public final class TableMessages {
    private TableMessages() {}

    /**
     * A table, or a topic that is about to get one.
     *
     * @param build 0 while there is no table yet
     * @param state {@code converting}, {@code waiting}, {@code stopped}, {@code off}, {@code deleting}, or for a build that is to replace
     *     another, {@code rebuilding} or {@code unconfirmed}
     * @param problem why the table does not advance, or is not maintained; empty if nothing is known to be wrong
     * @param updatedMs when rows were last added; 0 if never
     */
    public record Summary(String name, int build, String state, String problem, Totals totals, long updatedMs) {}

    /**
     * The size of a table.
     *
     * @param badRows the rows whose value could not be decoded
     * @param gapOffsets the offsets that could not be converted
     */
    public record Totals(long rows, long badRows, long gapOffsets, long files, long bytes) {
        public static final Totals NONE = new Totals(0, 0, 0, 0, 0);
    }

    public record All(List<Summary> tables) {}

    /**
     * The details of a table.
     *
     * @param completeMs the table has every record that was uploaded before this time; 0 if that is not known
     * @param columns the types by path, in the order of the table; empty for a user who may not read the topic
     * @param catalog the URL of the answering node's catalog; empty if it serves no HTTP
     * @param isOfDeletedTopic whether the rows come from a topic that is deleted; another one may have its name
     * @param details null from a node of release 0.4.0, and while there is no table
     */
    public record Description(
            Summary summary,
            long completeMs,
            List<Partition> partitions,
            Map<String, String> columns,
            String location,
            String catalog,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isOfDeletedTopic,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Details details) {}

    /**
     * More details of a table.
     *
     * @param fields the names of the fields whose columns have other names, by path; empty as the columns are
     * @param notices the ways in which it may differ from what a reader expects; each follows the words "the table"
     * @param rebuildLacksRows whether a rebuild is likely to lack some of its rows
     * @param rebuild the build that is to replace it; null if there is none
     */
    public record Details(
            String mode,
            Map<String, String> fields,
            List<String> notices,
            boolean rebuildLacksRows,
            @Nullable Summary rebuild) {}

    /**
     * The offsets of a partition that a table covers.
     *
     * @param logEndOffset null if its leader has not answered, or the table no longer follows the topic
     */
    public record Partition(
            int partition,
            long firstOffset,
            long nextOffset,
            @Nullable Long logEndOffset,
            List<Gap> gaps) {}

    /** Offsets whose records may be missing from a table, up to but without {@code toOffset}. */
    public record Gap(long fromOffset, long toOffset, String reason, long foundMs) {}

    /**
     * Names the build that was shown to the operator, so that a repeated request does not affect the next one.
     *
     * @param acceptsLoss whether a rebuild may replace the build although it lacks some of its rows
     */
    public record Order(
            String topic,
            int build,
            boolean dryRun,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean acceptsLoss) {
        public Order {
            Objects.requireNonNull(topic);
        }
    }

    /** Begins a comparison with the log, or asks for the result of the one with the same id. */
    public record Verify(UUID id, String table) {
        public Verify {
            Objects.requireNonNull(id);
            Objects.requireNonNull(table);
        }
    }

    /**
     * Asks for the ends of a topic, then begins the search for a key, and then asks for its result. The answer with the result
     * comes when the erasure is stored.
     *
     * @param key in base64
     * @param ends null in the first request
     */
    public record Erase(
            UUID id, String topic, String key, @Nullable Ends ends, boolean dryRun) {
        public Erase {
            Objects.requireNonNull(id);
            Objects.requireNonNull(topic);
            Objects.requireNonNull(key);
        }

        /** Leaves out the key. */
        @Override
        public String toString() {
            return topic
                    + (ends == null || ends.offsets().isEmpty()
                            ? ""
                            : ", below the offsets " + new TreeMap<>(ends.offsets()));
        }
    }

    /**
     * The high watermarks of a topic.
     *
     * @param source identifies its log
     */
    public record Ends(String source, Map<Integer, Long> offsets) {}

    /** @param result null until the search has ended */
    public record EraseStatus(Ends ends, @Nullable Erased result) {}

    /**
     * The result of a search.
     *
     * @param records those with the key, in the log or in any table
     * @param similarFields the fields of a key that is not erased, and equals the given one but for fields that only one of them has;
     *     empty if there is none
     * @param copies a sentence for each place that may still have them
     */
    public record Erased(long records, List<String> similarFields, List<String> copies) {}

    /** @param problem why files with the erased rows remain; empty if nothing is known to be wrong */
    public record ErasureProgress(boolean done, String problem) {}

    /** @param result null while the comparison runs */
    public record VerifyStatus(@Nullable Comparison result) {}

    /**
     * The result of a comparison.
     *
     * @param comparedRows the rows whose records are still in the remote storage
     * @param otherRows the rows that were only read, since their records have expired or are lost
     * @param differences a sentence for each
     */
    public record Comparison(long comparedRows, long otherRows, long gapOffsets, List<String> differences) {}

    /**
     * The outcome of the last round of a table, which only the converting node knows.
     *
     * @param problemMs for how long the rounds have had a problem
     * @param completeMs as in {@link Description}
     * @param behindMs for how long the table has not had all uploaded records
     * @param lastGapMs when the newest gap was found; 0 without gaps
     * @param notices as in {@link Details}, but only those that are recent or still apply
     * @param catchUp the uploaded offsets that the table lacks; null from a node of release 0.4.0
     */
    public record Condition(
            String topic,
            String problem,
            long problemMs,
            long completeMs,
            long behindMs,
            Totals totals,
            long lastGapMs,
            @JsonInclude(JsonInclude.Include.NON_NULL) CatchUp.@Nullable Trend catchUp,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notices) {
        public Condition {
            notices = Objects.requireNonNullElse(notices, List.of());
        }
    }

    /** @param erasures the outcomes of the last rounds of erasures, of which only the problems count */
    public record Conditions(
            List<Condition> tables,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Condition> erasures) {
        public Conditions {
            erasures = Objects.requireNonNullElse(erasures, List.of());
        }
    }
}
