package io.barnabas.net.node.recovery;

import io.barnabas.metadata.NodePoll;
import io.barnabas.metadata.rules.QuorumSurvey.Answer;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.NodeMemory;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.raft.CallerWatch;
import io.barnabas.net.raft.DialFailure;
import io.barnabas.net.raft.RaftTransport;
import io.barnabas.net.raft.RaftTransportConfig;
import io.barnabas.net.raft.RecoveryEpoch;
import io.barnabas.net.raft.RecoveryEpoch.Claim;
import io.barnabas.net.raft.RecoveryGate;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that answer a survivor, with its certificate and in its recovery epoch. A node that is taken for lost is shut
 * out for good, so each is asked several times, at every address that is known for it.
 */
final class SurvivorSearch implements RecoveryGate {

    private static final int ROUNDS = 3;
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** The time for a survivor of an unfinished recovery to restart in its epoch. */
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(1);

    private final NodeConfig config;
    private final String clusterId;
    private final RecoveryEpoch own;
    private final AtomicReference<@Nullable String> otherRecovery = new AtomicReference<>();
    private final Set<Integer> restarting = ConcurrentHashMap.newKeySet();

    /** @param addresses where each node has answered, or else its most likely address */
    record Result(Map<Integer, Answer> answers, Map<Integer, String> addresses) {}

    SurvivorSearch(NodeConfig config, String clusterId, RecoveryEpoch own) {
        this.config = config;
        this.clusterId = clusterId;
        this.own = own;
    }

    @Override
    public RecoveryEpoch own() {
        return own;
    }

    @Override
    public void met(int node, RecoveryEpoch other) {
        Claim onThisNode = other.claimOn(config.nodeId(), own);
        Claim onOther = own.claimOn(node, other);
        if (onThisNode == Claim.CONTINUES) {
            otherRecovery.set("node " + node + " reports that the cluster has already completed " + other
                    + ", and this node is one of the survivors: start this node");
        } else if (onThisNode == Claim.EXCLUDED) {
            otherRecovery.set(NodeRecovery.shutOut(config.nodeId(), other));
        } else if (onOther == Claim.NONE) {
            otherRecovery.set(NodeRecovery.rivalry(node, other, own));
        } else if (onOther == Claim.CONTINUES) {
            restarting.add(node);
        }
    }

    /** Returns a transport that dials only the addresses that it is given, and does not claim to be the node's process. */
    static Parameters transport(NodeConfig config, String clusterId, RecoveryGate gate) throws IOException {
        return new RaftTransport(settings(config, clusterId)).guardedBy(gate).parameters();
    }

    private static RaftTransportConfig settings(NodeConfig config, String clusterId) {
        long heap = Runtime.getRuntime().maxMemory();
        return RaftSettings.metadataTransport(
                config, clusterId, NodeMemory.of(heap, heap, config).quorum());
    }

    /** Begins to listen at the address of the stopped node. */
    CallerWatch listen() throws IOException {
        return new CallerWatch(settings(config, clusterId), this);
    }

    /** Asks the remembered nodes and those that call this one, which may have joined or moved since it stopped. */
    Result ask(List<Map<Integer, String>> remembered, CallerWatch watch) throws IOException, InterruptedException {
        Map<Integer, String> announced = new HashMap<>();
        watch.callers().forEach((node, address) -> address.ifPresent(at -> announced.put(node, at)));
        Result found =
                ask(Stream.concat(Stream.of(announced), remembered.stream()).toList());
        for (int node : watch.callers().keySet()) {
            Answer unreached =
                    new Answer.Silent("node " + node + " has connected to this node, but does not answer it");
            found.answers()
                    .merge(
                            node,
                            unreached,
                            (answer, _) -> answer instanceof Answer.Silent && !mayRun(answer) ? unreached : answer);
        }
        requireNoOtherRecovery();
        return found;
    }

    private void requireNoOtherRecovery() throws IOException {
        String refusal = otherRecovery.get();
        if (refusal != null) {
            throw new IOException(refusal);
        }
    }

    /** Whether a node gave no answer although a process is at its address: a frozen one, or one with which TLS fails. */
    static boolean mayRun(Answer answer) {
        return answer instanceof Answer.Silent(String reason) && !DialFailure.foundNoNode(reason);
    }

    /**
     * Asks all nodes.
     *
     * @param places the Raft addresses of nodes by different sources, the most likely first
     * @throws IOException when a node belongs to a recovery that this one has missed
     */
    Result ask(List<Map<Integer, String>> places) throws IOException, InterruptedException {
        Parameters transport = transport(config, clusterId, this);
        Map<Integer, String> likely = new TreeMap<>();
        places.reversed().forEach(likely::putAll);
        Result found = new Result(new TreeMap<>(), new TreeMap<>(likely));
        long deadline = System.nanoTime() + RESTART_TIMEOUT.toNanos();
        Map<Integer, String> silent = new HashMap<>(likely);
        for (int round = 0; !silent.isEmpty(); round++) {
            if (round >= Math.max(ROUNDS, places.size())
                    && (silent.keySet().stream().noneMatch(restarting::contains) || System.nanoTime() - deadline > 0)) {
                break;
            }
            Thread.sleep(round == 0 ? Duration.ZERO : PAUSE);
            Map<Integer, String> asked = new HashMap<>(silent);
            asked.replaceAll(places.get(round % places.size())::getOrDefault);
            NodePoll.ask(asked, RaftSettings.metadata(config.raft()), transport).forEach((node, answer) -> {
                if (answer instanceof Answer.Silent) {
                    found.answers().merge(node, answer, (first, next) -> mayRun(next) ? next : first);
                } else {
                    found.answers().put(node, answer);
                    found.addresses().put(node, asked.get(node));
                    silent.remove(node);
                }
            });
            requireNoOtherRecovery();
        }
        return found;
    }
}
