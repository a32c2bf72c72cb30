package io.barnabas.net.feature.verify.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.compact.LastOffsets;
import io.barnabas.log.compact.LogCleaner;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.DigestPage;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.rules.TransactionMarker;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import io.barnabas.log.upkeep.DigestReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Three replicas in real segment files. Each copies one history, rolls, compacts and trims at its own pace. */
final class ModelPartition implements AutoCloseable {
    private static final DecompressionBudget DECOMPRESSION = DecompressionBudget.alone();
    private static final LogConfig COMPACTED =
            LogConfig.DEFAULT.with(new LogConfig.Compaction(true, 1, 0, Long.MAX_VALUE, 0));

    final List<Replica> replicas = new ArrayList<>();
    boolean compacts = true;

    /** Whether each compaction is later than the last one by more than {@code delete.retention.ms}. */
    boolean timePasses = true;

    private final SplittableRandom random;
    private final List<ByteBuffer> history = new ArrayList<>();
    private long endOffset;
    private long nowMs = 1_000;

    ModelPartition(Path directory, SplittableRandom random) throws IOException {
        this.random = random;
        for (int node = 0; node < 3; node++) {
            replicas.add(new Replica(Files.createTempDirectory(directory, "replica")));
        }
    }

    static SimpleRecord record(String key, String value) {
        return new SimpleRecord(
                7, key == null ? null : key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    void write(SimpleRecord... records) {
        add(MemoryRecords.withRecords(codec(), records).buffer());
    }

    void writeInTransaction(long producer, SimpleRecord... records) {
        add(MemoryRecords.withTransactionalRecords(codec(), producer, (short) 0, 0, records)
                .buffer());
    }

    void end(long producer, boolean commits) {
        add(TransactionMarker.of(
                new TransactionEnd(producer, (short) 0, commits, 1, TransactionEnd.ToldBy.NOTHING), nowMs));
    }

    private Compression codec() {
        return random.nextInt(4) == 0 ? Compression.gzip().build() : Compression.NONE;
    }

    private void add(ByteBuffer batch) {
        BatchHeader.writeBaseOffset(batch, 0, endOffset);
        BatchHeader.writePartitionLeaderEpoch(batch, 0, 0);
        endOffset = BatchHeader.parse(batch, 0).nextOffset();
        history.add(batch);
    }

    /** Does one of the things that happen to a healthy partition. */
    void step(boolean trims) throws IOException {
        Replica replica = replicas.get(random.nextInt(3));
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> write(randomRecords());
            case 3 -> writeInTransaction(random.nextInt(2), randomRecords());
            case 4, 5 -> end(random.nextInt(2), random.nextBoolean());
            case 6, 7, 8 -> replica.catchUp();
            case 9, 10 -> replica.clean();
            default -> {
                if (trims && random.nextInt(4) == 0) {
                    replica.start += random.nextLong((replica.stable() - replica.start) / 2 + 1);
                    replica.segments.trimTo(replica.start);
                }
            }
        }
    }

    private SimpleRecord[] randomRecords() {
        return Stream.generate(() -> record(
                        random.nextInt(20) == 0 ? null : "key-" + random.nextInt(15),
                        random.nextInt(3) == 0 ? null : "value-" + random.nextInt()))
                .limit(1 + random.nextInt(4))
                .toArray(SimpleRecord[]::new);
    }

    void catchUp() {
        replicas.forEach(Replica::catchUp);
    }

    @Override
    public void close() throws IOException {
        for (Replica replica : replicas) {
            replica.segments.close();
            replica.aborted.close();
        }
    }

    final class Replica implements CleanableLog {
        private final SegmentLog segments;
        private final AbortedTransactions aborted;
        private final Map<Long, Long> openTransactions = new HashMap<>();
        private final LogConfig config =
                COMPACTED.with(new LogConfig.Segments(random.nextInt(200, 1_500), Long.MAX_VALUE, 4096));
        private int copied;
        private long start;
        long logId;

        Replica(Path directory) throws IOException {
            segments = SegmentLog.open(directory, SegmentLogConfig.of(config, DECOMPRESSION), IndexSink.NONE, 0);
            aborted = AbortedTransactions.open(SegmentFiles.direct(), directory);
        }

        void catchUp() {
            while (copied < history.size()) {
                append(history.get(copied++));
            }
        }

        /** Copies all but the newest batch, which it will never get. */
        void missNewest() {
            while (copied < history.size() - 1) {
                append(history.get(copied++));
            }
            copied++;
        }

        void append(ByteBuffer batch) {
            BatchHeader header = BatchHeader.parse(batch, 0);
            try {
                if (header.isControl()) {
                    Long first = openTransactions.remove(header.producerId());
                    if (first != null && TransactionMarker.read(batch).aborts()) {
                        aborted.add(new AbortedTransaction(header.producerId(), first, header.baseOffset()), 0);
                    }
                } else if (header.isTransactional()) {
                    openTransactions.putIfAbsent(header.producerId(), header.baseOffset());
                }
                segments.append(List.of(Pending.of(header, batch)), nowMs);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        long stable() {
            return openTransactions.values().stream().reduce(segments.logEndOffset(), Math::min);
        }

        void clean() throws IOException {
            if (compacts) {
                nowMs += timePasses ? 10 : 0;
                if (random.nextBoolean()) {
                    segments.roll();
                }
                new LogCleaner(random.nextInt(200, 1_000), DECOMPRESSION, IoThrottle.NONE, () -> false)
                        .clean(this, LogCleaner.plan(this, nowMs), nowMs);
            }
        }

        DigestPage read(DigestPage.Query query, int maxBytes) throws IOException {
            DigestReader reader = new DigestReader(segments, aborted, DECOMPRESSION, query);
            reader.read(stable(), maxBytes);
            long end = segments.logEndOffset();
            return reader.page(new DigestPage.State(
                    logId,
                    0,
                    start,
                    stable(),
                    end,
                    end,
                    copied == history.size(),
                    compacts || segments.cleanedTo() > 0));
        }

        @Override
        public String name() {
            return "model-0";
        }

        @Override
        public SegmentLog segments() {
            return segments;
        }

        @Override
        public LogConfig config() {
            return config;
        }

        @Override
        public long finalTo() {
            return stable();
        }

        @Override
        public LastOffsets lastOffsets() {
            return _ -> ProducerEntry.NONE;
        }

        @Override
        public boolean isAborted(BatchHeader batch) throws IOException {
            return aborted.within(batch.baseOffset(), batch.nextOffset()).stream()
                    .anyMatch(transaction -> transaction.producerId() == batch.producerId());
        }

        @Override
        public void forgetAborted(Set<Long> markers) throws IOException {
            aborted.keepOnly(transaction -> !markers.contains(transaction.lastOffset()));
        }

        @Override
        public <T> Optional<T> exclusively(CleanableLog.Change<T> change) throws IOException {
            return Optional.of(change.run());
        }

        @Override
        public void failed(String reason, Throwable cause) {
            throw new AssertionError(reason, cause);
        }
    }
}
