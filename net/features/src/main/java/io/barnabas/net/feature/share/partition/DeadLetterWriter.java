package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.recordio.MemoryLease;
import io.barnabas.net.broker.recordio.OutgoingBatch;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.broker.recordio.RecordWriter;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records that a share group has given up to the group's dead letter topic (KIP-1191), with headers that name the
 * source and the reason.
 */
final class DeadLetterWriter {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWriter.class);
    private static final int MAX_RECORDS = 500;

    private final ReplicaAccess broker;
    private final LetterTopics topics;
    private final RecordWriter writer;

    private final Set<DeadLetterCondition> unwritten = ConcurrentHashMap.newKeySet();

    DeadLetterWriter(ReplicaAccess broker, LetterTopics topics) {
        this.broker = broker;
        this.topics = topics;
        this.writer = new RecordWriter(broker);
    }

    /** The dead letters that cannot be written, of the partitions that this node leads. Those keep the set current. */
    Set<DeadLetterCondition> unwritten() {
        return unwritten;
    }

    /** The result of a write that has not failed. */
    sealed interface Result {
        record Written(GivenUp records) implements Result {}

        /** The record cannot be written with the present settings. */
        record Refused(long offset, String reason) implements Result {}
    }

    /**
     * Writes the first of the given-up records to the dead letter topic, as many as fit into one batch.
     *
     * @param copies whether the dead letter has the record's key, value and headers; otherwise only headers that name the
     *     record
     * @return fails when the source cannot be read now, or the topic takes no records at all
     */
    CompletableFuture<Result> write(
            SharePlace place, PartitionReplica source, GivenUp records, String topic, boolean copies) {
        Executor thread = Thread.ofVirtual().name("dead-letters")::start;
        return topics.require(topic, source.topic())
                .thenApplyAsync(
                        found -> {
                            try (MemoryLease lease =
                                    new MemoryLease(broker.recordMemory().writing())) {
                                return write(place, source, records, found, copies, lease);
                            } catch (IOException e) {
                                if (e.getCause() instanceof UnreadableRecordsException) {
                                    return new Result.Refused(records.firstOffset(), Causes.message(e));
                                }
                                throw new UncheckedIOException(e);
                            }
                        },
                        thread);
    }

    private Result write(
            SharePlace place,
            PartitionReplica source,
            GivenUp given,
            TopicInfo topic,
            boolean copies,
            MemoryLease lease)
            throws IOException {
        long first = given.firstOffset();
        long below = Math.min(given.lastOffset() + 1, first + MAX_RECORDS);
        int largest = broker.recordMemory().largestRecord();
        int room = Math.min(OutgoingBatch.FULL_BYTES, largest);
        while (true) {
            lease.renew((long) RecordWriter.COPIES * room);
            OutgoingBatch batch = writer.batchFor(topic);
            LetterBatch letters = new LetterBatch(
                    batch,
                    place.group(),
                    new TopicPartition(source.topic(), place.partition()),
                    given,
                    room,
                    broker.nowMs());
            letters.addWithoutContent(
                    copies
                            ? copy(source, first, below, room, letters, batch)
                            : point(source, first, below, room, letters, batch));
            if (batch.count() > 0) {
                try {
                    writer.write(
                                    Optional.empty(),
                                    topic,
                                    place.partition() % topic.partitions().size(),
                                    batch.build())
                            .join();
                    if (copies && letters.withoutContent() > 0) {
                        LOG.warn(
                                "{}: {} of the dead letters for offsets {} to {} in {} have no content, because retention or compaction deleted the records first",
                                place,
                                letters.withoutContent(),
                                first,
                                first + batch.count() - 1,
                                topic.name());
                    }
                    return new Result.Written(
                            new GivenUp(first, first + batch.count() - 1, given.deliveries(), given.reason()));
                } catch (CompletionException e) {
                    if (!RecordWriter.isRefusal(e)) {
                        throw e;
                    } else if (batch.count() == 1) {
                        return new Result.Refused(first, Causes.message(e));
                    }
                    // Halving the batch finds the record at fault.
                    below = first + batch.count() / 2;
                }
            } else if (letters.lacking() == 0) {
                throw new IOException("offset " + first + " of " + source.topic() + " cannot be read yet");
            } else if (letters.lacking() > largest || room == largest) {
                return new Result.Refused(
                        first,
                        "the record needs more than the " + largest
                                + " bytes of memory that this node allows for one record");
            } else {
                room = Math.clamp(letters.lacking(), Math.min(2 * room, largest), largest);
            }
        }
    }

    /** As {@link #copy}, for letters that point to their records. Those are also written for records that cannot be read. */
    private long point(
            PartitionReplica source, long first, long below, int room, LetterBatch letters, OutgoingBatch batch) {
        try {
            long next = copy(source, first, below, room, letters::pointTo, batch);
            return batch.count() > 0 ? next : below;
        } catch (IOException unreadable) {
            return below;
        }
    }

    /** Copies records into letters, and returns the offset below which every record is copied or deleted. */
    private long copy(
            PartitionReplica source,
            long first,
            long below,
            int room,
            RecordReader.Visitor letters,
            OutgoingBatch batch)
            throws IOException {
        // A group that reads uncommitted records can give them up too.
        PartitionReader log = PartitionReader.of(source, IsolationLevel.READ_UNCOMMITTED);
        try {
            return Math.min(
                    below,
                    new RecordReader(log, broker.recordMemory(), OutgoingBatch.FULL_BYTES, room)
                            .readAll(first, below, letters)
                            .next());
        } catch (IOException e) {
            if (batch.count() == 0) {
                throw e;
            }
            // The next write begins with the record that cannot be read.
            return first;
        }
    }

    /** Returns the settings that decide whether a record is refused, as text that changes when they do. */
    String settingsOf(ShareSettings group) {
        return group.copies() + " "
                + group.deadLetters()
                        .flatMap(broker.image()::topic)
                        .map(topic -> topic.id() + " " + topic.configs() + " "
                                + TopicConfigs.resolve(
                                        topic.configs(), broker.nodeSettings().inForce()))
                        .orElse("");
    }
}
