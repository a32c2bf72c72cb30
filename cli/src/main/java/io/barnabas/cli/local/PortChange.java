package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives stopped local nodes all the ports that a new cluster at another client port would get. */
final class PortChange {

    /** How far from its usual port the console or registry of a node that has joined may be. Others were set by hand. */
    private static final int NEAR = 2 * LocalCluster.MOST_NODES;

    private final List<LocalNode> nodes;
    private final int firstPort;
    private final int firstRaftPort;

    /** @param all the nodes of the directory, whose ports may be free only because they are down */
    PortChange(List<LocalNode> nodes, List<LocalNode> all, int firstPort) {
        this.nodes = nodes;
        this.firstPort = firstPort;
        Set<Integer> taken = all.stream()
                .filter(node -> nodes.stream().noneMatch(moving -> moving.id() == node.id()))
                .map(node -> node.config().raft())
                .flatMap(raft -> Stream.of(raft.metadataListener(), raft.partitionListener()))
                .map(HostPort::port)
                .collect(Collectors.toSet());
        this.firstRaftPort = freeRaftPorts(NodePorts.preferredRaftPort(firstPort, nodes.size()), taken);
    }

    private int freeRaftPorts(int from, Set<Integer> taken) {
        int count = 2 * nodes.size();
        int first = FreePorts.run(nodes.getFirst().host(), from, count)
                .orElseThrow(() -> new CommandFailedException("found no free ports for Raft at or above " + from));
        return IntStream.range(first, first + count).anyMatch(taken::contains)
                ? freeRaftPorts(first + count, taken)
                : first;
    }

    /** Rewrites the settings. The first node comes last: until it has changed, the same command changes all again. */
    void write() throws IOException {
        int firstBefore = nodes.getFirst().port();
        Map<Integer, HostPort> addresses = new TreeMap<>();
        for (int index = 0; index < nodes.size(); index++) {
            HostPort before = nodes.get(index).config().raft().metadataAddress();
            addresses.put(
                    nodes.get(index).id(),
                    new HostPort(before.host(), ports(index).metadata()));
        }
        for (int index = nodes.size() - 1; index >= 0; index--) {
            LocalNode node = nodes.get(index);
            NodeConfig config = node.config();
            NodePorts usual = NodePorts.of(index, firstBefore, 0);
            NodePorts now = ports(index);
            String text = PropertiesText.text(node.settings());
            text = withPort(text, "(?:advertised\\.)?listeners", node.port(), now.clients());
            text = withPort(
                    text, "raft\\.listener", config.raft().metadataListener().port(), now.metadata());
            text = withPort(
                    text,
                    "partition\\.raft\\.listener",
                    config.raft().partitionListener().port(),
                    now.partitions());
            int console = config.http().listener().port();
            if (Math.abs(console - usual.console()) <= NEAR) {
                text = withPort(text, "http\\.listener", console, now.console());
            }
            int registry = config.http().registry().map(HostPort::port).orElse(0);
            if (Math.abs(registry - usual.registry()) <= NEAR) {
                text = withPort(text, "schema\\.registry\\.listener", registry, now.registry());
            }
            String voters = Matcher.quoteReplacement("quorum.voters=" + voters(config, addresses));
            DurableFile.replace(
                    node.settings(), entry("quorum\\.voters").matcher(text).replaceAll(voters));
        }
    }

    private NodePorts ports(int index) {
        return NodePorts.of(index, firstPort, firstRaftPort);
    }

    /**
     * Returns a node's {@code quorum.voters} with all other nodes that move, also those that have joined later. So a copy of
     * a directory does not dial the nodes of its original.
     */
    private static String voters(NodeConfig node, Map<Integer, HostPort> moved) {
        Map<Integer, HostPort> voters = new TreeMap<>();
        node.raft().voters().forEach(voter -> voters.put(voter.nodeId(), voter.address()));
        voters.putAll(moved);
        return voters.entrySet().stream()
                .filter(voter -> voter.getKey() != node.nodeId() || node.isVoter())
                .map(voter -> new Voter(voter.getKey(), voter.getValue()).toString())
                .collect(Collectors.joining(","));
    }

    private static String withPort(String settings, String key, int from, int to) {
        return entry(key)
                .matcher(settings)
                .replaceAll(line -> Matcher.quoteReplacement(line.group().replaceFirst(":" + from + "\\b", ":" + to)));
    }

    /** Matches an entry of a properties file, with its continuation lines. */
    private static Pattern entry(String key) {
        return Pattern.compile("(?m)^\\h*" + key + "[=:\\h](?:.*\\\\\\R)*.*");
    }
}
