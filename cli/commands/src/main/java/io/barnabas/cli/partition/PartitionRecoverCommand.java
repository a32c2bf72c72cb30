package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.net.admin.health.rules.Cause;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.common.config.DynamicKeys;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Recovers partitions that have lost their majority, each from one replica. */
@Command(
        name = "recover",
        description = {
            "Recover partitions that have permanently lost a majority of their replicas.",
            "Each partition continues from the single replica that preserves the most records. A damaged"
                    + " replica keeps the records that can still be read. Acknowledged records that are missing from"
                    + " the chosen replica are LOST, and the other replicas are set aside. The command shows the plan"
                    + " first and asks for confirmation.",
            "The exit code is 0 only when all selected partitions can commit afterwards."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas partition recover orders:0",
            "  barnabas partition recover orders --dry-run",
            "  barnabas partition recover --all",
            "  barnabas partition recover --all --lost 4,5"
        })
final class PartitionRecoverCommand extends ClientCommand implements Runnable {

    /** Each recovery is a request of its own, which mostly waits for other nodes. */
    private static final int ELECTIONS_AT_ONCE = 8;

    private static final String NODE = "node";
    private static final String REPLICAS = "replicas";
    private static final String NEXT_COMMAND = "nextCommand";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @ArgGroup(multiplicity = "1")
    private Selection selection;

    /** The options that select partitions. */
    private static final class Selection {

        @Parameters(
                paramLabel = "TOPIC[:P]",
                converter = PartitionRef.Converter.class,
                description = "A partition, or a topic to recover all its offline partitions.")
        private @Nullable PartitionRef named;

        @Option(
                names = "--all",
                description = "Recover all offline partitions, except those that are waiting for a node that is"
                        + " down or for disk space.")
        private boolean all;
    }

    @Option(
            names = "--lost",
            paramLabel = "N",
            split = ",",
            description = "With --all: nodes that are down and will not return. Their replicas are discarded.")
    private List<Integer> lost = List.of();

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "The node whose replica is kept (default: the replica that preserves the most records).")
    private @Nullable Integer node;

    /** The outcomes, with one sentence for each selected partition that stays offline. */
    private final PartitionResults results = new PartitionResults(false, NODE, REPLICAS, NEXT_COMMAND);

    @Override
    public void run() {
        if (!lost.isEmpty() && !selection.all) {
            throw new ParameterException(spec.commandLine(), "--lost needs --all");
        }
        PrintWriter out = output.messages();

        try (Admin admin = cluster.admin()) {
            Availability availability = new Availability(cluster, admin);
            List<PartitionHealth> offline = availability.offline(selected(admin));
            if (offline.isEmpty()) {
                reportAllOnline(out);
            } else {
                new Permissions(cluster, admin).requireAlterCluster();
                Recovery recovery = new Recovery(cluster, admin);
                List<OfflinePartition> plan = plan(recovery, offline, out);
                if (!plan.isEmpty() && confirm(admin, plan, out)) {
                    recover(recovery, availability, plan, advice(recovery, plan), out);
                }
            }
            results.print(spec.commandLine(), output);
            if (results.failures().size() == 1) {
                throw new CommandFailedException(results.failures().getFirst());
            }
            results.requireNoFailures(
                    spec.commandLine(),
                    count -> count + " of " + Counts.of(offline.size(), "offline partition") + " were not recovered");
        }
    }

    private Predicate<TopicPartition> selected(Admin admin) {
        PartitionRef named = selection.named;
        return named == null ? partition -> true : Set.copyOf(named.partitions(cluster, admin))::contains;
    }

    private void reportAllOnline(PrintWriter out) {
        PartitionRef named = selection.named;
        if (named != null && named.partition().isPresent()) {
            throw new CommandFailedException(named + " has a leader and can commit, so it does not need recovery");
        }
        out.println("There is nothing to recover: every partition" + (named == null ? "" : " of " + named.topic())
                + " has a leader and can commit");
    }

    /** Returns the partitions to recover, and notes why the others are left as they are. */
    private List<OfflinePartition> plan(Recovery recovery, List<PartitionHealth> offline, PrintWriter out) {
        List<PartitionHealth> due = new ArrayList<>();
        offline.forEach(partition -> reasonToLeave(partition)
                .ifPresentOrElse(reason -> results.fail(Availability.id(partition), reason), () -> due.add(partition)));
        if (due.stream().flatMap(partition -> partition.replicas().stream()).anyMatch(one -> one.failure() != null)) {
            out.println("The nodes are reading their failed replicas; this can take a long time for large replicas");
            out.flush();
        }
        List<OfflinePartition> plan = new ArrayList<>();
        for (OfflinePartition partition : recovery.survey(due)) {
            results.put(partition.id(), REPLICAS, partition.remains());
            partition
                    .objection(Optional.ofNullable(node), recovery.liveNodes())
                    .ifPresentOrElse(reason -> results.fail(partition.id(), reason), () -> plan.add(partition));
        }
        return plan;
    }

    /** Records that a start of a node or room on a disk would save are given up only when the options say so. */
    private Optional<String> reasonToLeave(PartitionHealth partition) {
        List<Integer> down = Availability.down(partition);
        if (!partition.cause().lacksMajority() || partition.cause() == Cause.DISK_FULL && node == null) {
            return Optional.of(Availability.explain(partition));
        }
        if (selection.all && !lost.containsAll(down)) {
            Set<Integer> all = new TreeSet<>(lost);
            all.addAll(down);
            return Optional.of(partition.name() + " is waiting for " + Availability.nodes(down)
                    + ", which may have records that no other node has. Start the nodes that are down. Only"
                    + " if that is impossible, run 'barnabas partition recover --all --lost "
                    + all.stream().map(String::valueOf).collect(Collectors.joining(",")) + "'");
        }
        return Optional.empty();
    }

    private int survivor(OfflinePartition partition) {
        return node == null ? partition.survivors().best().orElseThrow() : node;
    }

    /** Shows what will be lost, and asks; returns false in a dry run. */
    private boolean confirm(Admin admin, List<OfflinePartition> plan, PrintWriter out) {
        Set<String> tiered = plan.stream()
                .map(partition -> partition.id().topic())
                .distinct()
                .filter(topic -> isTiered(admin, topic))
                .collect(Collectors.toSet());

        plan.forEach(partition -> partition.warn(
                out, survivor(partition), tiered.contains(partition.id().topic())));

        if (plan.stream().anyMatch(OfflinePartition::hasFailures)) {
            out.println("If a replica failed for a reason that you can fix, such as an unmounted disk, fix it"
                    + " and restart the node instead. That loses no records.");
        }
        out.println("If the end of a log is lost, its offsets are reused for new records. Groups"
                + " that had already read further are moved back to the new end.");
        out.flush();
        plan.forEach(partition -> results.put(partition.id(), NODE, survivor(partition)));
        if (confirmation.isDryRun()) {
            results.set(plan.stream().map(OfflinePartition::id).toList(), "planned");
            out.println("This was a dry run: nothing was changed");
            return false;
        }
        confirmation.requireWord(selection.named == null ? "all" : selection.named.toString());
        return true;
    }

    private boolean isTiered(Admin admin, String topic) {
        try {
            if (topic.equals(OfflinePartition.SCHEMAS)) {
                return cluster.nodeSetting(admin, DynamicKeys.STORAGE_URL.name())
                        .filter(url -> !url.isEmpty())
                        .isPresent();
            }
            ConfigEntry entry = cluster.config(admin, new ConfigResource(ConfigResource.Type.TOPIC, topic))
                    .get(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG);
            return entry != null && Boolean.parseBoolean(entry.value());
        } catch (CommandFailedException e) {
            // A user who may not read the settings may still recover.
            return false;
        }
    }

    private ReplicationAdvice advice(Recovery recovery, List<OfflinePartition> plan) {
        Set<String> topics =
                plan.stream().map(partition -> partition.id().topic()).collect(Collectors.toSet());

        try {
            return new ReplicationAdvice(recovery.replicationFactors(topics), recovery.liveNodes());
        } catch (CommandFailedException e) {
            // A user who may not describe the topics may still recover.
            return new ReplicationAdvice(Map.of(), recovery.liveNodes());
        }
    }

    private void recover(
            Recovery recovery,
            Availability availability,
            List<OfflinePartition> plan,
            ReplicationAdvice advice,
            PrintWriter out) {
        List<OfflinePartition> elected = new ArrayList<>();
        plan.stream()
                .gather(Gatherers.mapConcurrent(
                        ELECTIONS_AT_ONCE,
                        partition -> Map.entry(partition, recovery.elect(partition, survivor(partition)))))
                .forEachOrdered(answer -> answer.getValue()
                        .ifPresentOrElse(
                                refusal -> results.fail(
                                        answer.getKey().id(),
                                        answer.getKey().name() + " was not recovered: " + refusal),
                                () -> elected.add(answer.getKey())));
        // The metadata have forgotten the former replicas by now, so this is printed whatever happens next.
        Set<String> commands = new LinkedHashSet<>();
        for (OfflinePartition partition : elected) {
            advice.command(partition, survivor(partition)).ifPresent(command -> {
                commands.add(command);
                results.put(partition.id(), NEXT_COMMAND, command);
            });
        }
        try {
            verify(availability, elected, out);
        } finally {
            if (!commands.isEmpty()) {
                out.println("To restore the replicas of the recovered partitions, run:");
                commands.forEach(command -> out.println("  " + command));
            }
            out.flush();
        }
    }

    private void verify(Availability availability, List<OfflinePartition> elected, PrintWriter out) {
        Set<TopicPartition> ids = elected.stream().map(OfflinePartition::id).collect(Collectors.toSet());
        Map<TopicPartition, PartitionHealth> offline = new HashMap<>();
        availability
                .awaitOnline(ids::contains, START_TIMEOUT)
                .forEach(partition -> offline.put(Availability.id(partition), partition));
        for (OfflinePartition partition : elected) {
            PartitionHealth still = offline.get(partition.id());
            if (still == null) {
                results.set(List.of(partition.id()), "recovered");
                out.println(partition.name() + " is led by node " + survivor(partition)
                        + ", which now has its only replica, and can commit");
            } else {
                results.fail(
                        partition.id(),
                        "node " + survivor(partition) + " now has the only replica of " + partition.name()
                                + ", but after " + START_TIMEOUT.toSeconds() + " s the partition still cannot commit: "
                                + still.cause().description()
                                + ". A large log that is damaged or tiered takes longer; do not recover it a second"
                                + " time. 'barnabas partition describe " + partition.name()
                                + "' shows what it is waiting for");
            }
        }
    }
}
