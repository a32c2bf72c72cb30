package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.FlushMode;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.journal.DiskThreads;
import io.barnabas.log.journal.DiskWriter;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.journal.JournalMark;
import io.barnabas.log.journal.JournalScan;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.journal.LogIdentity;
import io.barnabas.log.journal.ManualClock;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.producer.ProducerMemory;
import io.barnabas.log.producer.ProducerThreads;
import io.barnabas.log.replication.rules.Effect;
import io.barnabas.log.replication.rules.LeaderHistory;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaTruncation;
import io.barnabas.log.replication.rules.StoredState;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.segment.ForwardingChannel;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.PowerLossFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLogConfig;
import io.barnabas.log.segment.Syncs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Several logs on one disk with a journal, on one thread: a seed decides what happens to the logs, in which order the disk's
 * threads run, and what a power cut leaves. After each cut, every log must have all that it had reported as durable, and
 * nothing that was removed from it.
 */
final class JournalSimulation {

    /** A rule of recovery that is switched off, to show that the simulation notices. */
    enum Sabotage {
        NONE,
        JOURNAL_NOT_SYNCED,
        GROWTH_NOT_SYNCED,
        GROWTH_MARKED_BEFORE_ITS_SYNC,
        LARGE_WRITE_NOT_SYNCED,
        LARGE_WRITE_WITHOUT_DIRECTORIES,
        CHECKPOINT_WITHOUT_SEGMENTS,
        CHECKPOINT_WITHOUT_DIRECTORIES,
        MARK_NOT_STORED,
        RECYCLED_ROUNDS_READ,
        NO_REPLAY,
        TRUNCATED_RECORDS_REPLAYED,
        DELETED_REPLICA_REPLAYED
    }

    private static final Path JOURNAL = Path.of("/disk/journal");
    private static final int SMALL = 700;
    private static final JournalConfig CONFIG = new JournalConfig(16 << 10, 8 << 10, SMALL, 1, 1);

    /** On a slow disk, rounds and files outgrow these sizes. */
    private static final JournalConfig SLOW_CONFIG =
            new JournalConfig(32 << 10, 4 << 10, SMALL, 1, 1, new JournalConfig.Limits(48 << 10, () -> 8 << 10));

    private static final long SLOW_FSYNC_NS = 20_000_000;
    private static final SegmentLogConfig SEGMENTS =
            new SegmentLogConfig(1_500, 3_600_000, 300, DecompressionBudget.alone());
    /** Enough for some of the logs, so that batches are written both at once and later. */
    private static final int BUFFERS = 2_000;

    private static final String MARK = "mark";

    final LogMetrics metrics = new LogMetrics();

    /** The number of rounds that were larger than usual. */
    int largeRounds;

    /** The number of rounds that were written beyond the usual size of a file. */
    int lateRounds;

    private final boolean isSlow;
    private final JournalConfig config;
    private final SplittableRandom random;
    private final Sabotage sabotage;
    private final List<Log> logs = new ArrayList<>();
    /** Stands for the database of replica states. */
    private final Map<String, byte[]> stored = new HashMap<>();

    private final Deque<Runnable> rounds = new ArrayDeque<>();
    private final Deque<Runnable> syncs = new ArrayDeque<>();
    private final Deque<Runnable> checkpoints = new ArrayDeque<>();
    private final ManualClock clock = new ManualClock();
    private Deque<Runnable> running;
    private PowerLossFiles disk;
    private SegmentFiles files;
    private DiskWriter writer;
    private long values;
    private boolean refusesSegments;
    private boolean refusesSnapshots;

    JournalSimulation(long seed, Sabotage sabotage) throws IOException {
        this(seed, sabotage, false);
    }

    /** @param isSlow whether fsyncs take long, and more logs write in bursts */
    JournalSimulation(long seed, Sabotage sabotage, boolean isSlow) throws IOException {
        this.isSlow = isSlow;
        this.config = isSlow ? SLOW_CONFIG : CONFIG;
        this.random = new SplittableRandom(seed);
        this.sabotage = sabotage;
        use(new PowerLossFiles(random.split()));
        for (int i = 1; i <= (isSlow ? 10 : 3); i++) {
            Log log = new Log(new UUID(0, i));
            logs.add(log);
            log.open(ReplicaLog.Replay.NOTHING);
        }
    }

    private void use(PowerLossFiles next) {
        disk = next;
        files = new Sabotaged(next);
        List.of(rounds, syncs, checkpoints).forEach(Deque::clear);
        writer = new DiskWriter(
                new DiskWriter.Disk(files, JOURNAL, this::storeMark, () -> Long.MAX_VALUE, () -> Long.MAX_VALUE),
                new DiskWriter.Settings(FlushMode.SYNC, config, () -> true, new MemoryShare("buffers", BUFFERS)),
                new DiskThreads(rounds::add, this::onSyncThread, checkpoints::add, clock),
                metrics,
                () -> {});
    }

    /** The fsyncs of one log come in any order when another thread helps it. */
    private void onSyncThread(Runnable task) {
        if (task.getClass().getEnclosingClass() == Syncs.class && random.nextBoolean()) {
            task.run();
        } else {
            syncs.add(task);
        }
    }

    private CompletableFuture<Void> storeMark(byte[] mark) {
        return sabotage == Sabotage.MARK_NOT_STORED && running == checkpoints
                ? CompletableFuture.completedFuture(null)
                : store(MARK, mark);
    }

    /** Stores a value in one step of the disk, during which the power may go. */
    private CompletableFuture<Void> store(String key, byte[] value) {
        boolean hadPower = !disk.isLost();
        try {
            disk.syncDirectory(Path.of("/disk/replicas"));
            stored.put(key, value);
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            if (hadPower && random.nextBoolean()) {
                stored.put(key, value);
            }
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Works until the power goes at a step of the disk, or the actions are used up.
     *
     * @return whether the power went
     */
    boolean work(int actions, long cutAtStep) {
        disk.cutPowerAtStep(cutAtStep);
        for (int i = 0; i < actions && !disk.isLost(); i++) {
            int choice = random.nextInt(100);
            if (isSlow && choice < 3) {
                logs.stream().filter(log -> !log.isTruncating).forEach(log -> log.append(SMALL / 3));
            } else if (choice < 25) {
                logs.get(random.nextInt(logs.size())).change();
            } else if (choice < 27) {
                writer.tick();
            } else if (choice < 32) {
                writer.step();
            } else {
                runOne(choice < 60 ? rounds : choice < 80 ? syncs : checkpoints);
            }
        }
        return disk.isLost();
    }

    private void runOne(Deque<Runnable> thread) {
        if (!thread.isEmpty()) {
            running = thread;
            (thread != rounds && random.nextBoolean() ? thread.removeLast() : thread.removeFirst()).run();
            running = null;
        }
    }

    /** Cuts the power, recovers with further cuts and kills meanwhile, and checks the logs. */
    void crashAndCheck() throws IOException {
        while (true) {
            disk.cutPower();
            use(random.nextInt(4) == 0 ? disk.afterProcessCrash() : disk.afterPowerLoss(random));
            if (random.nextBoolean()) {
                disk.cutPowerAtStep(random.nextInt(25));
            }
            try {
                recover();
                break;
            } catch (IOException e) {
                if (!disk.isLost()) {
                    throw new AssertionError("a log cannot be opened", e);
                }
            }
        }
        for (Log log : logs) {
            log.check();
        }
    }

    /**
     * Kills the process at a step of a truncation, starts it again, and then cuts the power. A replica that finds its log short
     * enough does not truncate it again, so what the start has found must be what the power cut leaves.
     *
     * @return whether the truncation reached that step
     */
    boolean killDuringTruncation(long step) throws IOException {
        Log log = logs.getFirst();
        log.append(10);
        long kept = log.log.endOffset();
        log.append(SMALL);
        runAll();
        log.log.sync();
        disk.cutPowerAtStep(step);
        log.truncateTo(kept);
        runAll();
        boolean wasKilled = disk.isLost();
        disk.cutPower();
        use(disk.afterProcessCrash());
        // Without entries in the journal, no replay syncs the log.
        log.open(ReplicaLog.Replay.NOTHING);
        log.check();
        disk.cutPower();
        use(disk.afterPowerLoss(random));
        long found = log.log.endOffset();
        log.open(ReplicaLog.Replay.NOTHING);
        assertThat(log.log.endOffset()).as("the end after the power cut").isEqualTo(found);
        return wasKilled;
    }

    /**
     * Cuts the power at a step of a truncation of committed records, some of which are durable in the journal only. The log is
     * trimmed before, and the offset may lie below its start.
     *
     * @return whether the truncation reached that step
     */
    boolean crashDuringCommittedTruncation(long step, boolean isBelowStart) throws IOException {
        Log log = logs.getFirst();
        List<Long> ends = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            log.append(i < 10 ? SMALL : 10);
            runAll();
            ends.add(log.log.endOffset());
        }
        log.start = ends.get(4);
        log.log.trim(log.start);
        log.append(10);
        runAll();
        long offset = ends.get(isBelowStart ? 1 : 6);
        log.beginTruncation(offset);
        disk.cutPowerAtStep(step);
        try {
            log.log.close();
            log.open(ReplicaLog.Replay.NOTHING);
        } catch (IOException e) {
            assertThat(disk.isLost()).as("%s", e).isTrue();
        }
        boolean wasCut = disk.isLost();
        crashAndCheck();
        assertThat(log.log.endOffset()).isEqualTo(offset);
        assertThat(log.log.startOffset()).isEqualTo(Math.min(offset, ends.get(4)));
        return wasCut;
    }

    /**
     * Cuts the power at a step of a trim that arrives together with the last batch below it, as it can on a follower. A log that
     * begins behind that batch must know its producer.
     *
     * @param earlierBatches the number of large batches that are durable before
     * @return whether the trim reached that step
     */
    boolean crashDuringTrim(long step, int earlierBatches) throws IOException {
        Log log = logs.getFirst();
        for (int i = 0; i < earlierBatches; i++) {
            log.append(SMALL);
            runAll();
        }
        disk.cutPowerAtStep(step);
        log.append(
                MemoryRecords.withIdempotentRecords(Compression.NONE, 7, (short) 0, 0, new SimpleRecord(1, new byte[1]))
                        .buffer());
        long offset = log.log.endOffset();
        log.append(10);
        log.log.trim(offset);
        runAll();
        boolean wasCut = disk.isLost();
        if (random.nextBoolean()) {
            recoverOnFullDisk();
        }
        crashAndCheck();
        if (!wasCut || log.log.startOffset() > 0) {
            assertThat(log.log.startOffset()).isEqualTo(offset);
            assertThat(log.log.producers().size()).as("the producers").isOne();
        }
        return wasCut;
    }

    /**
     * Closes a log whose last batches are only in memory and in the journal, while no segment can be written, and opens it
     * again without a restart.
     *
     * @param crashes whether the power goes instead, after checkpoints have had their chance
     */
    void reopenAfterRefusedWrite(boolean crashes) throws IOException {
        Log log = logs.getFirst();
        // A batch that follows a gap is written at once.
        while (log.log.buffered().isEmpty()) {
            log.append(10);
            runAll();
        }
        refusesSegments = true;
        assertThatThrownBy(log.log::close).hasMessageContaining("No space left");
        refusesSegments = false;
        for (int i = 0; i < 100; i++) {
            writer.tick();
            writer.step();
            List.of(rounds, checkpoints).forEach(this::runOne);
        }
        assertThat(metrics.checkpoint.snapshot().count()).isZero();
        if (crashes) {
            crashAndCheck();
            return;
        }
        log.open(ReplicaLog.Replay.NOTHING);
        log.check();
        for (int i = 0; i < 100; i++) {
            writer.tick();
            writer.step();
            List.of(rounds, checkpoints).forEach(this::runOne);
        }
        assertThat(metrics.checkpoint.snapshot().count()).isPositive();
        crashAndCheck();
    }

    /** Cuts the power, and opens the logs while no snapshot fits on the disk. */
    private void recoverOnFullDisk() throws IOException {
        disk.cutPower();
        use(disk.afterPowerLoss(random));
        refusesSnapshots = true;
        recover();
        refusesSnapshots = false;
    }

    private void runAll() {
        while (!rounds.isEmpty() || !syncs.isEmpty()) {
            runOne(rounds);
            runOne(syncs);
        }
    }

    private void recover() throws IOException {
        ReplicaLog.Replay replay = ReplicaLog.Replay.NOTHING;
        if (stored.get(MARK) != null) {
            JournalMark mark = JournalMark.decode(stored.get(MARK));
            if (sabotage == Sabotage.RECYCLED_ROUNDS_READ) {
                mark = new JournalMark(mark.id(), 0, mark.bytes0(), mark.bytes1(), false);
            }
            JournalScan scan = JournalScan.read(files, JOURNAL, mark);
            assertThat(scan.damage())
                    .as("a power cut does not damage the journal")
                    .isEmpty();
            replay = log -> writesOf(scan, log);
        }
        for (Log log : logs) {
            log.open(replay);
        }
        RecoveryPoint.await(store(MARK, null));
        if (random.nextBoolean()) {
            // The next journal then has to grow again.
            for (Path file : files.list(JOURNAL).stream().sorted().toList()) {
                files.delete(file);
            }
        }
    }

    private List<JournaledWrite> writesOf(JournalScan scan, LogIdentity log) {
        List<JournaledWrite> writes = new ArrayList<>();
        for (long earlier = 0;
                sabotage == Sabotage.TRUNCATED_RECORDS_REPLAYED && earlier < log.truncations();
                earlier++) {
            writes.addAll(scan.writesOf(new LogIdentity(log.partition(), log.incarnation(), earlier)));
        }
        if (sabotage == Sabotage.DELETED_REPLICA_REPLAYED) {
            writes.addAll(scan.writesOf(new LogIdentity(log.partition(), log.incarnation() - 1, 0)));
        }
        if (sabotage != Sabotage.NO_REPLAY) {
            writes.addAll(scan.writesOf(log));
        }
        return writes;
    }

    /** One log, and what must be true of it. */
    private final class Log {

        private final UUID partition;
        /** The batches by base offset, as they stand in a segment; with those of a truncation that has not ended. */
        private final NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();

        private long incarnation = 1;
        private ReplicaLog log;
        private int truncations;
        private long start;
        private long durableEnd;
        private boolean isTruncating;
        /** Stands for the replica's stored state. */
        private StoredState state = new StoredState(0, LeaderHistory.NEW, Members.of(1, new ReplicaId(1, 1)));

        Log(UUID partition) {
            this.partition = partition;
        }

        void open(ReplicaLog.Replay replay) throws IOException {
            String key = partition + "-" + incarnation;
            RecoveryPoint point = RecoveryPoint.read(Optional.ofNullable(stored.get(key)), bytes -> store(key, bytes));
            ReplicaLog.Setting setting = new ReplicaLog.Setting(
                    files,
                    Path.of("/disk", key),
                    partition,
                    incarnation,
                    point,
                    IndexSink.NONE,
                    FlushMode.SYNC,
                    new ReplicaLog.Producers(
                            new ProducerMemory(1_000),
                            new ProducerThreads(Runnable::run, Runnable::run),
                            () -> Long.MAX_VALUE),
                    writer,
                    () -> 0,
                    metrics);
            log = ReplicaLog.open(setting, SEGMENTS, replay, new Reports(incarnation))
                    .log();
            truncations = 0;
            isTruncating = false;
            for (Effect effect : ReplicaTruncation.finish(state, log.startOffset(), log.endOffset())) {
                if (effect instanceof Effect.Store(StoredState finished)) {
                    state = finished;
                    // The journal of a crash stays until all logs are open.
                    log.close();
                    open(replay);
                } else {
                    log.truncateOrReset(effect);
                }
            }
        }

        void beginTruncation(long offset) {
            state = ReplicaTruncation.begin(state, state.members(), offset);
            batches.tailMap(offset).clear();
            durableEnd = offset;
        }

        void change() {
            int choice = random.nextInt(100);
            if (isTruncating) {
                return;
            } else if (choice < 78) {
                append(choice < 8 ? SMALL : random.nextInt(150));
            } else if (choice < 88) {
                truncateTo(boundary());
            } else if (choice < 94) {
                start = Math.max(start, Math.min(boundary(), durableEnd));
                log.trim(start);
            } else if (choice < 96) {
                long offset = log.endOffset() + 5;
                start = offset;
                truncate(log.resetTo(offset, new ProducerLedger()), 0, batches::clear);
            } else {
                replace();
            }
        }

        private void truncateTo(long end) {
            truncate(log.truncateTo(end), end, () -> batches.tailMap(end).clear());
        }

        private long boundary() {
            Map.Entry<Long, ByteBuffer> last =
                    batches.floorEntry(random.nextLong(start, Math.max(start, log.endOffset()) + 1));
            return last == null
                    ? start
                    : Math.max(start, BatchHeader.parse(last.getValue(), 0).nextOffset());
        }

        private void append(int valueBytes) {
            append(Batches.at(CompressionType.NONE, valueBytes, ++values, values));
        }

        private void append(ByteBuffer bytes) {
            // A follower's log may have gaps that compaction has left.
            long offset = log.endOffset() + (random.nextInt(10) == 0 ? 3 : 0);
            LogBatch batch = new LogBatch(BatchHeader.parse(bytes, 0).placedAt(offset, 1), bytes, () -> {});
            ByteBuffer asStored = ByteBuffer.allocate(bytes.remaining());
            batch.copyTo(asStored);
            batches.put(offset, asStored.flip());
            log.append(batch);
            log.submit().wake();
        }

        private void truncate(CompletableFuture<Void> done, long keptEnd, Runnable forget) {
            isTruncating = true;
            truncations++;
            durableEnd = Math.min(durableEnd, keptEnd);
            done.thenRun(() -> {
                forget.run();
                isTruncating = false;
            });
        }

        /** Replaces the replica by an empty one, as a repair does. */
        private void replace() {
            try {
                log.close();
                incarnation++;
                batches.clear();
                start = 0;
                durableEnd = 0;
                open(ReplicaLog.Replay.NOTHING);
            } catch (IOException e) {
                assertThat(disk.isLost()).as("%s", e).isTrue();
            }
        }

        private final class Reports implements ReplicaLog.Owner {

            private final long of;

            Reports(long incarnation) {
                this.of = incarnation;
            }

            @Override
            public void flushed(long startOffset, long endOffset, int after) {
                if (of == incarnation && after == truncations) {
                    durableEnd = Math.max(durableEnd, endOffset);
                }
            }

            @Override
            public void wake() {}

            @Override
            public void runInOrder(Runnable task) {
                throw new AssertionError("no batch has a producer");
            }

            @Override
            public boolean hasReaders() {
                return false;
            }

            @Override
            public void failed(String reason, Throwable cause) {
                assertThat(disk.isLost()).as(reason).isTrue();
            }

            @Override
            public long highWatermark() {
                return 0;
            }
        }

        void check() throws IOException {
            long end = log.endOffset();
            assertThat(end).as("the end of %s", partition).isGreaterThanOrEqualTo(durableEnd);
            start = log.startOffset();
            assertThat(log.segments().facts())
                    .as("the segments of %s, which begins at %d", partition, start)
                    .noneMatch(segment -> segment.baseOffset() < start && segment.nextOffset() <= start);
            NavigableMap<Long, ByteBuffer> found = new TreeMap<>();
            log.segments()
                    .scan(
                            start,
                            end,
                            (header, position) -> found.put(
                                    header.baseOffset(), log.segments().readBatch(header.baseOffset())));
            batches.tailMap(end).clear();
            assertThat(found).as("the batches of %s", partition).isEqualTo(batches.tailMap(start));
            // A replica counts all that it finds at its start as durable.
            durableEnd = end;
        }
    }

    private void markSize(Path file, long size) throws IOException {
        JournalMark mark = JournalMark.decode(stored.get(MARK));
        boolean isFirst = file.endsWith("0.journal");
        stored.put(
                MARK,
                new JournalMark(
                                mark.id(),
                                mark.firstRound(),
                                isFirst ? size : mark.bytes0(),
                                isFirst ? mark.bytes1() : size,
                                false)
                        .encode());
    }

    /** Leaves out the syncs that the sabotage names. */
    private final class Sabotaged extends ForwardingFiles {

        Sabotaged(SegmentFiles beneath) {
            super(beneath);
        }

        @Override
        public void syncDirectory(Path directory) throws IOException {
            boolean isLeftOut = sabotage == Sabotage.CHECKPOINT_WITHOUT_DIRECTORIES && running == checkpoints
                    || sabotage == Sabotage.LARGE_WRITE_WITHOUT_DIRECTORIES && running == syncs;
            if (!isLeftOut) {
                super.syncDirectory(directory);
            }
        }

        @Override
        public FileChannel open(Path file) throws IOException {
            boolean isSegment = file.toString().endsWith(".log");
            boolean isJournal = file.startsWith(JOURNAL);
            return new ForwardingChannel(super.open(file)) {
                private long syncedSize;

                @Override
                public int write(ByteBuffer bytes) throws IOException {
                    // A round begins with the journal's id, and the space that a file gains with zeros.
                    if (isJournal && bytes.getLong(0) != 0) {
                        largeRounds += bytes.remaining() > config.roundBytes() ? 1 : 0;
                        lateRounds += position() >= config.fileBytes() ? 1 : 0;
                    }
                    if (isSegment ? refusesSegments : refusesSnapshots && file.endsWith("producers.tmp")) {
                        throw new IOException("No space left on device");
                    }
                    return super.write(bytes);
                }

                @Override
                public void force(boolean metaData) throws IOException {
                    boolean isRound = isJournal && !metaData;
                    boolean hasGrown = isRound && size() > syncedSize;
                    syncedSize = size();
                    clock.pause(isSlow ? SLOW_FSYNC_NS : 0);
                    if (hasGrown && sabotage == Sabotage.GROWTH_MARKED_BEFORE_ITS_SYNC) {
                        markSize(file, size());
                    }
                    boolean isLeftOut = switch (sabotage) {
                        case JOURNAL_NOT_SYNCED -> isRound && running == rounds;
                        case GROWTH_NOT_SYNCED -> hasGrown;
                        case LARGE_WRITE_NOT_SYNCED -> isSegment && running == syncs;
                        case CHECKPOINT_WITHOUT_SEGMENTS -> isSegment && running == checkpoints;
                        default -> false;
                    };
                    if (!isLeftOut) {
                        super.force(metaData);
                    }
                }
            };
        }
    }
}
