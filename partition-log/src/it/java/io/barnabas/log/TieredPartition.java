package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.tier.RemoteBatches;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.awaitility.core.ThrowingRunnable;

/** A tiered partition on real replicas with real files, and what a test has written to it. */
final class TieredPartition implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final String DIRECTORY = "topics/t/";
    static final String MANIFEST = DIRECTORY + "0/manifest";
    static final long DAY_MS = 86_400_000;
    static final long MAX_BACKOFF_MS = 100;

    /** Segments of about ten records, which leave the disks as soon as they are closed and uploaded. */
    static final LogConfig CONFIG = LogConfig.DEFAULT
            .with(new LogConfig.Segments(2_000, Long.MAX_VALUE, 500))
            .with(new LogConfig.Retention(true, -1, -1))
            .with(new LogConfig.Tiering(DIRECTORY, true, -1, 0));

    final MemoryStore store = new MemoryStore();
    final MemoryLogStarts starts = new MemoryLogStarts();
    final LocalHosts hosts;
    final UUID id;
    final List<String> written = new ArrayList<>();

    TieredPartition(Path directory, int replicas, LogConfig config) throws IOException {
        this(directory, replicas, config, FlushMode.ASYNC);
    }

    TieredPartition(Path directory, int replicas, LogConfig config, FlushMode flushMode) throws IOException {
        hosts = new LocalHosts(directory, replicas, flushMode);
        use(0, -1);
        id = hosts.create("t", config);
    }

    void use(long keepExpiredMs, long maxBacklogBytes) {
        hosts.remote(node -> new RemoteStorageConfig(
                store, 200, keepExpiredMs, 64 << 20, maxBacklogBytes, Long.MAX_VALUE, starts, MAX_BACKOFF_MS));
    }

    static void until(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).untilAsserted(assertion);
    }

    PartitionReplica leader() {
        return hosts.leader(id);
    }

    RemoteStatus status() {
        return leader().remoteStatus().orElseThrow();
    }

    StoredPartition stored() {
        return StoredPartition.of(store, DIRECTORY, 0);
    }

    Manifest manifest() throws IOException {
        return stored().manifest().map(StoredPartition.Current::manifest).orElse(Manifest.empty(0));
    }

    static String keyOf(RemoteSegment segment) {
        return DIRECTORY + "0/" + segment.name();
    }

    /** Changes a bit of an object's first batch. */
    void damage(String key) {
        store.objects().computeIfPresent(key, (same, whole) -> {
            byte[] damaged = whole.clone();
            damaged[Math.min(30, damaged.length - 1)] ^= 1;
            return damaged;
        });
    }

    /** Waits until the bucket alone has all records, in objects that pass their checksums. */
    void awaitIntactBucket() {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    Manifest manifest = manifest();
                    assertThat(manifest.holes()).isEmpty();
                    assertThat(manifest.endOffset())
                            .isEqualTo(leader().offsets().highWatermark());
                    RemoteBatches batches = new RemoteBatches(stored(), manifest);
                    while (batches.position() < manifest.endOffset()) {
                        assertThat(batches.next(Long.MAX_VALUE).hasRemaining()).isTrue();
                    }
                });
    }

    AppendOutcome send(ByteBuffer batch) {
        return leader().append(batch, PartitionReplica.Acks.MAJORITY).join();
    }

    void write(int records) {
        PartitionReplica leader = leader();
        for (int i = 0; i < records; i++) {
            String value = UUID.randomUUID().toString().repeat(3);
            AppendOutcome outcome = leader.append(Batches.of(value), PartitionReplica.Acks.MAJORITY)
                    .join();
            assertThat(outcome).isInstanceOf(AppendOutcome.Appended.class);
            written.add(((AppendOutcome.Appended) outcome).baseOffset() + "=" + value);
        }
    }

    /** Waits until all is uploaded, and only the open segment is on the leader's disk. */
    void awaitTiered() {
        until(() -> {
            assertThat(status().endOffset()).isEqualTo(leader().offsets().highWatermark());
            assertThat(leader().status().segments()).isOne();
        });
    }

    /** Gives the partition a leader of a later epoch, which has not read the manifest. */
    PartitionReplica changeLeader() throws IOException {
        int node = leader().leadership().leader();
        hosts.stop(node);
        hosts.start(node);
        return leader();
    }

    /** Reads as a consumer does: it waits to be woken while records are loading. */
    static ReadOutcome read(PartitionReplica replica, long offset, int maxBytes, IsolationLevel isolation) {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            ReadOutcome outcome = replica.read(offset, maxBytes, true, isolation);
            if (!(outcome instanceof ReadOutcome.Loading loading)) {
                return outcome;
            }
            assertThat(deadlineNs - System.nanoTime()).as(loading.reason()).isPositive();
            CompletableFuture<Void> woken = new CompletableFuture<>();
            replica.whenAbove(offset, isolation, () -> woken.complete(null));
            assertThat(woken).succeedsWithin(TIMEOUT);
        }
    }

    /** Returns "offset=value" of all records that a {@code read_committed} consumer gets from the earliest offset on. */
    List<String> readAll() throws IOException {
        return readAll(record -> record.offset() + "=" + StandardCharsets.UTF_8.decode(record.value()));
    }

    @SuppressWarnings("ModifiedButNotUsed") // removeIf reads it.
    <T> List<T> readAll(Function<Record, T> view) throws IOException {
        PartitionReplica leader = leader();
        List<T> all = new ArrayList<>();
        long offset = leader.offsetFor(new OffsetQuery.Earliest()).join().offset();
        while (offset < leader.offsets().lastStableOffset()) {
            ReadOutcome.Records read = (ReadOutcome.Records) read(leader, offset, 700, IsolationLevel.READ_COMMITTED);
            Set<Long> aborting = new HashSet<>();
            List<AbortedTransaction> aborted = new ArrayList<>(read.aborted());
            for (RecordBatch batch : MemoryRecords.readableRecords(Batches.bytesOf(read.records()))
                    .batches()) {
                aborted.removeIf(one -> one.firstOffset() <= batch.lastOffset() && aborting.add(one.producerId()));
                if (batch.isControlBatch()) {
                    aborting.remove(batch.producerId());
                } else if (!batch.isTransactional() || !aborting.contains(batch.producerId())) {
                    for (Record record : batch) {
                        if (record.offset() >= offset) {
                            all.add(view.apply(record));
                        }
                    }
                }
                offset = batch.nextOffset();
            }
        }
        return all;
    }

    @Override
    public void close() {
        store.fail();
        hosts.close();
    }
}
