package io.barnabas.net.admin.health.rules;

import static io.barnabas.net.admin.health.rules.FewReplicas.REDUNDANT;

import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.health.rules.Finding.Kind;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the voters and replicas whose failure alone would stop a part of the cluster. */
final class RedundancyFindings {

    private final ClusterLayout layout;
    private final FewReplicas few;

    private RedundancyFindings(ClusterLayout layout) {
        this.layout = layout;
        this.few = new FewReplicas(
                layout.nodes().size() - layout.decommissioned().size(),
                layout.topics().stream()
                        .collect(Collectors.toMap(
                                ClusterLayout.Topic::name,
                                topic -> topic.partitions().stream()
                                        .mapToInt(ClusterLayout.Partition::replicationFactor)
                                        .summaryStatistics())));
    }

    static List<Finding> of(ClusterLayout layout) {
        RedundancyFindings rule = new RedundancyFindings(layout);
        List<Finding> findings = new ArrayList<>();
        if (layout.nodes().size() >= REDUNDANT) {
            rule.fewVoters().ifPresent(findings::add);
        }
        rule.unreplicatedSinceRecovery().ifPresent(findings::add);
        rule.fewReplicas(Kind.INTERNAL_TOPIC_UNREPLICATED, TopicNames.SCHEMAS::equals)
                .ifPresent(findings::add);
        rule.fewReplicas(Kind.FEW_REPLICAS, name -> !name.equals(TopicNames.SCHEMAS))
                .ifPresent(findings::add);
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

    /** The schemas have a kind of their own, so that an alert can ignore the other topics. */
    private Optional<Finding> fewReplicas(Kind kind, Predicate<String> selects) {
        Set<String> candidates = Set.copyOf(few.topics());
        SortedSet<String> topics = new TreeSet<>();
        List<String> names = new ArrayList<>();

        for (ClusterLayout.Topic topic : layout.topics()) {
            if (candidates.contains(topic.name()) && selects.test(topic.name())) {
                for (ClusterLayout.Partition partition : topic.partitions()) {
                    if (partition.replicationFactor() < few.possible() && !isAloneSinceRecovery(partition)) {
                        topics.add(topic.name());
                        names.add(name(topic, partition));
                    }
                }
            }
        }
        return topics.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.WARNING,
                        kind,
                        few.text(List.copyOf(topics)),
                        few.advice(List.copyOf(topics)),
                        List.of(),
                        List.copyOf(names)));
    }

    private static boolean isAloneSinceRecovery(ClusterLayout.Partition partition) {
        return partition.givenUp() > 0 && partition.replicationFactor() == 1;
    }

    /** Returns the number of replicas that a partition had before its recovery, or that it could have if that is more. */
    private int regained(ClusterLayout.Partition partition) {
        return Math.max(few.possible(), Math.min(partition.givenUp() + 1, few.nodes()));
    }

    /** A recovery leaves one replica, and the metadata then no longer ask for more. */
    private Optional<Finding> unreplicatedSinceRecovery() {
        List<String> names = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        for (ClusterLayout.Topic topic : layout.topics()) {
            List<ClusterLayout.Partition> recovered = topic.partitions().stream()
                    .filter(RedundancyFindings::isAloneSinceRecovery)
                    .toList();
            recovered.forEach(partition -> names.add(name(topic, partition)));

            recovered.stream()
                    .mapToInt(this::regained)
                    .max()
                    .ifPresent(replicas -> commands.add(few.command(topic.name(), replicas)));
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

    private static String name(ClusterLayout.Topic topic, ClusterLayout.Partition partition) {
        return topic.name() + ":" + partition.number();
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
