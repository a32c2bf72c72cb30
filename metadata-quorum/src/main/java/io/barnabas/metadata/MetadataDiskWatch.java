package io.barnabas.metadata;

import io.barnabas.metadata.rules.ApplyProgress;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.WithdrawalRule;
import io.barnabas.metadata.rules.WithdrawalRule.Check;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the metadata disk for the {@link WithdrawalRule}, since heartbeats need no disk. One thread probes the disk, also while the
 * cluster is idle, and another waits for it. After a slow probe, an empty command shows whether the other voters are faster.
 * Each check also samples the {@link ApplyProgress}.
 */
final class MetadataDiskWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataDiskWatch.class);

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final long FAST_MS = 1_000;
    private static final long HUNG_MS = 10_000;
    private static final Duration OTHERS_TIMEOUT = Duration.ofSeconds(3);
    private static final long POLL_MS = 20;
    private static final int PROBE_BYTES = 4096;

    private final RatisMetadataQuorum quorum;
    private final MetadataStateMachine stateMachine;
    private final VoterPolls polls;
    private final int nodeId;
    private final Path file;
    private final Set<StandardOpenOption> options = EnumSet.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    private final WithdrawalRule rule = new WithdrawalRule();
    private final ApplyProgress progress = new ApplyProgress();
    private final ScheduledExecutorService threads = TaskRunner.newThreads("metadata-disk-watch", 2);

    private volatile Future<?> probe = CompletableFuture.completedFuture(null);
    private volatile long probedNs;
    private volatile boolean isWithdrawn;
    private volatile boolean isApplyHung;
    private Check last = Check.FAST;
    private boolean isProbeFailing;

    MetadataDiskWatch(
            RatisMetadataQuorum quorum,
            MetadataStateMachine stateMachine,
            VoterPolls polls,
            MetadataQuorumConfig config) {
        this.stateMachine = stateMachine;
        this.polls = polls;
        this.quorum = quorum;
        this.nodeId = config.nodeId();
        this.file = config.storage().resolveSibling(".probe");
    }

    void start(TaskRunner tasks) {
        tasks.start(
                new Task("checking the metadata disk", () -> last == Check.BEHIND ? Duration.ZERO : PAUSE, this::run)
                        .delayed()
                        .onlyWhile(quorum::isMember),
                threads);
    }

    /** Never blocks. */
    MetadataDisk condition() {
        if (isWithdrawn) {
            return MetadataDisk.LEFT_BEHIND;
        }
        return isApplyHung || (!probe.isDone() && msSince(probedNs) > HUNG_MS)
                ? MetadataDisk.HUNG
                : MetadataDisk.WORKING;
    }

    private void run() throws IOException, InterruptedException, ExecutionException {
        if (isWithdrawn && !probe.isDone()) {
            // A node whose disk still hangs stays withdrawn, whatever happens to the others.
            last = Check.SLOW;
            return;
        }
        RaftServer.Division division = quorum.division();
        sampleProgress(division);
        if (!progress.isBehind()) {
            last = check(division);
        } else if (isWithdrawn) {
            last = Check.SLOW;
        } else {
            last = othersHaveApplied(division) ? Check.BEHIND : Check.OTHERS_SLOW;
            if (last == Check.BEHIND) {
                LOG.warn(
                        "this node does not apply the metadata after entry {}, although the other voters do",
                        applied());
            }
        }
        isWithdrawn = rule.next(last, quorum.status().leader() >= 0 && !quorum.isLeaderSilent());
    }

    private void sampleProgress(RaftServer.Division division) {
        RaftLog log = division.getRaftLog();
        long ready = division.getInfo().isAlive()
                ? Math.min(log.getLastCommittedIndex(), log.getFlushIndex())
                : RaftLog.INVALID_LOG_INDEX;
        progress.sample(applied(), ready, stateMachine.isInSnapshot(), () -> othersHaveApplied(division));
        isApplyHung = progress.isHung();
    }

    private long applied() {
        return stateMachine.getLastAppliedTermIndex().getIndex();
    }

    /** Asks the other voters whether a majority has applied more than this node. */
    private boolean othersHaveApplied(RaftServer.Division division) {
        Collection<RaftPeer> voters = division.getRaftConf().getCurrentPeers();
        long ahead = polls
                .ask(voters.stream()
                        .filter(voter -> !voter.getId().equals(division.getId()))
                        .toList())
                .values()
                .stream()
                .filter(answer -> answer instanceof VoterPolls.Answer.Holds(GroupInfoReply info)
                        && info.getLogInfoProto().getApplied().getIndex() > applied())
                .count();
        return 2 * ahead > voters.size();
    }

    private Check check(RaftServer.Division division) throws InterruptedException, ExecutionException {
        if (!probe.isDone()) {
            return compare(division);
        }
        probedNs = System.nanoTime();
        probe = threads.submit(() -> probe(division));
        try {
            probe.get(FAST_MS, TimeUnit.MILLISECONDS);
            return Check.FAST;
        } catch (TimeoutException e) {
            return compare(division);
        }
    }

    /** Syncs a file, and waits until the log has stored the entries that it had before, or has dropped them. */
    private boolean probe(RaftServer.Division division) throws InterruptedException {
        long end = lastIndex(division);
        syncFile();
        return await(() -> division.getRaftLog().getFlushIndex() >= Math.min(end, lastIndex(division)), Long.MAX_VALUE);
    }

    private void syncFile() {
        try (FileChannel channel = FileChannel.open(file, options)) {
            // A file that is missing later may mean that the directory is being emptied.
            options.remove(StandardOpenOption.CREATE);
            channel.write(ByteBuffer.allocate(PROBE_BYTES));
            channel.force(false);
            isProbeFailing = false;
        } catch (IOException e) {
            if (!isProbeFailing && !threads.isShutdown()) {
                LOG.warn("cannot write {}: {}", file, e.toString());
                // The cause may be harmless, such as a lack of file descriptors. If the log fails too, the node stops.
                quorum.propose(MetadataCommand.NOTHING);
            }
            isProbeFailing = true;
        }
    }

    private Check compare(RaftServer.Division division) throws InterruptedException {
        if (!othersAreMajority(RaftLog.INVALID_LOG_INDEX)) {
            return Check.OTHERS_SLOW;
        }
        long begunNs = System.nanoTime();
        OptionalLong index = division.getInfo().isLeader() ? storeOnFollowers(division) : commitNothing();
        long othersMs = msSince(begunNs);
        if (index.isEmpty()) {
            return Check.OTHERS_SLOW;
        }
        RaftLog log = division.getRaftLog();
        if (!await(() -> log.getFlushIndex() >= index.getAsLong(), WithdrawalRule.toleratedMs(othersMs) - othersMs)) {
            return Check.BEHIND;
        }
        return othersMs > FAST_MS ? Check.OTHERS_SLOW : Check.SLOW;
    }

    private OptionalLong commitNothing() {
        try {
            return OptionalLong.of(quorum.commitNothing(OTHERS_TIMEOUT));
        } catch (MetadataUnavailableException e) {
            return OptionalLong.empty();
        }
    }

    /** Returns the index of a new entry once enough followers have it. Ratis commits nothing that the leader's disk lacks. */
    private OptionalLong storeOnFollowers(RaftServer.Division division) throws InterruptedException {
        quorum.proposeAsLeader(MetadataCommand.NOTHING);
        long index = lastIndex(division);
        return await(() -> othersAreMajority(index), OTHERS_TIMEOUT.toMillis())
                ? OptionalLong.of(index)
                : OptionalLong.empty();
    }

    /** Whether the other voters that are known to have an index are a majority. */
    private boolean othersAreMajority(long index) {
        List<QuorumStatus.Member> voters = quorum.status().voters();
        long others = voters.stream()
                .filter(voter -> voter.nodeId() != nodeId && voter.logEndIndex() >= index)
                .count();
        return 2 * others > voters.size();
    }

    private static long lastIndex(RaftServer.Division division) {
        try {
            return division.getRaftLog().getNextIndex() - 1;
        } catch (IllegalStateException e) {
            // The division has been closed.
            return RaftLog.INVALID_LOG_INDEX;
        }
    }

    /** Counts polls instead of reading a clock, so that a pause of the process is not blamed on the disk. */
    private static boolean await(BooleanSupplier condition, long timeoutMs) throws InterruptedException {
        for (long leftMs = timeoutMs; !condition.getAsBoolean(); leftMs -= POLL_MS) {
            if (leftMs <= 0) {
                return false;
            }
            Thread.sleep(POLL_MS);
        }
        return true;
    }

    private static long msSince(long thenNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - thenNs);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
