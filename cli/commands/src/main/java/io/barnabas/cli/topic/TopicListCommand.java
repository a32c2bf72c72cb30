package io.barnabas.cli.topic;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Verdicts;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.admin.health.rules.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Lists all topics. */
@Command(
        name = "list",
        description = "List all topics.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas topic list --output json", "  barnabas topic list --under-replicated"})
final class TopicListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Option(
            names = {"--under-replicated", "--under-replicated-partitions"},
            description = "List only topics with under-replicated or offline partitions, and show those partitions.")
    private boolean underReplicated;

    @Option(
            names = "--deleted",
            description = "List the deleted topics that are still kept, and why one cannot be undeleted now.")
    private boolean deleted;

    @Override
    public void run() {
        if (deleted && underReplicated) {
            throw new ParameterException(spec.commandLine(), "--deleted and --under-replicated exclude each other");
        }
        try (Admin admin = cluster.admin()) {
            if (deleted) {
                output.rows(
                        spec.commandLine().getOut(),
                        DeletedTopics.of(new AdminApiClient(cluster, admin)).rows(output.isJson()));
                return;
            }
            Map<String, TopicDescription> topics = cluster.allTopics(admin);
            Set<String> affected = underReplicated ? affected(Verdicts.ask(cluster, admin)) : Set.of();
            List<Map<String, Object>> rows = new ArrayList<>();
            topics.forEach((name, topic) -> {
                Map<String, Object> row = new LinkedHashMap<>();
                row.put("name", name);
                row.put("partitions", topic.partitions().size());
                row.put(
                        "replicationFactor",
                        topic.partitions().getFirst().replicas().size());
                row.put("id", topic.topicId().toString());
                if (underReplicated) {
                    row.put("underReplicated", lacking(topic, affected));
                }
                if (!underReplicated || !lacking(topic, affected).isEmpty()) {
                    rows.add(row);
                }
            });
            output.rows(spec.commandLine().getOut(), rows);
            if (underReplicated) {
                cluster.doubt(admin).ifPresent(spec.commandLine().getErr()::println);
            }
        }
    }

    /** The ISR in the metadata stays complete when a partition has no leader that could change it, so the verdict decides. */
    private static Set<String> affected(Verdict verdict) {
        return Stream.concat(
                        verdict.unavailable().stream().map(PartitionHealth::name),
                        verdict.findings().stream()
                                .filter(finding -> finding.kind() == Finding.Kind.UNDER_REPLICATED)
                                .flatMap(finding -> finding.partitions().stream()))
                .collect(Collectors.toSet());
    }

    private static List<Integer> lacking(TopicDescription topic, Set<String> affected) {
        return topic.partitions().stream()
                .map(TopicPartitionInfo::partition)
                .filter(partition -> affected.contains(topic.name() + ":" + partition))
                .toList();
    }
}
