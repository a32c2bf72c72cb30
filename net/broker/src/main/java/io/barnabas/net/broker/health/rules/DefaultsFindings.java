package io.barnabas.net.broker.health.rules;

import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.StoredDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reports the nodes that ask for other values than the {@link ClusterDefaults}, and those whose files are still awaited. */
public final class DefaultsFindings {
    private DefaultsFindings() {}

    public static List<Finding> of(MetadataImage image) {
        List<Finding> findings = new ArrayList<>();
        for (int node : new TreeSet<>(image.defaults().awaited())) {
            // A live node reports within a moment.
            if (!image.isLive(node)) {
                findings.add(awaited(image, node));
            }
        }
        for (Map.Entry<StoredDefault, String> stored :
                new TreeMap<>(image.defaults().values()).entrySet()) {
            for (int node : image.nodes().keySet()) {
                ClusterDefaults.askedBy(image, node, stored.getKey())
                        .filter(asked -> !asked.equals(stored.getValue()))
                        .ifPresent(asked ->
                                findings.add(differing(image, node, stored.getKey(), asked, stored.getValue())));
            }
        }
        return findings;
    }

    private static Finding awaited(MetadataImage image, int node) {
        String removal = image.node(node).isPresent() ? "node decommission " : "quorum remove-voter ";
        return finding(
                node,
                "Node " + node + " has not reported its retention settings yet, so retention, compaction and the"
                        + " clean-up of the remote storage are suspended.",
                "Start the node, or remove it with 'barnabas " + removal + node + "'");
    }

    private static Finding differing(
            MetadataImage image, int node, StoredDefault setting, String asked, String inForce) {
        String key = setting.key();
        String wanted = StoredDefaults.line(setting, inForce);
        String text = "Node " + node + " has " + StoredDefaults.line(setting, asked) + ", but the cluster keeps "
                + wanted + " until all nodes agree.";
        if (NodeOverrides.of(image, node).containsKey(key)) {
            return finding(node, text, "Run 'barnabas config unset node:" + node + " " + key + "'");
        }
        if (NodeOverrides.ofAll(image).containsKey(key)) {
            return finding(node, text, "Run 'barnabas config unset node:ID " + key + "' for each node that sets it");
        }
        boolean canBeSet = DynamicKeys.contains(key) && !asked.equals(StoredDefault.AUTOMATIC);
        return finding(
                node,
                text,
                "Set " + wanted + " in its node.properties, and restart it. To change the cluster's value, "
                        + (canBeSet
                                ? "run 'barnabas config set nodes " + key + "=VALUE'"
                                : "change the files of all nodes"));
    }

    private static Finding finding(int node, String text, String advice) {
        return new Finding(Severity.WARNING, Finding.Kind.SETTINGS_DIFFER, text, advice, List.of(node), List.of());
    }
}
