package io.barnabas.net.feature.production.rules;

import io.barnabas.net.admin.message.NodeSetup;
import io.barnabas.net.admin.message.ProductionReport.Objection;
import io.barnabas.net.common.config.RequiredCopies;
import io.barnabas.net.feature.production.rules.ProductionRule.Cluster;
import io.barnabas.net.feature.production.rules.ProductionRule.Node;
import io.barnabas.net.feature.production.rules.ProductionRule.Topic;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks what would happen to each partition, and to those of a new topic, if a node, a machine or a rack failed. */
final class OutageRule {

    private static final String THREE_BY_DEFAULT =
            "With three or more nodes, run 'barnabas config set nodes default.replication.factor=3'";

    private final Cluster cluster;
    private final Map<Integer, NodeSetup> setups;
    private final Map<Integer, Node> nodes;

    /** @param minInsync the values of {@code min.insync.replicas} under all possible leaders, each of which applies its node's default */
    private record Partition(List<Integer> replicas, IntSummaryStatistics minInsync) {

        /** The ISR shrinks to this size when replicas fail one after another. */
        int fewestDisks() {
            return RequiredCopies.of(minInsync.getMin(), replicas.size());
        }

        boolean losesMajorityWithout(long lost) {
            return 2 * lost >= replicas.size();
        }

        boolean stopsWithout(long lost) {
            return losesMajorityWithout(lost)
                    || replicas.size() - lost < RequiredCopies.of(minInsync.getMax(), replicas.size());
        }
    }

    OutageRule(Cluster cluster, Map<Integer, NodeSetup> setups) {
        this.cluster = cluster;
        this.setups = setups;
        this.nodes = cluster.nodes().stream().collect(Collectors.toMap(Node::id, node -> node));
    }

    /** Objects if an acknowledged record can be on one disk. */
    List<Objection> oneDisk() {
        Predicate<Partition> isAlone = partition -> partition.replicas().size() == 1;
        Predicate<Partition> canShrink = isAlone.negate().and(partition -> partition.fewestDisks() == 1);
        return present(Stream.of(
                cluster.objectToTopics(
                        topic -> has(topic, isAlone),
                        "one replica, so their records are on one disk",
                        OutageRule::addReplicas),
                when(
                        newTopicHas(partition -> partition.minInsync().getMin() == 1) || inheritingTopicHas(canShrink),
                        "With min.insync.replicas=1, records are acknowledged from one disk while the other replicas are down or lag.",
                        "Run 'barnabas config set nodes min.insync.replicas=2'"),
                cluster.objectToTopics(
                        topic -> topic.minInsyncReplicas().isPresent() && has(topic, canShrink),
                        "min.insync.replicas=1 as a setting of their own, so their records can be on one disk",
                        OutageRule::requireTwo),
                when(newTopicHas(isAlone), "New topics get one replica.", THREE_BY_DEFAULT)));
    }

    /** Objects if the loss of one node or machine stops a partition. */
    List<Objection> withoutNodeOrMachine() {
        Predicate<Partition> isSmall = partition -> partition.losesMajorityWithout(1);
        Predicate<Partition> needsAll = isSmall.negate().and(partition -> partition.stopsWithout(1));
        return present(Stream.of(
                cluster.objectToTopics(
                        topic -> has(topic, isSmall),
                        "fewer than three replicas, so one failed node can stop them",
                        OutageRule::addReplicas),
                cluster.objectToTopics(
                        topic -> has(topic, needsAll),
                        "a min.insync.replicas that needs all their replicas, so they take no writes while one node restarts",
                        OutageRule::requireTwo),
                when(
                        cluster.newTopics().stream().anyMatch(List::isEmpty),
                        "New topics cannot be created, because default.replication.factor exceeds the number of nodes.",
                        THREE_BY_DEFAULT),
                when(newTopicHas(isSmall), "New topics get fewer than three replicas.", THREE_BY_DEFAULT),
                when(
                        newTopicHas(needsAll),
                        "New topics need all their replicas, so they take no writes while one node restarts.",
                        "Run 'barnabas config set nodes min.insync.replicas=2'"),
                without(
                        "machine",
                        Node::machine,
                        "Run each node on a machine of its own, or give the nodes of a machine the same rack")));
    }

    /** Objects if the loss of one rack stops a partition that survives the loss of one node. All nodes must have a rack. */
    Optional<Objection> withoutRack() {
        return without("rack", node -> node.rack().orElseThrow(), "Run nodes in three racks");
    }

    private Optional<Objection> without(String kind, Function<Node, String> place, String spread) {
        Predicate<Partition> stops =
                partition -> !partition.stopsWithout(1) && partition.stopsWithout(mostInOne(place, partition));
        String fix = spread + ", and then run 'barnabas balance --apply'. Without any one " + kind
                + ", a majority of the replicas and min.insync.replicas must remain";
        return cluster.objectToTopics(
                        topic -> has(topic, stops), "partitions that the loss of one " + kind + " stops", _ -> fix)
                .or(() -> when(
                        newTopicHas(stops), "New topics get partitions that the loss of one " + kind + " stops.", fix));
    }

    private long mostInOne(Function<Node, String> place, Partition partition) {
        return partition.replicas().stream()
                .flatMap(id -> Stream.ofNullable(nodes.get(id)))
                .collect(Collectors.groupingBy(place, Collectors.counting()))
                .values()
                .stream()
                .reduce(1L, Math::max);
    }

    private Partition partition(List<Integer> replicas, OptionalInt own) {
        IntStream values = own.isPresent()
                ? own.stream()
                : replicas.stream()
                        .flatMap(id -> Stream.ofNullable(setups.get(id)))
                        .mapToInt(setup -> setup.defaults().minInsyncReplicas());
        return new Partition(replicas, values.summaryStatistics());
    }

    private boolean has(Topic topic, Predicate<Partition> problem) {
        return topic.replicas().stream()
                .anyMatch(replicas -> problem.test(partition(replicas, topic.minInsyncReplicas())));
    }

    private boolean inheritingTopicHas(Predicate<Partition> problem) {
        return cluster.topics().stream()
                .anyMatch(topic -> topic.minInsyncReplicas().isEmpty() && has(topic, problem));
    }

    private boolean newTopicHas(Predicate<Partition> problem) {
        return cluster.newTopics().stream()
                .flatMap(List::stream)
                .anyMatch(replicas -> problem.test(partition(replicas, OptionalInt.empty())));
    }

    private static Optional<Objection> when(boolean applies, String text, String fix) {
        return applies ? Optional.of(new Objection(text, fix)) : Optional.empty();
    }

    private static List<Objection> present(Stream<Optional<Objection>> objections) {
        return objections.flatMap(Optional::stream).toList();
    }

    private static String addReplicas(String topic) {
        return "Run 'barnabas topic alter " + topic
                + " --replication-factor 3' for each, and wait until it has finished";
    }

    private static String requireTwo(String topic) {
        return "Run 'barnabas config set topic:" + topic + " min.insync.replicas=2' for each";
    }
}
