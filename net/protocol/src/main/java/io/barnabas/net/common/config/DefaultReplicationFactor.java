package io.barnabas.net.common.config;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.StoredDefault;
import java.util.Map;
import java.util.Optional;

/** Relates {@code default.replication.factor} to the size of the cluster: its automatic value, and its limit. */
public final class DefaultReplicationFactor {

    private DefaultReplicationFactor() {}

    /**
     * Returns the number of nodes that new replicas are meant for. A node that is down counts: a topic that is created during
     * a restart must not have fewer replicas for the rest of its life. So does a voter that a new cluster still awaits.
     */
    public static int nodes(MetadataImage image) {
        return Math.max(1, NodeOverrides.stayingNodes(image).size() + unregisteredVoters(image));
    }

    /** Returns the number of voters that a new cluster still awaits. A topic that needs them can be created soon. */
    public static int unregisteredVoters(MetadataImage image) {
        return (int) image.defaults().awaited().stream()
                .filter(node -> image.node(node).isEmpty())
                .count();
    }

    /** Returns 3, or {@code min.insync.replicas} if that is more, but at most the number of nodes. */
    static int automatic(MetadataImage image, Map<String, String> settings) {
        int minInsyncReplicas = TopicConfigs.MIN_INSYNC_REPLICAS.in(Map.of(), settings);
        return Math.min(Math.max(StoredDefault.USUAL_REPLICAS, minInsyncReplicas), nodes(image));
    }

    /** Returns why the cluster cannot take the factor among changed settings; empty when it can, or there is none. */
    public static Optional<String> validationError(MetadataImage image, Map<String, String> changed) {
        Setting<Integer> setting = NodeKeys.DEFAULT_REPLICATION_FACTOR;
        Optional<Integer> factor = setting.find(changed);

        return factor.filter(replicas -> replicas > nodes(image))
                .map(replicas -> setting.refused(
                        replicas, "topics would need " + replicas + " nodes, and the cluster has " + nodes(image)));
    }
}
