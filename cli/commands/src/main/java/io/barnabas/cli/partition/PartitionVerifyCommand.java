package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Has the nodes compare the replicas of partitions, and shows the differences. */
@Command(
        name = "verify",
        description = {
            "Check that all replicas of a partition give consumers the same result.",
            "The nodes read every replica in full, without a throttle, and compare the records, the last value of each key and the"
                    + " last stable offset. Records that are only in tiered storage are not compared. The command exits with 1 if replicas differ"
                    + " or cannot be compared. 'barnabas status' reports a difference until a comparison finds all replicas equal."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas partition verify orders",
            "  barnabas partition verify orders:0 --output json"
        })
final class PartitionVerifyCommand extends ClientCommand implements Runnable {
    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "TOPIC[:P]",
            converter = PartitionRef.Converter.class,
            description = "A topic, or a single partition as TOPIC:PARTITION.")
    private PartitionRef wanted;

    @Override
    public void run() {
        List<Map<String, Object>> documents = new ArrayList<>();
        List<TopicPartition> different = new ArrayList<>();
        List<TopicPartition> incomplete = new ArrayList<>();
        try (Admin admin = cluster.admin();
                Progress progress = new Progress(spec.commandLine())) {
            for (TopicPartition partition : wanted.partitions(cluster, admin)) {
                Verification result = new VerifyClient(cluster, admin, progress).verify(partition);
                if (output.isJson()) {
                    documents.add(document(partition, result));
                } else {
                    print(partition, result, progress.out());
                }
                if (result.outcome() == Verification.Outcome.DIFFERENT) {
                    different.add(partition);
                } else if (result.outcome() == Verification.Outcome.INCOMPLETE) {
                    incomplete.add(partition);
                }
            }
        }
        if (output.isJson()) {
            output.rows(spec.commandLine().getOut(), documents);
        }
        if (!different.isEmpty()) {
            throw new CommandFailedException("the replicas of " + PartitionRef.names(different)
                    + " differ. Neither the leader nor the majority has to be right. Choose the node with the right records, and run"
                    + " 'barnabas partition repair " + PartitionRef.name(different.getFirst())
                    + " --source NODE'; see docs/operate/recover/replicas-differ.md");
        } else if (!incomplete.isEmpty()) {
            throw new CommandFailedException("the replicas of " + PartitionRef.names(incomplete)
                    + " are not known to be equal; see docs/operate/recover/replicas-differ.md");
        }
    }

    private static Map<String, Object> document(TopicPartition partition, Verification result) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("partition", PartitionRef.name(partition));
        fields.put("outcome", ReportJson.label(result.outcome()));
        fields.putAll(ReportJson.fields(result));
        return fields;
    }

    private void print(TopicPartition partition, Verification result, PrintWriter out) {
        String verdict = switch (result.outcome()) {
            case EQUAL ->
                " has " + result.replicas().size() + " equal replicas ("
                        + (result.fromOffset() < result.toOffset()
                                ? "offsets " + result.fromOffset() + " to " + (result.toOffset() - 1)
                                : "no local records below the last stable offset")
                        + ")";
            case UNREPLICATED -> " has only one replica, so there is nothing to compare";
            case INCOMPLETE -> " was not verified: " + result.summary();
            case DIFFERENT -> " has replicas that differ: " + result.summary();
        };
        out.println(PartitionRef.name(partition) + Controls.line(verdict));
        if (result.outcome() == Verification.Outcome.DIFFERENT) {
            out.println();
            output.rows(
                    out,
                    result.replicas().stream()
                            .sorted(Comparator.comparingInt(Verification.Replica::node))
                            .map(PartitionVerifyCommand::row)
                            .toList());
            out.println();
        }
        if (!result.examples().isEmpty()) {
            output.rows(out, result.examples().stream().map(ReportJson::fields).toList());
            out.println();
        }
        out.flush();
    }

    private static Map<String, Object> row(Verification.Replica replica) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("node", replica.node());
        row.put("lastStableOffset", replica.lastStableOffset() < 0 ? null : replica.lastStableOffset());
        row.put("highWatermark", replica.highWatermark() < 0 ? null : replica.highWatermark());
        row.put(
                "differsFrom",
                replica.problem() != null
                        ? "not compared"
                        : replica.differsFrom().isEmpty() ? null : Availability.nodes(replica.differsFrom()));
        return row;
    }
}
