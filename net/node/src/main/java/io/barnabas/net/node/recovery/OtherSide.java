package io.barnabas.net.node.recovery;

import io.barnabas.metadata.NodePoll;
import io.barnabas.metadata.rules.QuorumSurvey.Answer;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.RaftSettings;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.conf.RaftProperties;

/**
 * A working quorum that a node may {@link Rejoin}.
 *
 * @param members the Raft addresses of its nodes, by node id
 * @param runsOwnId whether a node with the id of the stopped caller answers there
 */
record OtherSide(RecoveryEpoch epoch, Map<Integer, String> members, boolean runsOwnId) {

    /** Asks one of its nodes. The caller's own epoch is never sent, since that could stop the node. */
    static OtherSide ask(NodeConfig config, String clusterId, Voter node) throws IOException {
        RaftProperties raft = RaftSettings.metadata(config.raft());
        String address = node.address().toString();
        AtomicReference<RecoveryEpoch> heard = new AtomicReference<>(RecoveryEpoch.NONE);
        try {
            // A recovered node refuses a blank one, and names its epoch.
            NodePoll.ask(
                    Map.of(node.nodeId(), address),
                    raft,
                    SurvivorSearch.transport(
                            config, clusterId, new FixedGate(RecoveryEpoch.BLANK, (_, named) -> heard.set(named))));
            RecoveryEpoch epoch = Objects.requireNonNull(heard.get());
            FixedGate gate = new FixedGate(epoch.isRecovered() ? epoch : RecoveryEpoch.BLANK);
            Map<Integer, String> members = new TreeMap<>(
                    NodePoll.members(node.nodeId(), address, raft, SurvivorSearch.transport(config, clusterId, gate)));
            members.put(node.nodeId(), address);
            Map<Integer, String> namesake = new TreeMap<>(members);
            namesake.keySet().retainAll(Set.of(config.nodeId()));
            boolean runsOwnId =
                    NodePoll.ask(namesake, raft, SurvivorSearch.transport(config, clusterId, gate)).values().stream()
                            .anyMatch(answer -> !(answer instanceof Answer.Silent));
            return new OtherSide(epoch.isRecovered() ? epoch : RecoveryEpoch.NONE, members, runsOwnId);
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage() + ". Nothing was changed. The side that continues must be running, and --to must"
                            + " have the id and the Raft address of one of its nodes",
                    e);
        }
    }
}
