package io.barnabas.cli.bench.floor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestHeader;

/** A topic of the floor. It checks batches, assigns their offsets, and stores those of all partitions together. */
final class FloorTopic implements Closeable {

    private final String name;
    private final BatchStore store;
    private final boolean readable;
    private final long[] nextOffsets;
    private final UnreadBatches unread;

    /** A produce request for this topic only. */
    record Request(RequestHeader header, ProduceRequestData data) {}

    FloorTopic(String name, int partitions, BatchStore store, boolean readable) {
        this.name = name;
        this.store = store;
        this.readable = readable;
        this.nextOffsets = new long[partitions];
        this.unread = new UnreadBatches(name, partitions);
    }

    int partitions() {
        return nextOffsets.length;
    }

    UnreadBatches unread() {
        return unread;
    }

    /** Stores the batches of requests that were read together, and answers them together when they are committed. */
    synchronized void produce(List<Request> requests, Responses.Slot slot) throws IOException {
        if (readable && unread.isFull()) {
            throw new IOException("the consumer of " + name + " is missing or too far behind");
        }
        List<ByteBuffer> stored = new ArrayList<>();
        List<Batch> copies = new ArrayList<>();
        List<ByteBuffer> responses = new ArrayList<>();
        for (Request request : requests) {
            TopicProduceResponse answers = new TopicProduceResponse().setName(name);
            for (PartitionProduceData partition :
                    request.data().topicData().iterator().next().partitionData()) {
                answers.partitionResponses().add(accept(partition, stored, copies));
            }
            if (request.data().acks() != 0) {
                ProduceResponseData response = new ProduceResponseData();
                response.responses().add(answers);
                responses.add(Responses.frame(request.header(), response));
            }
        }
        store.append(stored, () -> {
            unread.add(copies);
            slot.send(responses);
        });
    }

    private PartitionProduceResponse accept(PartitionProduceData data, List<ByteBuffer> stored, List<Batch> copies) {
        PartitionProduceResponse answer = new PartitionProduceResponse().setIndex(data.index());
        Batch batch = new Batch(
                data.index(), ((MemoryRecords) data.records()).buffer().slice());
        if (!batch.hasValidCrc()) {
            return answer.setErrorCode(Errors.CORRUPT_MESSAGE.code());
        }
        long baseOffset = nextOffsets[data.index()];
        batch.setBaseOffset(baseOffset);
        nextOffsets[data.index()] = batch.endOffset();
        stored.add(batch.bytes());
        if (readable) {
            copies.add(batch.copy());
        }
        return answer.setBaseOffset(baseOffset);
    }

    /** Returns the offset of the next record, which is the end of a partition whose records are all committed. */
    synchronized long nextOffset(int partition) {
        return nextOffsets[partition];
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
