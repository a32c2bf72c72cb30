package io.barnabas.metadata;

import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyRules;
import io.barnabas.metadata.rules.identity.NodeIdentity.MemberState;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metadata quorum on a Ratis server of its own: a voter where the configuration names this node, else a listener. */
public final class RatisMetadataQuorum implements MetadataQuorum {

    /** The Raft group of the metadata, the same in every cluster; clusters are told apart by their id. */
    public static final RaftGroupId GROUP_ID =
            RaftGroupId.valueOf(UUID.fromString("ba27aba5-0000-4000-8000-6d6574616461"));

    private static final Logger LOG = LoggerFactory.getLogger(RatisMetadataQuorum.class);
    /** The timeout of one attempt to reach the leader; a leader whose process is suspended delays a proposal by as much. */
    private static final TimeDuration RPC_TIMEOUT = TimeDuration.valueOf(1, TimeUnit.SECONDS);

    /** A start reads the whole log twice, and Ratis keeps a number of entries before a snapshot, whatever their size. */
    private static final long LOG_BYTES_AT_START = 256 << 20;

    private final MetadataQuorumConfig config;
    private final ImagePublisher publisher = new ImagePublisher();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CommitIndexEntries commitIndexEntries = new CommitIndexEntries();
    private final MetadataStateMachine stateMachine;
    private final LeaderDuties duties;
    private final MetadataDiskWatch diskWatch;
    private final RaftServer server;
    private final RaftClient client;
    private final LeaderRequests requests;
    private final ConfirmedRecords groupRecords;
    private final GroupProposals groupProposals;
    private final LocalDivision local;
    private final ReadIndexPolls readIndex;
    private final VoterChanges voterChanges;
    private final Admission admission;
    private final OwnCatchUp catchUp;
    /** Completes when the server runs the metadata's Raft group, which a node without files joins later. */
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();

    private RatisMetadataQuorum(MetadataQuorumConfig config) throws IOException {
        this.config = config;
        MembershipMark mark = new MembershipMark(config.storage());
        StoredMembership stored = new StoredMembership(config);
        stored.discardIncomplete();
        boolean hasOtherVoters = stored.hasOtherVoters();
        this.duties = new LeaderDuties(
                this,
                stored,
                config.nodeTimeout().toMillis(),
                RaftServerConfigKeys.Rpc.timeoutMax(config.raft()).toLong(TimeUnit.MILLISECONDS),
                () -> System.nanoTime() / 1_000_000);
        this.stateMachine = new MetadataStateMachine(config.storage(), new MetadataStateMachine.Events() {
            @Override
            public void applied(MetadataImage image, long index) {
                publisher.publish(image, index);
            }

            @Override
            public void snapshotDue() {
                onThreadOfItsOwn(Executors.callable(() -> local.requestSnapshot()));
            }

            @Override
            public boolean heartbeat(int nodeId, long epoch) throws NodeBehindException {
                return duties.heartbeat(image(), nodeId, epoch);
            }

            @Override
            public void storageFailed(String reason) {
                config.storageFailed().accept(reason);
            }

            @Override
            public void damaged(String reason) {
                try {
                    // The next start fetches an intact copy from them.
                    if (stored.hasOtherVoters()) {
                        storageFailed(reason);
                    }
                } catch (IOException e) {
                    storageFailed(reason + "; " + e);
                }
            }

            @Override
            public void closed() {
                // Refused, and no more than that, when this node closes.
                onThreadOfItsOwn(() -> {
                    admission.comeBack();
                    return null;
                });
            }
        });
        RaftProperties raft = raftProperties(config, hasOtherVoters);
        RaftGroup voters = AdmissionSteps.configuredGroup(config);
        RaftFiles files = new RaftFiles(config.storage());
        if (!files.isMissing()) {
            admitted.complete(null);
        }
        RaftServer.Builder builder = RaftServer.newBuilder()
                .setServerId(RaftPeers.peerId(config.nodeId()))
                .setProperties(raft)
                .setParameters(config.parameters())
                .setStateMachine(stateMachine)
                .setOption(RaftStorage.StartupOption.RECOVER);
        if (isMember()) {
            files.dropOldSegments(LOG_BYTES_AT_START);
            files.check(RaftServerConfigKeys.Log.Appender.bufferByteLimit(raft), hasOtherVoters);
            stored.requireConfiguration();
            files.forgetFirstMembers();
            builder.setGroup(AdmissionSteps.firstGroup(config, mark));
        }
        this.server = builder.build();
        this.client = RaftClient.newBuilder()
                .setRaftGroup(voters)
                .setProperties(raft)
                .setParameters(config.parameters())
                .build();
        this.requests = new LeaderRequests(
                server,
                client,
                RaftPeers.voters(config).stream().map(RaftPeer::getId).toList(),
                threads);
        this.groupRecords = new ConfirmedRecords(stateMachine.groupRecords(), publisher::appliedIndex);
        this.groupProposals = new GroupProposals(requests, publisher, groupRecords, config.proposalTimeout());
        this.local = new LocalDivision(server, client.getId(), requests);
        this.readIndex = new ReadIndexPolls(server, client, local, requests, threads);
        this.diskWatch = new MetadataDiskWatch(this, stateMachine, new VoterPolls(client, requests), config);
        this.voterChanges = new VoterChanges(local, requests, this::image);
        this.admission = new Admission(
                config,
                mark,
                new VoterPolls(client, requests),
                requests,
                new AdmissionSteps(config, mark, this, local, duties, voterChanges, () -> admitted.complete(null)));
        this.catchUp = new OwnCatchUp(this, admission, config);
    }

    private static RaftProperties raftProperties(MetadataQuorumConfig config, boolean hasOtherVoters) {
        RaftProperties raft = new RaftProperties(config.raft());
        RaftServerConfigKeys.setStorageDir(raft, List.of(config.storage().toFile()));
        RaftClientConfigKeys.Rpc.setRequestTimeout(raft, RPC_TIMEOUT);
        // CommitIndexEntries appends those that are needed.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(raft, false);
        // The cache must keep the result of a first attempt for as long as a repeat may come.
        RaftServerConfigKeys.RetryCache.setExpiryTime(
                raft, TimeDuration.valueOf(2 * config.proposalTimeout().toMillis(), TimeUnit.MILLISECONDS));
        if (!hasOtherVoters) {
            // The only voter has no rivals to wait for.
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(raft, TimeDuration.valueOf(5, TimeUnit.MILLISECONDS));
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(raft, TimeDuration.valueOf(10, TimeUnit.MILLISECONDS));
        }
        return raft;
    }

    /**
     * Whether this node runs the Raft group; a node without files first has to ask the other voters whether it is a
     * member.
     */
    boolean isMember() {
        return admitted.isDone();
    }

    /**
     * Starts this node's part of the quorum, on an empty storage or on the files of an earlier run. When one of those
     * files is damaged or missing and there are other voters, the node starts without files and gets everything from
     * them.
     */
    public static RatisMetadataQuorum open(MetadataQuorumConfig config) throws IOException {
        ReplacedRatisClasses.requireInUse();
        try {
            return start(config);
        } catch (DamagedMetadataException e) {
            if (!new StoredMembership(config).hasOtherVoters()) {
                throw e;
            }
            Path aside = config.storage().resolveSibling(config.storage().getFileName() + "-damaged");
            LOG.error(
                    "{}. This node fetches all metadata from the other voters; its previous files are kept in {}",
                    e.damage(),
                    aside,
                    e);
            MembershipMark mark = new MembershipMark(config.storage());
            if (mark.read() == MemberState.UNKNOWN) {
                mark.write(MemberState.MEMBER);
            }
            FileUtils.deleteFully(aside);
            Files.move(config.storage(), aside);
            return start(config);
        }
    }

    private static RatisMetadataQuorum start(MetadataQuorumConfig config) throws IOException {
        Files.createDirectories(config.storage());
        RatisMetadataQuorum quorum = new RatisMetadataQuorum(config);
        try {
            quorum.server.start();
            quorum.duties.start(config.tasks());
            quorum.diskWatch.start(config.tasks());
            quorum.subscribe(image -> quorum.onThreadOfItsOwn(Executors.callable(quorum::recordCommitIndex)));
            quorum.threads.execute(quorum.isMember() ? quorum.admission::resume : quorum.admission::begin);
            return quorum;
        } catch (IOException | RuntimeException e) {
            quorum.close();
            // Ratis wraps the exceptions of a state machine.
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof DamagedMetadataException damaged) {
                    throw damaged;
                }
            }
            throw e;
        }
    }

    RaftServer.Division division() throws IOException {
        return local.get();
    }

    private void recordCommitIndex() {
        try {
            commitIndexEntries.cover(division(), image().index());
        } catch (IOException | RuntimeException e) {
            // The node is not a member yet, or stops. Ratis reports a failure of the log itself.
            LOG.debug("the commit index was not appended to the metadata log", e);
        }
    }

    @Override
    public MetadataImage image() {
        return stateMachine.image();
    }

    @Override
    public long appliedIndex() {
        return publisher.appliedIndex();
    }

    @Override
    public long announcedIndex(int nodeId) {
        return stateMachine.announcedIndex(nodeId);
    }

    @Override
    public CompletableFuture<Void> reached(long index) {
        CompletableFuture<Void> reached = publisher.reached(index);
        // Dependent actions may take time, and must not hold up Raft's thread, which applies the entries that this node
        // waits for.
        return reached.isDone() ? CompletableFuture.completedFuture(null) : reached.thenRunAsync(() -> {}, threads);
    }

    @Override
    public GroupRecords groupRecords() {
        return groupRecords;
    }

    @Override
    public Subscription subscribe(Consumer<MetadataImage> listener) {
        return publisher.subscribe(listener);
    }

    @Override
    public CompletableFuture<CommandResult> propose(MetadataCommand wanted) {
        MetadataCommand command = SafetyRules.atLevelOf(image(), wanted);
        Message message = CommandCodec.message(command);
        return onThreadOfItsOwn(() -> commit(command, message, proposalDeadline()));
    }

    private long proposalDeadline() {
        return System.nanoTime() + config.proposalTimeout().toNanos();
    }

    private CommandResult commit(MetadataCommand command, Message message, long deadline)
            throws IOException, MetadataUnavailableException, InterruptedException, ExecutionException {
        awaitAdmission();
        RaftClientReply reply = requests.send(message, RaftClientRequest.writeRequestType(), config.proposalTimeout());
        CommandResult result =
                ResultCodec.decode(reply.getMessage().getContent().toByteArray());
        if (result instanceof CommandResult.Accepted accepted) {
            awaitApplied(command, accepted.index(), deadline);
        }
        return result;
    }

    @Override
    public CompletableFuture<CommandResult> catchUp() {
        MetadataCommand nothing = MetadataCommand.NOTHING;
        return onThreadOfItsOwn(() -> {
            long deadline = proposalDeadline();
            OptionalLong index = isMember() ? readIndex.ask() : OptionalLong.empty();
            if (index.isEmpty()) {
                // A proposal waits for the end of an election or of a change of the voters.
                return commit(nothing, CommandCodec.message(nothing), deadline);
            }
            awaitApplied(nothing, index.getAsLong(), deadline);
            return new CommandResult.Accepted(new CommandReply.Done(), index.getAsLong());
        });
    }

    @Override
    public CompletableFuture<CommandResult> append(
            MetadataCommand.AppendGroupRecords records, ScheduledExecutorService timer) {
        return isMember() ? groupProposals.append(records, timer) : propose(records);
    }

    private void awaitApplied(MetadataCommand command, long index, long deadline)
            throws MetadataUnavailableException, InterruptedException, ExecutionException {
        CompletableFuture<Void> applied = publisher.reached(index);
        if (command instanceof MetadataCommand.AppendGroupRecords) {
            // If this failed, the caller would take committed records for lost.
            applied.get();
            return;
        }
        try {
            applied.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new MetadataUnavailableException(
                    "the change is committed, but this node is behind the metadata quorum: it has applied entry "
                            + appliedIndex() + ", not yet " + index,
                    e);
        }
    }

    /**
     * Waits until this node runs the Raft group. Before that it can apply nothing, and a leader that knew this node
     * would send it entries too early.
     */
    private void awaitAdmission() throws MetadataUnavailableException, InterruptedException, ExecutionException {
        try {
            admitted.get(config.proposalTimeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new MetadataUnavailableException("this node is waiting to join the metadata quorum", e);
        }
    }

    /** Proposes a command only while this node is the leader: a deposed leader must not judge which nodes live. */
    CompletableFuture<RaftClientReply> proposeAsLeader(MetadataCommand command) {
        return requests.locally(CommandCodec.message(command));
    }

    /** Has the leader commit an empty command, and returns its index without waiting for this node. */
    long commitNothing(Duration timeout) throws MetadataUnavailableException {
        return requests.send(
                        CommandCodec.message(MetadataCommand.NOTHING), RaftClientRequest.writeRequestType(), timeout)
                .getLogIndex();
    }

    @Override
    public CompletableFuture<?> fetchMetadata() {
        return onThreadOfItsOwn(() -> {
            awaitAdmission();
            catchUp.await();
            return true;
        });
    }

    @Override
    public boolean isFetching() {
        return catchUp.isFetching();
    }

    CompletableFuture<RaftClientReply> setConfiguration(SetConfigurationRequest.Arguments arguments) {
        return local.setConfiguration(arguments);
    }

    /**
     * Runs a blocking call on a thread of its own. The callers' dependent actions then run on that thread too, and not
     * on one of Raft's, which must not be held up.
     */
    private <T> CompletableFuture<T> onThreadOfItsOwn(Callable<T> call) {
        return LeaderRequests.onThread(threads, call);
    }

    @Override
    public CompletableFuture<Boolean> heartbeat(long nodeEpoch) {
        byte[] bytes = Heartbeat.CODEC.encode(new Heartbeat(config.nodeId(), nodeEpoch));
        Message message = Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes));
        return onThreadOfItsOwn(() -> {
                    RaftClientReply reply =
                            requests.send(message, RaftClientRequest.readRequestType(), config.nodeTimeout());
                    return Heartbeat.Reply.CODEC
                            .decode(reply.getMessage().getContent().toByteArray())
                            .known();
                })
                // A leader's state machine has no other reason to refuse a heartbeat.
                .exceptionallyCompose(error -> CompletableFuture.failedFuture(
                        error.getCause() instanceof StateMachineException
                                ? new NodeBehindException("this node is too far behind in the metadata log")
                                : error));
    }

    @Override
    public QuorumStatus status() {
        if (!isMember()) {
            return QuorumStatus.UNKNOWN;
        }
        try {
            return DivisionStatus.of(division());
        } catch (IOException e) {
            // The division is being opened again, or this node stops.
            LOG.debug("the metadata quorum's status is unknown", e);
            return QuorumStatus.UNKNOWN;
        }
    }

    @Override
    public boolean isLeader() {
        return requests.isLeader();
    }

    @Override
    public boolean isLeaderSilent() {
        try {
            return DivisionStatus.isLeaderSilent(division());
        } catch (IOException e) {
            // Without a division, the status names no leader.
            return false;
        }
    }

    @Override
    public MetadataDisk disk() {
        return diskWatch.condition();
    }

    @Override
    public Optional<String> recordedAddress() {
        return local.recordedAddress();
    }

    @Override
    public CompletableFuture<CommandResult> addVoter(int nodeId) {
        return onThreadOfItsOwn(() -> voterChanges.add(nodeId, config.proposalTimeout()));
    }

    @Override
    public CompletableFuture<CommandResult> removeVoter(int nodeId) {
        return onThreadOfItsOwn(() -> voterChanges.remove(nodeId, config.proposalTimeout()));
    }

    @Override
    public CompletableFuture<CommandResult> transferLeadership(int nodeId) {
        return onThreadOfItsOwn(() -> voterChanges.transfer(nodeId, config.proposalTimeout()));
    }

    /** Sets whether this node stands for election when it hears from no leader. */
    void standForElection(boolean stands) throws IOException {
        local.standForElection(stands, task -> onThreadOfItsOwn(Executors.callable(task)));
    }

    @Override
    public CompletableFuture<Void> resignLeadership() {
        // An entry that came during the transfer would cost the successor its election.
        return local.resignLeadership(this::recordCommitIndex);
    }

    @Override
    public void setNetwork(QuorumNetwork network) {
        duties.setNetwork(network);
    }

    /** Gives up the leadership without a successor, which would have to receive the whole log first. */
    CompletableFuture<?> stepDown() {
        return local.transfer(null);
    }

    @Override
    public void close() {
        duties.close();
        diskWatch.close();
        threads.shutdownNow();
        try {
            client.close();
        } catch (IOException | RuntimeException e) {
            LOG.warn("closing the metadata client failed", e);
        }
        try {
            server.close();
        } catch (IOException | RuntimeException e) {
            LOG.warn("closing the metadata RaftServer failed", e);
        }
        publisher.close();
    }
}
