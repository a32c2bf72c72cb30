package io.barnabas.cli.aside;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.net.admin.message.SetAsideMessages.Listing;
import io.barnabas.net.admin.message.SetAsideMessages.Log;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments that select set-aside logs. */
public final class Selection {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Parameters(
            paramLabel = "TOPIC[:P]",
            arity = "0..*",
            converter = PartitionRef.Converter.class,
            description = "Select the logs of these topics or partitions, which need not exist any more.")
    private List<PartitionRef> partitions = List.of();

    @Option(names = "--node", paramLabel = "N", description = "Ask only this node. May be repeated.")
    private List<Integer> nodes = List.of();

    @Option(
            names = "--id",
            paramLabel = "LOG_ID",
            description = "Select only the logs with this ID or TOPIC ID in the list. May be repeated.")
    private List<String> ids = List.of();

    /** @param unknown for each node whose logs are not known, the reason */
    record Found(List<Log> logs, List<String> unknown) {

        void requireComplete() {
            if (!unknown.isEmpty()) {
                throw new CommandFailedException("the set-aside logs of " + Counts.of(unknown.size(), "node")
                        + " are unknown (" + String.join("; ", unknown)
                        + "); check 'barnabas status', or select the other nodes with --node");
            }
        }
    }

    public static String name(Log log) {
        return log.topic() + ":" + log.partition();
    }

    /** Refuses a command line that selects everything by omission. */
    public void requireGiven() {
        if (partitions.isEmpty() && nodes.isEmpty() && ids.isEmpty()) {
            throw new ParameterException(command.commandLine(), "specify a topic, a partition, --node or --id");
        }
    }

    Found find(SetAsideClient client) {
        List<Log> logs = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (int node : nodes.isEmpty() ? client.nodes() : new TreeSet<>(nodes)) {
            try {
                Listing listing = client.list(node);
                listing.logs().stream()
                        .filter(log ->
                                partitions.isEmpty() || partitions.stream().anyMatch(ref -> isOf(log, ref)))
                        .filter(log -> ids.isEmpty() || ids.stream().anyMatch(id -> hasId(log, id)))
                        .forEach(logs::add);
                for (String directory : listing.offlineDirectories()) {
                    command.commandLine()
                            .getErr()
                            .println("warning: " + directory + " on node " + node
                                    + " is offline, and may have further set-aside logs");
                }
            } catch (CommandFailedException e) {
                unknown.add(Failures.line(e));
            }
        }
        logs.sort(Comparator.comparing(Log::topic)
                .thenComparingInt(Log::partition)
                .thenComparingInt(Log::node)
                .thenComparing(Log::id));
        return new Found(logs, unknown);
    }

    /** Returns the selected logs. Fails unless all selected nodes answer, and every name and id matches a log. */
    public List<Log> require(SetAsideClient client) {
        Found found = find(client);
        found.requireComplete();
        List<Log> logs = found.logs();
        List<String> unmatched = Stream.concat(
                        partitions.stream()
                                .filter(ref -> logs.stream().noneMatch(log -> isOf(log, ref)))
                                .map(PartitionRef::toString),
                        ids.stream().filter(id -> logs.stream().noneMatch(log -> hasId(log, id))))
                .toList();
        if (logs.isEmpty() || !unmatched.isEmpty()) {
            throw new CommandFailedException(
                    "no set-aside log matches " + (unmatched.isEmpty() ? "--node" : Words.some(unmatched))
                            + "; 'barnabas set-aside list' shows all of them");
        }
        return logs;
    }

    private static boolean isOf(Log log, PartitionRef ref) {
        return ref.topic().equals(log.topic()) && ref.partition().orElse(log.partition()) == log.partition();
    }

    private static boolean hasId(Log log, String id) {
        return id.equals(log.id()) || id.equals(log.topicId());
    }
}
