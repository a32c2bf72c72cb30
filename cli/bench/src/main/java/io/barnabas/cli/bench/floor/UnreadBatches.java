package io.barnabas.cli.bench.floor;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * The committed batches of a topic that its only consumer has not fetched yet, in memory, and that consumer's fetch session
 * (KIP-227). A waiting fetch is answered by the thread that commits.
 */
final class UnreadBatches {

    private static final int SESSION_ID = 1;
    private static final long MAX_BYTES = 64 << 20;

    private final String topic;
    private final List<Queue<Batch>> batches;
    private final long[] highWatermarks;
    private final BitSet inSession = new BitSet();
    private long bytes;
    private @Nullable Fetch waiting;

    private record Fetch(RequestHeader header, Responses.Slot slot, long deadlineNanos) {}

    UnreadBatches(String topic, int partitions) {
        this.topic = topic;
        this.batches =
                Stream.<Queue<Batch>>generate(ArrayDeque::new).limit(partitions).toList();
        this.highWatermarks = new long[partitions];
    }

    synchronized boolean isFull() {
        return bytes > MAX_BYTES;
    }

    synchronized void add(List<Batch> committed) {
        for (Batch batch : committed) {
            batches.get(batch.partition()).add(batch);
            highWatermarks[batch.partition()] = batch.endOffset();
            bytes += batch.bytes().limit();
        }
        answerIfReady();
    }

    synchronized void fetch(RequestHeader header, FetchRequestData request, Responses.Slot slot) {
        answer(false);
        boolean isFull = request.sessionEpoch() <= FetchMetadata.INITIAL_EPOCH;
        if (isFull) {
            inSession.clear();
        }
        request.forgottenTopicsData()
                .forEach(forgotten -> forgotten.partitions().forEach(inSession::clear));
        for (FetchRequestData.FetchTopic wanted : request.topics()) {
            for (FetchRequestData.FetchPartition partition : wanted.partitions()) {
                inSession.set(partition.partition());
                Queue<Batch> queue = batches.get(partition.partition());
                while (!queue.isEmpty() && queue.element().endOffset() <= partition.fetchOffset()) {
                    bytes -= queue.remove().bytes().limit();
                }
            }
        }
        waiting = new Fetch(header, slot, System.nanoTime() + request.maxWaitMs() * 1_000_000L);
        if (isFull) {
            answer(true);
        } else {
            answerIfReady();
        }
    }

    /** Answers the waiting fetch if its {@code fetch.max.wait.ms} has passed. */
    synchronized void expire() {
        if (waiting != null && System.nanoTime() - waiting.deadlineNanos() >= 0) {
            answer(false);
        }
    }

    private void answerIfReady() {
        if (waiting != null
                && inSession.stream()
                        .anyMatch(partition -> !batches.get(partition).isEmpty())) {
            answer(false);
        }
    }

    /** @param listAll whether partitions without batches are listed too, as the first response of a session must */
    private void answer(boolean listAll) {
        if (waiting == null) {
            return;
        }
        List<FetchResponseData.PartitionData> partitions = new ArrayList<>();
        for (int partition = inSession.nextSetBit(0); partition >= 0; partition = inSession.nextSetBit(partition + 1)) {
            if (listAll || !batches.get(partition).isEmpty()) {
                partitions.add(read(partition));
            }
        }
        FetchResponseData response = new FetchResponseData().setSessionId(SESSION_ID);
        response.responses()
                .add(new FetchResponseData.FetchableTopicResponse()
                        .setTopic(topic)
                        .setPartitions(partitions));
        waiting.slot().send(List.of(Responses.frame(waiting.header(), response)));
        waiting = null;
    }

    private FetchResponseData.PartitionData read(int partition) {
        int size = 0;
        for (Batch batch : batches.get(partition)) {
            size += batch.bytes().limit();
        }
        ByteBuffer records = ByteBuffer.allocate(size);
        batches.get(partition).forEach(batch -> records.put(batch.bytes().duplicate()));
        return new FetchResponseData.PartitionData()
                .setPartitionIndex(partition)
                .setHighWatermark(highWatermarks[partition])
                .setLastStableOffset(highWatermarks[partition])
                .setRecords(MemoryRecords.readableRecords(records.flip()));
    }
}
