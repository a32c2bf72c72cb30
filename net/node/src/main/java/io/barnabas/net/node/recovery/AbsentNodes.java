package io.barnabas.net.node.recovery;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.NodePoll;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.raft.RecoveryGate;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The duty of the quorum's leader to connect to the nodes that may not know of the last recovery: survivors that have not come
 * back yet, and for a month those that were shut out. The hello tells them; their answers do not matter.
 */
public final class AbsentNodes {

    private static final Logger LOG = LoggerFactory.getLogger(AbsentNodes.class);
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration UNFINISHED_PAUSE = Duration.ofSeconds(1);
    private static final Duration PERIOD = Duration.ofDays(30);

    private final NodeConfig config;
    private final MetadataQuorum quorum;
    private final RecoveryGate gate;
    private final Parameters ofQuorum;

    /**
     * Starts the duty, which ends at once in a cluster without a recent recovery.
     *
     * @param ofQuorum the transport of the quorum, whose hello tells a survivor without metadata where the leader is
     */
    public AbsentNodes(NodeConfig config, RecoveryGate gate, MetadataQuorum quorum, Parameters ofQuorum) {
        this.config = config;
        this.quorum = quorum;
        this.gate = gate;
        this.ofQuorum = ofQuorum;
    }

    /** Returns the task; empty if the quorum was never recovered, or long ago. */
    public Optional<Task> task() {
        long untilMs = gate.own().timeMs() + PERIOD.toMillis();
        BooleanSupplier isRecent = () -> System.currentTimeMillis() < untilMs;
        Supplier<Duration> pause = () -> RecoveryState.of(quorum.image()).isUnfinished() ? UNFINISHED_PAUSE : PAUSE;
        return Optional.of(new Task("notifying absent nodes of the recovery", pause, this::greet)
                        .onlyWhile(
                                () -> isRecent.getAsBoolean() && quorum.status().leader() == config.nodeId()))
                .filter(_ -> isRecent.getAsBoolean());
    }

    private void greet() {
        MetadataImage image = quorum.image();
        RecoveryState state = RecoveryState.of(image);
        RaftProperties raft = RaftSettings.metadata(config.raft());
        try {
            NodePoll.ask(absent(state.progress().survivors(), image), raft, ofQuorum);
            // The transport of the quorum would dial the new nodes that have taken over their ids.
            NodePoll.ask(
                    absent(state.shutOut(), image), raft, SurvivorSearch.transport(config, image.clusterId(), gate));
        } catch (IOException | RuntimeException e) {
            LOG.debug("could not notify the absent nodes of the recovery", e);
        }
    }

    /** Leaves out the addresses of live nodes. */
    private Map<Integer, String> absent(Map<Integer, String> nodes, MetadataImage image) {
        Map<Integer, String> absent = new HashMap<>(nodes);
        absent.remove(config.nodeId());
        image.nodes().values().stream()
                .filter(node -> !node.fenced())
                .forEach(node -> absent.values().removeIf(node.metadataAddress()::equals));
        return absent;
    }
}
