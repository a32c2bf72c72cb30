package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.recordio.PartitionReader.Batches;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.feature.copy.link.reverse.rules.Log;
import io.barnabas.net.feature.copy.link.reverse.rules.LogRecord;
import io.barnabas.net.feature.copy.link.reverse.rules.ReverseMachine;
import io.barnabas.net.feature.copy.mirror.MirrorProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Reads the committed records of a partition of either cluster from its leader. It fetches by topic id, and so never reads a topic
 * that was created again. Records are streamed, and held with {@link LongFields} shortened.
 *
 * @param cluster names the cluster in messages
 */
record FetchedLog(String cluster, TopicIdPartition partition, RecordMemory memory, Leader leader) implements Log {

    /** The first version in which topics have ids. */
    private static final short FETCH_VERSION = 13;

    private static final short OFFSETS_VERSION = 7;
    private static final int FETCH_BYTES = 1 << 20;

    /** The size of decompressed records at which a chunk ends. */
    private static final long CHUNK_BYTES = 2 << 20;

    private static final int WAIT_MS = 250;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Sends requests to the leader of the partition. */
    @FunctionalInterface
    interface Leader {
        ApiMessage ask(short version, ApiMessage request) throws IOException;
    }

    @Override
    public Chunk read(long from) throws IOException {
        List<LogRecord> records = new ArrayList<>();
        long[] bytes = {0};
        Chunk read = visit(from, record -> {
            if (bytes[0] >= CHUNK_BYTES) {
                return false;
            }
            LogRecord held = LongFields.read(record, memory.largestRecord() / 4);
            records.add(held);
            bytes[0] += held.bytes() + (long) held.headers().size() * StoredRecord.HEADER_BYTES;
            return true;
        });
        return new Chunk(records, read.next(), read.start(), read.end());
    }

    /** Returns what a reader makes of the whole record at an offset. */
    <T> T readWhole(long offset, DecompressionBudget.Reader<T> reader) throws IOException {
        List<T> found = new ArrayList<>();
        visit(offset, record -> record.offset() == offset && found.add(reader.read(record)));
        return found.stream().findFirst().orElseThrow(() -> failure("offset " + offset + " was deleted"));
    }

    /** Visits records from an offset on, and returns a chunk without them. */
    private Chunk visit(long from, RecordReader.Visitor visitor) throws IOException {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        long offset = from;
        // A response is empty while records are downloaded from the remote storage, or while a quota is exceeded.
        for (int waitMs = 0; System.nanoTime() - deadlineNs < 0; waitMs = WAIT_MS) {
            Optional<FetchResponseData.PartitionData> data = fetch(offset, waitMs);
            if (data.isEmpty()) {
                long start = offset(ListOffsetsRequest.EARLIEST_TIMESTAMP);
                long end = offset(ListOffsetsRequest.LATEST_TIMESTAMP);
                offset = Math.max(offset, start);
                if (offset >= end) {
                    return new Chunk(List.of(), offset, start, end);
                }
            } else {
                Batches batches = Batches.of(data.get(), offset, IsolationLevel.READ_COMMITTED);
                long next;
                try {
                    next = RecordReader.visit(batches, Long.MAX_VALUE, memory, visitor);
                } catch (IOException e) {
                    throw failure(String.valueOf(e.getMessage()));
                }
                if (next > offset || offset >= batches.end()) {
                    return new Chunk(List.of(), next, data.get().logStartOffset(), batches.end());
                }
            }
        }
        throw failure("no records are returned from offset " + offset + " onward");
    }

    /** Returns the response; empty if the offset is out of range. */
    private Optional<FetchResponseData.PartitionData> fetch(long offset, int waitMs) throws IOException {
        var response = (FetchResponseData) leader.ask(
                FETCH_VERSION,
                new FetchRequestData()
                        .setSessionEpoch(-1)
                        .setMaxWaitMs(waitMs)
                        .setMinBytes(1)
                        .setMaxBytes(FETCH_BYTES)
                        .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
                        .setTopics(List.of(new FetchRequestData.FetchTopic()
                                .setTopicId(partition.topicId())
                                .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                        .setPartition(partition.partition())
                                        .setFetchOffset(offset)
                                        .setPartitionMaxBytes(FETCH_BYTES))))));
        require(response.errorCode());
        if (response.responses().isEmpty()) {
            return Optional.empty();
        }
        var data = response.responses().getFirst().partitions().getFirst();
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                || data.errorCode() == Errors.OFFSET_NOT_AVAILABLE.code()) {
            return Optional.empty();
        }
        require(data.errorCode());
        return Optional.of(data);
    }

    private long offset(long timestamp) throws IOException {
        var response = (ListOffsetsResponseData) leader.ask(
                OFFSETS_VERSION,
                new ListOffsetsRequestData()
                        .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                        .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
                        .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                                .setName(partition.topic())
                                .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition()
                                        .setPartitionIndex(partition.partition())
                                        .setTimestamp(timestamp))))));
        var found = response.topics().getFirst().partitions().getFirst();
        require(found.errorCode());
        return found.offset();
    }

    private void require(short error) throws IOException {
        if (error != Errors.NONE.code()) {
            throw failure(MirrorProblem.reasonOf(Errors.forCode(error)));
        }
    }

    private IOException failure(String reason) {
        return new IOException(
                ReverseMachine.name(partition.topicPartition()) + " cannot be read on " + cluster + ": " + reason);
    }
}
