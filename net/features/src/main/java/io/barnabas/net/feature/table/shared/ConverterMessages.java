package io.barnabas.net.feature.table.shared;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.barnabas.net.admin.message.TableMessages;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.schema.format.Candidates;
import io.barnabas.net.schema.rules.Resolver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The messages between a node and its converter, one line of JSON each. The node sends its {@link Setup}, and then one {@link
 * Order} at a time. The converter asks questions, each of which gets an {@link Answer}, until it sends an {@link Outcome}.
 */
public final class ConverterMessages {
    /** The directory with the erased records of each topic. It is among the log's objects, because they outlast every table. */
    public static final String ERASED = StorageLayout.ERASED;

    private ConverterMessages() {}

    /** @param properties system properties that the clients of stores read, and that may be secret */
    public record Setup(Map<String, String> properties) {}

    /**
     * The work for the tables of one topic.
     *
     * @param format that of the {@link TableState} which all nodes can read
     * @param expiryMs the time by which snapshots and rows expire, which is never ahead
     */
    public record TableWork(
            Places places, Topic topic, Ownership ownership, Job job, int format, long nowMs, long expiryMs) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(Convert.class),
        @JsonSubTypes.Type(Compare.class),
        @JsonSubTypes.Type(Search.class),
        @JsonSubTypes.Type(Erase.class)
    })
    public sealed interface Job {}

    /** A round of conversion. */
    public record Convert() implements Job {}

    /** Compares a build with the log. */
    public record Compare(int build) implements Job {}

    /**
     * Finds the records of a key in the log and in all builds.
     *
     * @param ends the offsets of the topic from which records stay
     */
    public record Search(byte[] key, Map<Integer, Long> ends, boolean isDryRun) implements Job {}

    /** Removes the erased records from all builds, and deletes the files that had them. */
    public record Erase() implements Job {}

    /**
     * The result of a search.
     *
     * @param records those of the log and of all builds, each counted once
     * @param inLog those that the remote storage has
     * @param erased the topic's erased records with these
     * @param replaces the version of the object that it was made from; null if there was none
     */
    public record Found(
            long records,
            long inLog,
            List<String> similarFields,
            byte[] erased,
            @Nullable String replaces) {}

    public record Places(String storageUrl, String tableUrl, String storageId) {}

    /**
     * The topic of an order.
     *
     * @param source its directory in the remote storage; empty if it has none
     * @param trimmedBelow the offsets below which records were deleted on request, by partition
     */
    public record Topic(
            String name, String source, int partitions, Settings settings, Map<Integer, Long> trimmedBelow) {}

    /** The topic's settings that begin with {@code table.}, and those of its compaction. */
    public record Settings(
            String mode,
            String valueSubject,
            String columns,
            long retentionMs,
            boolean compacts,
            long deleteRetentionMs) {}

    /**
     * The cluster's claim to the remote storage.
     *
     * @param undoPeriod the newest undo period, during which another copy of the cluster may turn out to be the owner; 0 without one
     * @param hasDiscarded whether this cluster has just taken the storage over, and has discarded the other copy's uploads
     * @param allowsDeletion false during every hold on deletions
     */
    public record Ownership(long undoPeriod, boolean hasDiscarded, boolean allowsDeletion) {}

    /** A message of the converter. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(Heartbeat.class),
        @JsonSubTypes.Type(Permission.class),
        @JsonSubTypes.Type(SchemaQuestion.class),
        @JsonSubTypes.Type(Outcome.class)
    })
    public sealed interface Report {}

    /** Shows that the process is not frozen. It gets no answer. */
    public record Heartbeat() implements Report {}

    /**
     * Asks whether the order still holds, and the cluster still owns the remote storage.
     *
     * @param readFrom the first offsets of the rows that are about to be published, by partition
     */
    public record Permission(boolean deletes, Map<Integer, Long> readFrom) implements Report {}

    /**
     * Asks for the schema with an id or a GUID, or without both for a version of {@code table.value.subject}.
     *
     * @param topic the topic to which the record was first written
     * @param versionsBack 0 for the latest version, 1 for the one before it, and so on
     */
    public record SchemaQuestion(
            String topic,
            boolean isKey,
            @Nullable Integer id,
            @Nullable UUID guid,
            int versionsBack) implements Report {}

    /**
     * The end of an order.
     *
     * @param problem why it has failed, in whole or in part; empty if it has not
     * @param isComplete whether the table has all records that were uploaded when the order began
     * @param hasMore whether another round is due at once
     * @param offsetsLeft the offsets that were uploaded when the order began, and that the table lacks
     * @param totals null if the table could not be read
     * @param notices those that {@code status} reports
     */
    public record Outcome(
            String problem,
            boolean isComplete,
            boolean hasMore,
            long offsetsLeft,
            TableMessages.@Nullable Totals totals,
            long lastGapMs,
            Set<Notice> notices,
            TableMessages.@Nullable Comparison comparison,
            @Nullable Found found)
            implements Report {
        public static Outcome failed(String problem) {
            return new Outcome(problem, false, false, 0, null, 0, Set.of(), null, null);
        }

        public Outcome withProblem(String other) {
            return new Outcome(other, isComplete, hasMore, offsetsLeft, totals, lastGapMs, notices, comparison, found);
        }

        public static Outcome of(TableMessages.@Nullable Comparison comparison, @Nullable Found found) {
            return new Outcome("", true, false, 0, null, 0, Set.of(), comparison, found);
        }
    }

    /**
     * The answer to a question.
     *
     * @param refusal why the permission is not given, or the registry cannot be read; empty otherwise
     * @param schemas those that the record may have
     * @param absence why there is none
     * @param mayArrive whether the topic's own schema is missing from a copy of the registry, which may be behind the topic
     * @param isOwn whether the id is one of the topic's subject
     */
    public record Answer(
            String refusal, Candidates<Resolver.Source> schemas, String absence, boolean mayArrive, boolean isOwn) {
        public static final Answer GRANTED = refused("");

        public static Answer refused(String reason) {
            return new Answer(reason, Candidates.of(Optional.empty()), "", false, false);
        }

        public static Answer absent(String reason, boolean mayArrive) {
            return new Answer("", Candidates.of(Optional.empty()), reason, mayArrive, false);
        }
    }
}
