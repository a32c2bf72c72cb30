package io.barnabas.net.common.config.rules;

import io.barnabas.metadata.rules.image.ClusterDefaults.NodeFile;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.StoredDefaults;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Says in sentences which defaults change when an upgrade makes the cluster store them. */
public final class DefaultChanges {
    /** The feature level that changes them. */
    public static final int LEVEL = FeatureLevels.Feature.STORED_DEFAULTS.level();

    private DefaultChanges() {}

    /**
     * @param nodes the settings of each node that are not built-in defaults
     * @param pairs the topics with two replicas that have no {@code min.insync.replicas} of their own
     */
    public static List<String> of(Collection<Map<String, String>> nodes, List<String> pairs) {
        List<NodeFile> files = nodes.stream().map(StoredDefaults::of).toList();
        List<String> changes = new ArrayList<>();
        if (raisesMinInsyncReplicas(files)) {
            changes.add("The default min.insync.replicas rises from 1 to 2: writes with acks=all then wait for a"
                    + " second replica, unless the topic has only one.");
            if (!pairs.isEmpty()) {
                changes.add("Topics with two replicas get min.insync.replicas=1 until they have a third: "
                        + Words.some(pairs) + ".");
            }
        }
        StoredDefault factor = StoredDefault.REPLICATION_FACTOR;
        if (safest(files, factor).equals(StoredDefault.AUTOMATIC)
                && !nodes.stream()
                        .allMatch(node -> node.containsKey(NodeKeys.DEFAULT_REPLICATION_FACTOR_AUTO.name()))) {
            changes.add("New topics get one replica per node by default, up to " + StoredDefault.USUAL_REPLICAS
                    + ". Existing topics keep their replicas.");
        }
        for (StoredDefault setting : StoredDefault.values()) {
            if (values(files, setting).size() > 1) {
                changes.add("The nodes differ in " + setting.key() + ". All of them will use the safest value, "
                        + StoredDefaults.line(setting, safest(files, setting)) + ".");
            }
        }
        return changes;
    }

    private static boolean raisesMinInsyncReplicas(List<NodeFile> files) {
        StoredDefault setting = StoredDefault.MIN_INSYNC_REPLICAS;
        List<NodeFile> explicit =
                files.stream().filter(file -> file.explicit().contains(setting)).toList();
        return explicit.size() < files.size()
                && values(explicit, setting).stream().allMatch("1"::equals);
    }

    private static String safest(List<NodeFile> files, StoredDefault setting) {
        return values(files, setting).stream().reduce(setting::safer).orElseThrow();
    }

    private static List<String> values(List<NodeFile> files, StoredDefault setting) {
        return files.stream()
                .map(file -> Objects.requireNonNull(file.values().get(setting)))
                .distinct()
                .toList();
    }
}
