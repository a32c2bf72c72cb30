package io.barnabas.net.feature.delay;

import io.barnabas.log.MemoryShare;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.recordio.MemoryLease;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.broker.recordio.RecordWriter;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.delay.rules.Delivery;
import io.barnabas.net.feature.delay.rules.Note;
import io.barnabas.net.feature.delay.rules.RecordOrigin;
import io.barnabas.net.feature.delay.rules.Scheduled;
import io.barnabas.net.feature.delay.rules.TargetLogs;
import io.barnabas.tasks.NotAvailableException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The topic that a schedule delivers to, on whichever nodes its leaders are. All methods block, and are for any thread. */
final class TargetTopic implements TargetLogs {

    private static final int CHUNK_BYTES = 256 << 10;

    /** A topic gets only this fraction of the memory for writing, so that one whose writes time out leaves room for others. */
    private static final int TOPICS_AT_ONCE = 4;

    private static final long MIN_PAUSE_MS = 10;
    private static final long MAX_PAUSE_MS = 500;

    private final ReplicaAccess broker;
    private final UUID topicId;
    private final MemoryShare ownShare;
    private final BooleanSupplier isActive;

    /** The last error of each partition that is being tried again. */
    private final Map<Integer, String> errors = new ConcurrentHashMap<>();

    /** @param isActive whether the scheduler still works; nothing is sent or repeated afterwards */
    TargetTopic(ReplicaAccess broker, UUID topicId, BooleanSupplier isActive) {
        this.broker = broker;
        this.topicId = topicId;
        this.ownShare = new MemoryShare(
                "the deliveries to one topic", broker.recordMemory().writing().size() / TOPICS_AT_ONCE);
        this.isActive = isActive;
    }

    /** Returns why one of the partitions takes no records now; empty when all do. */
    Optional<String> error() {
        return errors.entrySet().stream()
                .min(Map.Entry.comparingByKey())
                .map(error -> "partition " + error.getKey() + " rejects writes: " + error.getValue());
    }

    private interface Attempt<T> {
        T run() throws IOException;
    }

    private <T> T repeat(int partition, Attempt<T> attempt) throws InterruptedException {
        for (long pauseMs = MIN_PAUSE_MS; isActive.getAsBoolean(); pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
            try {
                T result = attempt.run();
                errors.remove(partition);
                return result;
            } catch (IOException e) {
                errors.put(partition, Causes.message(e));
                Thread.sleep(pauseMs);
            }
        }
        throw new InterruptedException("the scheduler has stopped");
    }

    private TopicInfo topic() throws IOException {
        return broker.image().topic(topicId).orElseThrow(() -> new IOException("the topic was deleted"));
    }

    private PartitionReader reader(int partition) throws IOException {
        return PartitionReader.atLeader(broker, topic(), partition, IsolationLevel.READ_UNCOMMITTED);
    }

    /** Returns a partition's high watermark, as soon as it has a leader. */
    @Override
    public long endOffset(int partition) throws InterruptedException {
        return repeat(partition, () -> reader(partition).end());
    }

    /** Loads the content of scheduled records. */
    interface Contents {
        List<Scheduled> load(List<Long> ids) throws IOException;
    }

    /** Carries out a delivery to its end. It holds memory only during an attempt to send. */
    void deliver(Delivery delivery, Contents contents) throws InterruptedException {
        repeat(delivery.writer().partition(), () -> {
            while (true) {
                switch (delivery.next()) {
                    case Delivery.Step.Send send -> {
                        try (MemoryLease ofTopic = new MemoryLease(ownShare);
                                MemoryLease ofNode =
                                        new MemoryLease(broker.recordMemory().writing())) {
                            ofTopic.renew(RecordWriter.COPIES * send.memory());
                            ofNode.renew(RecordWriter.COPIES * send.memory());
                            send(delivery, contents.load(send.ids()), send.sequence());
                        }
                    }
                    case Delivery.Step.Scan scan -> scan(delivery, scan.fromOffset());
                    case Delivery.Step.Finish _ -> {
                        return delivery;
                    }
                }
            }
        });
    }

    private void send(Delivery delivery, List<Scheduled> scheduled, int sequence) throws IOException {
        Note.Writer writer = delivery.writer();
        // The time of delivery suits the topic's retention whatever the delay was.
        long nowMs = broker.nowMs();
        SimpleRecord[] records = scheduled.stream()
                .map(record -> new SimpleRecord(
                        nowMs,
                        record.key(),
                        record.value(),
                        Stream.concat(
                                        record.headers().stream(),
                                        Stream.of(record.origin().header()))
                                .toArray(Header[]::new)))
                .toArray(SimpleRecord[]::new);
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE, writer.producerId(), writer.epoch(), sequence, records);
        if (!isActive.getAsBoolean()) {
            throw new IOException("the scheduler has stopped");
        }
        try {
            delivery.stored(new RecordWriter(broker)
                    .write(Optional.empty(), topic(), writer.partition(), batch)
                    .join());
        } catch (CompletionException e) {
            if (RecordWriter.isRefusal(e)) {
                delivery.refused(Causes.message(e));
                return;
            } else if (Errors.forException(Causes.of(e)) == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER) {
                delivery.outOfSequence();
            } else {
                delivery.unanswered();
            }
            throw new IOException(Causes.message(e), e);
        }
    }

    private void scan(Delivery delivery, long from) throws IOException {
        Note.Writer writer = delivery.writer();
        Set<RecordOrigin> found = new HashSet<>();
        Chunk scanned = scan(
                reader(writer.partition()),
                from,
                batch -> batch.producerId() == writer.producerId() && batch.producerEpoch() == writer.epoch(),
                (origin, _) -> found.add(origin),
                _ -> found.size() < delivery.missing());
        delivery.scanned(found, scanned.next(), scanned.completeFrom() > from);
    }

    @Override
    public long offsetAt(int partition, long timeMs) throws InterruptedException {
        return repeat(partition, () -> reader(partition).offsetAt(timeMs));
    }

    @Override
    public Chunk read(int partition, long from, ObjLongConsumer<RecordOrigin> found) throws InterruptedException {
        return repeat(partition, () -> {
            PartitionReader reader = reader(partition);
            long first = Math.max(from, reader.bounds().start());
            Chunk chunk = scan(reader, first, _ -> true, found, bytes -> bytes == 0);
            if (chunk.next() == from) {
                throw new NotAvailableException("partition " + partition + " was truncated while it was searched");
            }
            // A copy also has gaps where the original has transaction markers.
            boolean isCompacted = TopicConfigs.resolve(
                            topic().configs(), broker.nodeSettings().inForce())
                    .compaction()
                    .enabled();
            return isCompacted ? chunk : new Chunk(chunk.next(), first, chunk.bytes());
        });
    }

    /** Reads up to the present high watermark, while {@code goesOn} accepts the number of bytes read. */
    private Chunk scan(
            PartitionReader reader,
            long from,
            Predicate<BatchHeader> wanted,
            ObjLongConsumer<RecordOrigin> found,
            LongPredicate goesOn)
            throws IOException {
        long end = reader.end();
        RecordReader records = new RecordReader(reader, broker.recordMemory(), CHUNK_BYTES, 0);
        OriginScan scan = new OriginScan(from, wanted, found);
        for (long next = from; next < end && goesOn.test(scan.chunk().bytes()); ) {
            RecordReader.Progress read = records.read(next, Long.MAX_VALUE, scan);
            if (read.next() == next || !isActive.getAsBoolean()) {
                throw new IOException("offset " + read.next() + " cannot be read yet");
            }
            next = read.next();
            if (read.wasDeleted()) {
                scan.deletedBelow(next);
            }
        }
        return scan.chunk();
    }
}
