package io.barnabas.net.admin.health.rules;

import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.health.rules.ClusterLayout.Balancing;
import io.barnabas.net.admin.health.rules.Finding.Kind;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the voters and replicas whose failure alone would stop a part of the cluster. */
final class RedundancyFindings {

    /** The fewest nodes, voters or replicas that survive the failure of one. */
    private static final int REDUNDANT = 3;

    private final ClusterLayout layout;

    private RedundancyFindings(ClusterLayout layout) {
        this.layout = layout;
    }

    static List<Finding> of(ClusterLayout layout) {
        RedundancyFindings rule = new RedundancyFindings(layout);
        List<Finding> findings = new ArrayList<>();
        if (layout.nodes().size() >= REDUNDANT) {
            rule.fewVoters().ifPresent(findings::add);
            findings.addAll(rule.unreplicatedInternalTopics());
        }
        if (layout.nodes().size() > 1 || rule.hasBalancer()) {
            rule.unreplicatedSinceRecovery().ifPresent(findings::add);
        }
        return findings;
    }

    private Optional<Finding> fewVoters() {
        List<Integer> voters = layout.voters().stream().sorted().toList();
        if (voters.isEmpty() || voters.size() >= REDUNDANT) {
            return Optional.empty();
        }
        String commands = others(voters, REDUNDANT).stream()
                .map(node -> "'barnabas quorum add-voter " + node + "'")
                .collect(Collectors.joining(" and "));
        String advice = switch (layout.balancing()) {
            case UNAVAILABLE -> "Increase the number of voters to three with " + commands;
            case ON_REQUEST ->
                "Let the cluster keep three voters and replace lost replicas with 'barnabas config set nodes"
                        + " balance.mode=heal', or only add voters with " + commands;
            case HEALING ->
                "The cluster adds voters automatically when all nodes are live and have caught up. If it"
                        + " does not, check for drained nodes, and check the settings balance.voters and node.may.vote";
        };
        return Optional.of(new Finding(
                Severity.WARNING,
                Kind.FEW_VOTERS,
                "The metadata quorum has only " + (voters.size() == 1 ? "one voter" : "two voters") + " ("
                        + Wording.nodes(voters) + "): if a voter fails, topics and groups stop working.",
                advice,
                voters,
                List.of()));
    }

    private List<Finding> unreplicatedInternalTopics() {
        return layout.topics().stream()
                .filter(topic -> topic.name().equals(TopicNames.SCHEMAS))
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.replicationFactor() == 1 && partition.givenUp() == 0)
                        .map(partition -> unreplicated(topic, partition)))
                .toList();
    }

    private Finding unreplicated(ClusterLayout.Topic topic, ClusterLayout.Partition partition) {
        List<Integer> holder = List.of(partition.replicas().getFirst());
        String name = name(topic, partition);
        return new Finding(
                Severity.WARNING,
                Kind.INTERNAL_TOPIC_UNREPLICATED,
                "The internal partition " + name + " has a single replica, on " + Wording.nodes(holder)
                        + ": if that disk fails, all schemas are lost.",
                "Increase its replicas to three with "
                        + (hasBalancer() ? alterCommand(topic, REDUNDANT) : moveCommand(topic, partition, REDUNDANT)),
                holder,
                List.of(name));
    }

    /** A recovery leaves one replica, and the metadata then no longer ask for more. */
    private Optional<Finding> unreplicatedSinceRecovery() {
        List<String> names = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        for (ClusterLayout.Topic topic : layout.topics()) {
            List<ClusterLayout.Partition> recovered = topic.partitions().stream()
                    .filter(partition -> partition.givenUp() > 0 && partition.replicationFactor() == 1)
                    .toList();
            recovered.forEach(partition -> names.add(name(topic, partition)));
            if (hasBalancer()) {
                recovered.stream()
                        .mapToInt(partition -> partition.givenUp() + 1)
                        .max()
                        .ifPresent(replicas -> commands.add(alterCommand(topic, replicas)));
            } else {
                recovered.forEach(partition -> commands.add(moveCommand(topic, partition, partition.givenUp() + 1)));
            }
        }
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Severity.WARNING,
                Kind.RECOVERED_UNREPLICATED,
                Wording.partitionsAre(names.size()) + " left with a single replica after a recovery: "
                        + Words.some(names) + ".",
                layout.nodes().size() == 1
                        ? "Add nodes with 'barnabas start --join'"
                        : "Add replicas with " + Words.some(commands),
                List.of(),
                List.copyOf(names)));
    }

    private boolean hasBalancer() {
        return layout.balancing() != Balancing.UNAVAILABLE;
    }

    private static String name(ClusterLayout.Topic topic, ClusterLayout.Partition partition) {
        return topic.name() + ":" + partition.number();
    }

    /** The command changes all partitions of the topic, and must not take a replica from any. */
    private String alterCommand(ClusterLayout.Topic topic, int replicas) {
        int factor = topic.partitions().stream()
                .mapToInt(ClusterLayout.Partition::replicationFactor)
                .reduce(Math.min(replicas, layout.nodes().size()), Math::max);
        return "'barnabas topic alter " + topic.name() + " --replication-factor " + factor + "'";
    }

    private String moveCommand(ClusterLayout.Topic topic, ClusterLayout.Partition partition, int replicas) {
        List<Integer> holder = List.of(partition.replicas().getFirst());
        return Stream.concat(holder.stream(), others(holder, replicas).stream())
                .map(String::valueOf)
                .collect(Collectors.joining(",", "'barnabas partition move " + name(topic, partition) + " --to ", "'"));
    }

    /** Returns the nodes that bring some nodes to a number, live ones first. */
    private List<Integer> others(List<Integer> present, int wanted) {
        return layout.nodes().stream()
                .filter(node -> !present.contains(node))
                .sorted(Comparator.comparing(layout.fenced()::contains))
                .limit(wanted - present.size())
                .toList();
    }
}
