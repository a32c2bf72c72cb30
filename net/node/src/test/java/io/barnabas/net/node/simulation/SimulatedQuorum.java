package io.barnabas.net.node.simulation;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.NodeLiveness;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;

/**
 * The metadata quorum: the real {@link MetadataRules} and {@link NodeLiveness} on one log, which works while a majority of the
 * voters does. Ratis is not simulated, so the log itself never loses an entry.
 */
final class SimulatedQuorum {

    static final long SESSION_TIMEOUT_MS = 3_000;

    private final SimulatedCluster cluster;
    private final boolean hasOwnVoters;
    private final NodeLiveness liveness = new NodeLiveness(SESSION_TIMEOUT_MS);
    private MetadataImage image = MetadataImage.EMPTY;
    private long term;

    /** @param hasOwnVoters whether the voters are further nodes that never fail, or else nodes 1 to 3 */
    SimulatedQuorum(SimulatedCluster cluster, boolean hasOwnVoters) {
        this.cluster = cluster;
        this.hasOwnVoters = hasOwnVoters;
        apply(new MetadataCommand.InitClusterAtLevel(SimulatedCluster.ID, FeatureLevels.NEWEST));
        cluster.time.every(500, this::judge);
    }

    MetadataImage image() {
        return image;
    }

    boolean isAvailable() {
        int working = 0;
        for (int voter = 1; voter <= 3; voter++) {
            working += takesPart(cluster.machine(voter)) ? 1 : 0;
        }
        return hasOwnVoters || working >= 2;
    }

    private static boolean takesPart(Machine machine) {
        return machine.isReachable() && !machine.isMetadataHung;
    }

    boolean serves(Machine machine) {
        return takesPart(machine) && isAvailable();
    }

    Outcome apply(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        if (outcome instanceof Outcome.Changed changed) {
            MetadataImage before = image;
            image = changed.image();
            cluster.metadataChanged(before, command);
        }
        return outcome;
    }

    /** Returns whether the heartbeat has arrived. */
    boolean heartbeat(Machine from, long epoch) {
        return serves(from) && liveness.heartbeat(image, from.id, epoch, cluster.time.nowMs());
    }

    private void judge() {
        if (!isAvailable()) {
            term++;
            return;
        }
        long nowMs = cluster.time.nowMs();
        liveness.verdicts(image, term, nowMs).forEach(this::apply);
        for (NodeInfo suspect : liveness.suspects(image, nowMs)) {
            Machine machine = cluster.machine(suspect.id());
            if (machine.node == null && !machine.isCutOff) {
                // The leader's probe of the node's port is refused.
                apply(new MetadataCommand.FenceNode(suspect.id(), suspect.epoch()));
            }
        }
    }
}
