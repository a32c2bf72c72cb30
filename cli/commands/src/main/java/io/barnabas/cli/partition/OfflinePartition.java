package io.barnabas.cli.partition;

import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.admin.health.rules.ReplicaHealth;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.common.rules.SurvivorRule;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition that has lost the majority of its replicas.
 *
 * @param survivors what the replicas that answer still hold
 * @param wanted the nodes that should have a replica: those of today, or the target of a move that is under way
 */
record OfflinePartition(PartitionHealth health, SurvivorRule survivors, List<Integer> wanted) {

    static final String SCHEMAS = "_schemas";

    String name() {
        return health.name();
    }

    TopicPartition id() {
        return Availability.id(health);
    }

    List<Integer> nodes() {
        return health.replicas().stream().map(ReplicaHealth::node).toList();
    }

    /**
     * Returns why the partition cannot continue with a node's replica, or with any. The nodes check that too, but only
     * after the operator has agreed to lose records.
     */
    Optional<String> objection(Optional<Integer> chosen, Collection<Integer> live) {
        if (chosen.isPresent() && !nodes().contains(chosen.get())) {
            return Optional.of("node " + chosen.get() + " has no replica of " + name() + "; its replicas are on "
                    + Availability.nodes(nodes()));
        }
        if (chosen.isPresent() && !live.contains(chosen.get())) {
            return Optional.of(
                    "node " + chosen.get() + " is not live, so " + name() + " cannot be recovered from its replica");
        }
        if (survivors.best().isEmpty()) {
            int other = live.stream().sorted().findFirst().orElseThrow();
            return Optional.of("no replica of " + name() + " responds. Start " + Availability.nodes(nodes())
                    + ". Only if all records of the partition are permanently lost, assign an empty replica"
                    + " with 'barnabas partition move " + name() + " --to " + other
                    + " --no-wait', and then run 'barnabas partition recover " + name() + "'");
        }
        List<Integer> undecided = survivors.undecided();
        if (chosen.isEmpty() && !undecided.isEmpty()) {
            return Optional.of("the failed replicas of " + name() + " on " + Availability.nodes(undecided)
                    + " were not read, so it is unknown which has the most records, and recovery would"
                    + " delete the others. Compare their files ('barnabas status' shows the paths), and"
                    + " choose a replica with --node");
        }
        return chosen.flatMap(survivors::objection).map(reason -> name() + ": " + reason);
    }

    /** Prints what each replica holds, and what is lost when the partition continues with one of them. */
    void warn(PrintWriter out, int node, boolean isTiered) {
        List<Integer> unknown = new ArrayList<>();
        for (ReplicaHealth replica : health.replicas()) {
            Optional<ReplicaRemains> remains =
                    Optional.ofNullable(survivors.replicas().get(replica.node()));
            if (replica.node() != node
                    && remains.filter(ReplicaRemains::isKnown).isEmpty()) {
                unknown.add(replica.node());
            }
            out.println(name() + " on node " + replica.node() + ": "
                    + remains.map(OfflinePartition::describe)
                            .orElse(replica.state() == ReplicaHealth.State.DOWN ? "not live" : "does not respond"));
        }
        ReplicaRemains chosen = Objects.requireNonNull(survivors.replicas().get(node));
        String loss;
        if (isTiered) {
            loss = "and restores the records that were uploaded to the remote storage. Records that are"
                    + " in neither place will be permanently LOST";
        } else if (chosen.isKnown() && chosen.keptOffsets() == 0) {
            loss = "which holds no records: all records of the partition will be permanently LOST";
        } else if (chosen.works()) {
            loss = "and acknowledged records that are missing from that replica will be permanently LOST";
        } else {
            loss = "and records that cannot be read from that replica will be permanently LOST";
        }
        out.println(name() + " continues with the replica on node " + node + ", " + loss
                + (unknown.isEmpty() ? "." : "; it is unknown which records " + Availability.nodes(unknown) + " had."));
        if (health.topic().equals(SCHEMAS)) {
            out.println("This partition stores the schema registry. Records that use a lost schema cannot be decoded"
                    + " until you import that schema with its id.");
        }
    }

    /** Returns what each replica holds, as fields of JSON; null for what is not known. */
    List<Map<String, Object>> remains() {
        List<Map<String, Object>> all = new ArrayList<>();
        for (int node : nodes()) {
            Optional<ReplicaRemains> remains =
                    Optional.ofNullable(survivors.replicas().get(node));
            Optional<ReplicaRemains> known = remains.filter(ReplicaRemains::isKnown);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("node", node);
            fields.put("endOffset", known.map(replica -> replica.end().offset()).orElse(null));
            fields.put("lostOffsets", known.map(ReplicaRemains::lostOffsets).orElse(null));
            fields.put("failure", remains.flatMap(ReplicaRemains::failure).orElse(null));
            all.add(fields);
        }
        return all;
    }

    boolean hasFailures() {
        return survivors.replicas().values().stream().anyMatch(replica -> !replica.works());
    }

    /**
     * Returns the command that gives the recovered partition its replicas back; other live nodes replace those that are
     * down. Empty when it had one replica, or there is no other node.
     */
    Optional<String> replicationCommand(int survivor, Collection<Integer> live) {
        List<Integer> target = new ArrayList<>(wanted);
        target.retainAll(live);
        if (!target.contains(survivor) && target.size() < wanted.size()) {
            target.add(survivor);
        }
        List<Integer> spare = new ArrayList<>(live.stream().sorted().toList());
        spare.removeAll(target);
        while (target.size() < wanted.size() && !spare.isEmpty()) {
            // Partitions take turns, so that one node does not get all new replicas.
            target.add(spare.remove(/* index */ health.partition() % spare.size()));
        }
        return target.equals(List.of(survivor))
                ? Optional.empty()
                : Optional.of("barnabas partition move " + name() + " --to "
                        + target.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    private static String describe(ReplicaRemains replica) {
        String holds = replica.end().offset() == 0
                ? "has no records"
                : "ends at offset " + replica.end().offset() + " in epoch "
                        + replica.end().epoch()
                        + (replica.lostOffsets() > 0 ? ", " + replica.lostOffsets() + " earlier offsets are lost" : "");
        return replica.failure()
                .map(reason -> "failed: " + reason + " (" + (replica.isKnown() ? holds : "its log was not read") + ")")
                .orElse(holds);
    }
}
