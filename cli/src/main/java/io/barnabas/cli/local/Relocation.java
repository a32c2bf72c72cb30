package io.barnabas.cli.local;

import io.barnabas.cli.secure.SettingsText;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Gives stopped local nodes another host or rack. */
public final class Relocation {

    private static final List<String> ADDRESS_KEYS = List.of(
            "listeners",
            "advertised.listeners",
            "raft.listener",
            "partition.raft.listener",
            "http.listener",
            "schema.registry.listener");

    private Relocation() {}

    /** Changes the settings of the nodes, unless the first one is at the site already. */
    public static LocalCluster to(Site site, LocalCluster cluster) {
        LocalNode first = cluster.nodes().getFirst();
        boolean movesHost = !first.host().equals(site.host());
        if (!movesHost
                && (site.rack().isEmpty() || site.rack().equals(first.site().rack()))) {
            return cluster;
        }
        if (cluster.isRunning()) {
            throw new CommandFailedException("the cluster in " + cluster.directory() + " is running at "
                    + cluster.bootstrap() + "; stop it before you change --host or --rack");
        }
        if (movesHost) {
            if (cluster.isSecure()) {
                throw new CommandFailedException(
                        "the certificates in " + cluster.directory() + " are for " + first.host()
                                + "; to use another host, see docs/operate/nodes.md#change-the-address-of-a-node");
            }
            site.requireUsable(false);
        }
        try {
            // The first node comes last: until it has changed, the same command changes all again.
            for (LocalNode node : cluster.nodes().reversed()) {
                Map<String, String> changed = new LinkedHashMap<>(site.settings());
                if (movesHost) {
                    changed.putAll(addresses(node, site, cluster));
                    KnownClusters.forget(site.address(node.port()).toString());
                }
                DurableFile.replace(
                        node.settings(),
                        SettingsText.with(
                                PropertiesText.text(node.settings()), "# Changed by 'barnabas start'.", changed));
            }
        } catch (IOException e) {
            throw new CommandFailedException(
                    "cannot change the settings in " + cluster.directory() + ": " + Failures.line(e), e);
        }
        return cluster.reread();
    }

    private static Map<String, String> addresses(LocalNode node, Site site, LocalCluster moving) throws IOException {
        Properties present = PropertiesText.read(node.settings());
        Map<String, String> changed = new LinkedHashMap<>();
        for (String key : ADDRESS_KEYS) {
            if (present.containsKey(key)) {
                changed.put(key, present.getProperty(key).replace(prefix(node.host()), prefix(site.host())));
            }
        }
        List<Integer> ids = moving.nodes().stream().map(LocalNode::id).toList();
        changed.put(
                "quorum.voters",
                node.config().raft().voters().stream()
                        .map(voter -> ids.contains(voter.nodeId())
                                ? new Voter(voter.nodeId(), voter.address().withHost(site.host()))
                                : voter)
                        .map(Voter::toString)
                        .collect(Collectors.joining(",")));
        return changed;
    }

    /** Returns a host as it stands before a port, with the colon. */
    private static String prefix(String host) {
        return new HostPort(host, 0).toString().replaceFirst("0$", "");
    }
}
