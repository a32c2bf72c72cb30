package io.barnabas.cli.restore.aside;

import io.barnabas.cli.aside.Selection;
import io.barnabas.cli.aside.SetAsideClient;
import io.barnabas.cli.compare.ComparisonReport;
import io.barnabas.cli.restore.TopicRestore;
import io.barnabas.cli.restore.aside.rules.RestorableLog;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.admin.message.SetAsideMessages.Log;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Copies the records of set-aside logs into a new topic. */
@Command(
        name = "restore",
        description = {
            "Copy the records of a topic's set-aside logs into a new topic with unlimited retention.",
            "Every record keeps its partition number and offset. Aborted records are left out. Of several logs of"
                    + " a partition, the one with the most records is used. The set-aside files are not changed. If"
                    + " the restore is interrupted, run the same command to resume it. The exit code is 1 if records"
                    + " could not be restored, or if the new topic differs from the logs when it is read back."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas set-aside restore orders --as orders-restored",
            "  barnabas set-aside restore orders:0 orders:4 --node 3 --as orders-node3"
        })
public final class SetAsideRestoreCommand extends ClientCommand implements Runnable {

    private static final String REGISTRY = "_schemas";
    private static final int USUAL_MAX_BATCH_BYTES = (1 << 20) + 12;

    @Mixin
    private Selection selection;

    @Mixin
    private Output output;

    @Option(
            names = "--as",
            paramLabel = "NEW",
            description = "The name of the new topic (default: the original name, if no topic has it).")
    private @Nullable String newName;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description =
                    "The number of replicas of each partition (default: the cluster's default, at most one per node).")
    private @Nullable Short replicas;

    @Override
    public void run() {
        selection.requireGiven();
        if (replicas != null && replicas < 1) {
            throw new ParameterException(spec.commandLine(), "--replication-factor must be at least 1");
        }
        try (SetAsideClient client = new SetAsideClient(cluster);
                Admin admin = cluster.admin();
                Progress progress = new Progress(spec.commandLine())) {
            List<Log> logs = selection.require(client);
            String name = nameFor(logs);
            // Reading the logs may take long, so a name that cannot be used is rejected first.
            restore(name, logs, List.of()).check(cluster, admin, progress);
            List<ChosenLog> chosen = choose(logs, client, progress);
            Comparison comparison = restore(name, logs, chosen).run(cluster, admin, progress);
            report(
                    name,
                    chosen,
                    comparison,
                    output.isJson() ? spec.commandLine().getOut() : progress.out());
        }
    }

    private String nameFor(List<Log> logs) {
        Map<String, String> topics = new TreeMap<>();
        logs.forEach(log -> topics.put(log.topicId(), log.topic() + " --id " + log.topicId()));
        if (topics.size() > 1) {
            throw new CommandFailedException("the logs belong to " + topics.size()
                    + " different topics; restore one at a time: " + Words.some(List.copyOf(topics.values())));
        }
        String name = Objects.requireNonNullElse(newName, logs.getFirst().topic());
        if (name.equals(REGISTRY)) {
            throw new CommandFailedException(
                    "a set-aside log cannot become the topic of the schema registry, because it may lack"
                            + " schema ids that are in use; choose another name with --as");
        }
        return name;
    }

    private static List<ChosenLog> choose(List<Log> logs, SetAsideClient client, Progress progress) {
        Map<Integer, List<Log>> byPartition =
                logs.stream().collect(Collectors.groupingBy(Log::partition, TreeMap::new, Collectors.toList()));
        // Each further log of a partition is read again, together with the chosen one.
        long total = 3 * logs.stream().mapToLong(Log::bytes).sum()
                - 2
                        * byPartition.values().stream()
                                .mapToLong(copies -> copies.getFirst().bytes())
                                .sum();
        AtomicLong read = new AtomicLong();
        AtomicBoolean isChoosing = new AtomicBoolean(true);
        LongConsumer show = bytes -> {
            if (isChoosing.get()) {
                progress.show("Reading the set-aside logs", Work.ofBytes(read.addAndGet(bytes), total));
            }
        };
        List<ChosenLog> chosen = byPartition.values().stream()
                .map(copies -> ChosenLog.among(copies, client, show))
                .toList();
        isChoosing.set(false);
        return chosen;
    }

    private TopicRestore restore(String name, List<Log> logs, List<ChosenLog> chosen) {
        List<RestorableLog> partitions = new ArrayList<>(Collections.nCopies(
                logs.stream().mapToInt(Log::partition).max().orElseThrow() + 1, RestorableLog.empty()));
        chosen.forEach(one -> partitions.set(one.log().partition(), one.records()));
        int largestBatch =
                partitions.stream().mapToInt(RestorableLog::largestBatch).reduce(USUAL_MAX_BATCH_BYTES, Math::max);
        String selected = logs.stream().map(log -> log.node() + " " + log.id()).collect(Collectors.joining("\n"));
        return new TopicRestore(
                name,
                RestoreMark.ofSetAside(UUID.nameUUIDFromBytes(selected.getBytes(StandardCharsets.UTF_8))
                        .toString()),
                Optional.ofNullable(replicas),
                Map.of(
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_DELETE,
                        TopicConfig.RETENTION_MS_CONFIG,
                        "-1",
                        TopicConfig.RETENTION_BYTES_CONFIG,
                        "-1",
                        TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                        Integer.toString(largestBatch)),
                partitions);
    }

    private void report(String name, List<ChosenLog> chosen, Comparison comparison, PrintWriter out) {
        List<Map<String, Object>> rows = chosen.stream().map(ChosenLog::row).toList();
        List<String> missing = chosen.stream()
                .flatMap(one -> one.missing().stream().map(what -> Selection.name(one.log()) + ": " + what))
                .toList();
        if (output.isJson()) {
            output.one(
                    out,
                    new TreeMap<>(Map.of(
                            "topic",
                            name,
                            "partitions",
                            rows,
                            "missing",
                            missing,
                            "differences",
                            ComparisonReport.json(comparison))));
        } else {
            output.rows(out, rows);
            missing.forEach(what -> out.println("not restored: " + what));
            ComparisonReport.print(comparison, out);
        }
        ComparisonReport.requireEqual(comparison, "delete topic '" + name + "', and run this command again");
        output.messages()
                .println("Restored "
                        + Counts.of(
                                chosen.stream()
                                        .mapToLong(one -> one.records().records())
                                        .sum(),
                                "record") + " into topic " + name
                        + ", and read them back. The set-aside files are unchanged.");
        output.messages().flush();
        if (!missing.isEmpty()) {
            throw new CommandFailedException(
                    "the parts listed above were not restored; topic '" + name + "' has all other records");
        }
    }
}
