package io.barnabas.metadata;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.identity.IdentityRule;
import io.barnabas.metadata.rules.identity.IdentityRule.Decision;
import io.barnabas.metadata.rules.identity.IdentityRule.Others;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out on this node's Raft server what {@link Admission} decides. */
final class AdmissionSteps implements Admission.Self {

    /** Operators know these messages, and set their level, under the name of the quorum's class. */
    private static final Logger LOG = LoggerFactory.getLogger(RatisMetadataQuorum.class);

    private final MetadataQuorumConfig config;
    private final MembershipMark mark;
    private final MetadataQuorum quorum;
    private final LocalDivision division;
    private final LeaderDuties duties;
    private final VoterChanges voterChanges;
    private final Runnable onJoined;

    /** {@code onJoined} runs each time that the server has started the Raft group. */
    AdmissionSteps(
            MetadataQuorumConfig config,
            MembershipMark mark,
            MetadataQuorum quorum,
            LocalDivision division,
            LeaderDuties duties,
            VoterChanges voterChanges,
            Runnable onJoined) {
        this.config = config;
        this.mark = mark;
        this.quorum = quorum;
        this.division = division;
        this.duties = duties;
        this.voterChanges = voterChanges;
        this.onJoined = onJoined;
    }

    /** Returns the Raft group of the configured voters. */
    static RaftGroup configuredGroup(MetadataQuorumConfig config) {
        return RaftGroup.valueOf(RatisMetadataQuorum.GROUP_ID, RaftPeers.voters(config));
    }

    /** Returns the members that count until this node has stored others. */
    static RaftGroup firstGroup(MetadataQuorumConfig config, MembershipMark mark) throws IOException {
        Decision decision = IdentityRule.decide(
                config.identity(true, mark.read()),
                Others.unasked(config.voters().keySet()));
        return decision == Decision.VOTE ? configuredGroup(config) : withSelf(config, RaftPeers.voters(config));
    }

    /** Returns the Raft group with this node as a listener. */
    private static RaftGroup withSelf(MetadataQuorumConfig config, List<RaftPeer> voters) {
        List<RaftPeer> peers = new ArrayList<>(voters);
        peers.removeIf(peer -> peer.getId().equals(RaftPeers.peerId(config.nodeId())));
        peers.add(RaftPeers.listener(config.nodeId(), config.address()));
        return RaftGroup.valueOf(RatisMetadataQuorum.GROUP_ID, peers);
    }

    @Override
    public void found() throws IOException {
        join(configuredGroup(config));
    }

    @Override
    public void follow(List<RaftPeer> present, long committed) throws IOException {
        duties.catchUpTo(committed);
        join(withSelf(config, present));
    }

    @Override
    public boolean isClosed() throws IOException {
        return division.get().getInfo().getLifeCycleState() == LifeCycle.State.CLOSED;
    }

    @Override
    public void reopen() throws IOException {
        division.remove();
        join(firstGroup(config, mark));
    }

    @Override
    public boolean regainVote() throws MetadataUnavailableException, InterruptedException {
        return caughtUp()
                && switch (voterChanges.add(config.nodeId(), config.proposalTimeout())) {
                    case CommandResult.Accepted accepted -> true;
                    case CommandResult.Refused refused -> refused.reason() == Refusal.DUPLICATE_VOTER;
                };
    }

    private void join(RaftGroup group) throws IOException {
        new RaftFiles(config.storage()).forgetFirstMembers();
        division.add(group);
        duties.standOrRest(division.get());
        onJoined.run();
    }

    /** Whether this node has applied all that was committed when this method was called. */
    private boolean caughtUp() throws InterruptedException {
        try {
            quorum.propose(MetadataCommand.NOTHING).get();
            return true;
        } catch (ExecutionException e) {
            LOG.debug("not caught up yet", e);
            return false;
        }
    }
}
