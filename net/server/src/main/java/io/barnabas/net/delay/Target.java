package io.barnabas.net.delay;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.Causes;
import io.barnabas.net.config.TopicConfigs;
import io.barnabas.net.delay.rules.Delivery;
import io.barnabas.net.delay.rules.Note;
import io.barnabas.net.delay.rules.Origin;
import io.barnabas.net.delay.rules.TargetLogs;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.topic.PartitionReader;
import io.barnabas.net.topic.RecordWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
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
final class Target implements TargetLogs {

    private static final int CHUNK_BYTES = 256 << 10;

    private static final long MIN_PAUSE_MS = 10;
    private static final long MAX_PAUSE_MS = 500;

    private final Broker broker;
    private final UUID topicId;
    private final DecompressionBudget budget;
    private final BooleanSupplier isActive;

    /** The last error of each partition that is being tried again. */
    private final Map<Integer, String> errors = new ConcurrentHashMap<>();

    /** @param isActive whether the scheduler still works; nothing is sent or repeated afterwards */
    Target(Broker broker, UUID topicId, DecompressionBudget budget, BooleanSupplier isActive) {
        this.broker = broker;
        this.topicId = topicId;
        this.budget = budget;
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
        return broker.quorum().image().topic(topicId).orElseThrow(() -> new IOException("the topic was deleted"));
    }

    private PartitionReader reader(int partition) throws IOException {
        return PartitionReader.atLeader(broker, topic(), partition, IsolationLevel.READ_UNCOMMITTED);
    }

    /** Returns a partition's high watermark, as soon as it has a leader. */
    @Override
    public long endOffset(int partition) throws InterruptedException {
        return repeat(partition, () -> reader(partition).end());
    }

    /** Carries out a delivery to its end. */
    void deliver(Delivery delivery) throws InterruptedException {
        repeat(delivery.writer().partition(), () -> {
            while (true) {
                switch (delivery.next()) {
                    case Delivery.Step.Send send -> send(delivery, send);
                    case Delivery.Step.Scan scan -> scan(delivery, scan.fromOffset());
                    case Delivery.Step.Finish _ -> {
                        return delivery;
                    }
                }
            }
        });
    }

    private void send(Delivery delivery, Delivery.Step.Send send) throws IOException {
        Note.Writer writer = delivery.writer();
        long nowMs = timestampMs(writer.partition());
        SimpleRecord[] records = send.records().stream()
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
                Compression.NONE, writer.producerId(), writer.epoch(), send.sequence(), records);
        if (!isActive.getAsBoolean()) {
            throw new IOException("the scheduler has stopped");
        }
        try {
            delivery.stored(new RecordWriter(broker)
                    .write(Optional.empty(), topic(), writer.partition(), batch)
                    .join());
        } catch (CompletionException e) {
            switch (Errors.forException(Causes.of(e))) {
                case MESSAGE_TOO_LARGE, INVALID_RECORD, INVALID_TIMESTAMP -> {
                    delivery.refused(Causes.message(e));
                    return;
                }
                case OUT_OF_ORDER_SEQUENCE_NUMBER -> delivery.outOfSequence();
                default -> delivery.unanswered();
            }
            throw new IOException(Causes.message(e), e);
        }
    }

    /**
     * Returns the time of delivery, which suits the topic's retention whatever the delay was. If the partition's leader would
     * reject that timestamp because its own clock is wrong, returns the time of that clock.
     */
    private long timestampMs(int partition) throws IOException {
        long nowMs = broker.clock().now().latestMs();
        long leaderMs =
                broker.clock().systemMsOf(broker.leaderOf(topicId, partition).leader());
        if (nowMs == leaderMs) {
            return nowMs;
        }
        LogConfig.Timestamps limits = TopicConfigs.resolve(
                        topic().configs(), broker.nodeSettings().inForce())
                .timestamps();
        return nowMs - leaderMs > limits.afterMaxMs() || leaderMs - nowMs > limits.beforeMaxMs() ? leaderMs : nowMs;
    }

    private void scan(Delivery delivery, long from) throws IOException {
        Note.Writer writer = delivery.writer();
        Set<Origin> found = new HashSet<>();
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
    public Chunk read(int partition, long from, ObjLongConsumer<Origin> found) throws InterruptedException {
        return repeat(partition, () -> {
            PartitionReader reader = reader(partition);
            long first = Math.max(from, reader.bounds().start());
            Chunk chunk = scan(reader, first, _ -> true, found, bytes -> bytes == 0);
            if (chunk.next() == from) {
                throw new IllegalStateException("partition " + partition + " was truncated while it was searched");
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
            ObjLongConsumer<Origin> found,
            LongPredicate goesOn)
            throws IOException {
        long end = reader.end();
        long next = from;
        long completeFrom = from;
        long bytes = 0;
        while (next < end && goesOn.test(bytes)) {
            PartitionReader.Batches read = reader.read(next, CHUNK_BYTES);
            long before = next;
            if (read.from() > next) {
                next = read.from();
                completeFrom = next;
            }
            bytes += read.bytes().remaining();
            for (ByteBuffer batches = read.bytes(); batches.remaining() >= BatchHeader.SIZE; ) {
                BatchHeader header = BatchHeader.parse(batches, batches.position());
                if (header.recordCount() <= header.lastOffsetDelta()) {
                    completeFrom = header.nextOffset();
                } else if (header.baseOffset() > next) {
                    completeFrom = header.baseOffset();
                }
                if (!header.isControl() && wanted.test(header)) {
                    LogEntries.read(
                            budget,
                            batches,
                            header,
                            entry -> Origin.in(entry.headers())
                                    .ifPresent(origin -> found.accept(origin, entry.offset())));
                }
                batches.position(batches.position() + header.sizeInBytes());
                next = header.nextOffset();
            }
            if (next == before || !isActive.getAsBoolean()) {
                throw new IOException("offset " + next + " cannot be read yet");
            }
        }
        return new Chunk(next, completeFrom, bytes);
    }
}
