package io.barnabas.net.node.recovery;

import io.barnabas.metadata.NodePoll;
import io.barnabas.metadata.rules.QuorumSurvey.Answer;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.identity.RecoveryEpoch.Claim;
import io.barnabas.net.broker.health.rules.RecoveryFindings;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.NodeMemory;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.raft.CallerWatch;
import io.barnabas.net.raft.RaftTransport;
import io.barnabas.net.raft.RaftTransportConfig;
import io.barnabas.net.raft.RecoveryGate;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;

/**
 * Finds the nodes that answer a survivor, with its certificate. A node that is taken for lost is shut out for good, so each is
 * asked several times, at every address that is known for it.
 *
 * <p>A node that hears of another recovery epoch stops, restarts or reports it. The search therefore asks each node in that
 * node's own epoch, and only {@link #catchUp} reveals the survivor's.
 */
final class SurvivorSearch {
    private static final int ROUNDS = 3;
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** The time for a survivor of an unfinished recovery to restart in its epoch. */
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(1);

    private final NodeConfig config;
    private final String clusterId;
    private final RecoveryEpoch own;

    /** @param addresses where each node has answered, or else its most likely address */
    record Result(Map<Integer, Answer> answers, Map<Integer, String> addresses) {}

    SurvivorSearch(NodeConfig config, String clusterId, RecoveryEpoch own) {
        this.config = config;
        this.clusterId = clusterId;
        this.own = own;
    }

    /** Refuses unless a running node is in the survivor's history, or would continue in it. */
    private void requireSameSide(int node, RecoveryEpoch other) throws IOException {
        Claim onThisNode = other.claimOn(config.nodeId(), own);
        Claim onOther = own.claimOn(node, other);
        if (own.matches(other) || onOther == Claim.CONTINUES) {
            return;
        }
        if (onOther == Claim.EXCLUDED) {
            throw new IOException("node " + node + " is running, although " + own
                    + " has excluded it, and may have accepted records since."
                    + " Nothing was changed. To continue with its side, do not start this node, but run"
                    + " 'barnabas quorum rejoin' here. Otherwise stop the excluded nodes, and run the command again; see "
                    + RecoveryFindings.RIVALS_PAGE);
        }
        throw new IOException(
                switch (onThisNode) {
                    case CONTINUES ->
                        "node " + node + " reports that the cluster has already completed " + other
                                + ", and this node is one of the survivors: start this node";
                    case EXCLUDED -> NodeRecovery.shutOut(config.nodeId(), other);
                    case NONE -> NodeRecovery.rivalry(node, other, own);
                });
    }

    /** Returns a transport that dials only the addresses that it is given, and does not claim to be the node's process. */
    static Parameters transport(NodeConfig config, String clusterId, RecoveryGate gate) throws IOException {
        return new RaftTransport(settings(config, clusterId)).guardedBy(gate).parameters();
    }

    static RaftTransportConfig settings(NodeConfig config, String clusterId) {
        long heap = Runtime.getRuntime().maxMemory();
        return RaftSettings.metadataTransport(
                config, clusterId, NodeMemory.of(heap, heap, config).quorum());
    }

    /** Begins to listen at the address of the stopped node. */
    CallerWatch listen() throws IOException {
        return new CallerWatch(settings(config, clusterId));
    }

    /** Asks the remembered nodes and those that call this one, which may have joined or moved since it stopped. */
    Result ask(List<Map<Integer, String>> remembered, CallerWatch watch) throws IOException, InterruptedException {
        Map<Integer, String> announced = new HashMap<>();
        watch.callers().forEach((node, address) -> address.ifPresent(at -> announced.put(node, at)));
        Result found =
                ask(Stream.concat(Stream.of(announced), remembered.stream()).toList());
        for (int node : watch.callers().keySet()) {
            Answer unreached =
                    new Answer.Silent("node " + node + " has connected to this node, but does not answer it", true);
            found.answers().merge(node, unreached, (answer, _) -> isAbsent(answer) ? unreached : answer);
        }
        return found;
    }

    private static boolean isAbsent(Answer answer) {
        return answer instanceof Answer.Silent silent && !silent.mayRun();
    }

    /**
     * Asks all nodes.
     *
     * @param places the Raft addresses of nodes by different sources, the most likely first
     * @throws IOException when a node belongs to another side of a recovery
     */
    Result ask(List<Map<Integer, String>> places) throws IOException, InterruptedException {
        Map<Integer, String> likely = new TreeMap<>();
        places.reversed().forEach(likely::putAll);
        Result found = new Result(new TreeMap<>(), new TreeMap<>(likely));
        Map<Integer, String> silent = new HashMap<>(likely);
        for (int round = 0; !silent.isEmpty() && round < Math.max(ROUNDS, places.size()); round++) {
            Thread.sleep(round == 0 ? Duration.ZERO : PAUSE);
            Map<Integer, String> asked = new HashMap<>(silent);
            asked.replaceAll(places.get(round % places.size())::getOrDefault);
            askInTheirEpochs(asked).forEach((node, answer) -> {
                if (answer instanceof Answer.Silent) {
                    found.answers().merge(node, answer, (first, next) -> isAbsent(next) ? first : next);
                } else {
                    found.answers().put(node, answer);
                    found.addresses().put(node, asked.get(node));
                    silent.remove(node);
                }
            });
        }
        return found;
    }

    private Map<Integer, Answer> askInTheirEpochs(Map<Integer, String> addresses) throws IOException {
        // A recovered node refuses a blank one, and names its epoch. Any other node answers.
        Map<Integer, RecoveryEpoch> named = new ConcurrentHashMap<>();
        Map<Integer, Answer> answers = new TreeMap<>(poll(addresses, new FixedGate(RecoveryEpoch.BLANK, named::put)));
        for (Map.Entry<Integer, Answer> answer : answers.entrySet()) {
            int node = answer.getKey();
            if (named.containsKey(node) || answer.getValue() instanceof Answer.Holds) {
                requireSameSide(node, named.getOrDefault(node, RecoveryEpoch.NONE));
            }
        }
        for (RecoveryEpoch epoch : Set.copyOf(named.values())) {
            Map<Integer, String> inEpoch = new HashMap<>(addresses);
            inEpoch.keySet().removeIf(node -> !epoch.equals(named.get(node)));
            answers.putAll(poll(inEpoch, new FixedGate(epoch)));
        }
        return answers;
    }

    /**
     * Has the nodes that missed the survivor's last recovery restart in it, since a node that misses a whole history is excluded.
     * Call this only after the operator's confirmation.
     */
    void catchUp(Map<Integer, String> survivors) throws IOException, InterruptedException {
        Map<Integer, String> behind = new TreeMap<>(survivors);
        behind.remove(config.nodeId());
        long deadline = System.nanoTime() + RESTART_TIMEOUT.toNanos();
        while (own.isRecovered() && !behind.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("the nodes " + behind.keySet() + " have not restarted after " + own
                        + ". Check their logs, and run the command again");
            }
            Thread.sleep(PAUSE);
            Map<Integer, Answer> answers = poll(behind, new FixedGate(own));
            behind.keySet().removeIf(node -> !(answers.get(node) instanceof Answer.Silent));
        }
    }

    private Map<Integer, Answer> poll(Map<Integer, String> addresses, RecoveryGate gate) throws IOException {
        return NodePoll.ask(addresses, RaftSettings.metadata(config.raft()), transport(config, clusterId, gate));
    }
}
