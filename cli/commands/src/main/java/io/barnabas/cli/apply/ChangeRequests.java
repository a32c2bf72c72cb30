package io.barnabas.cli.apply;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.access.Limits;
import io.barnabas.cli.access.Payer;
import io.barnabas.cli.apply.rules.Action;
import io.barnabas.cli.apply.rules.Change;
import io.barnabas.cli.apply.rules.Configuration.Layout;
import io.barnabas.cli.apply.rules.Resource;
import io.barnabas.cli.apply.rules.Stage;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;

/**
 * Sends the changes of topics, settings and quotas, or has the cluster only validate them. The changes of one resource go into one
 * request, which is accepted or refused as a whole.
 */
record ChangeRequests(ClusterClient cluster, Admin admin, boolean validateOnly) {

    /** The time for one request, which may create a thousand partitions. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Kafka refuses a request that creates more than 10,000 partitions. */
    private static final int PAGE_PARTITIONS = 1_000;

    /** Whether a change is sent by this class. */
    static boolean takes(Change change) {
        return change.action() instanceof Action.Setting
                || change.action() instanceof Action.CreateTopic
                || change.action() instanceof Action.AddPartitions;
    }

    static Map<Resource, List<Change>> byResource(List<Change> changes) {
        return changes.stream().collect(Collectors.groupingBy(Change::resource, TreeMap::new, Collectors.toList()));
    }

    /** Sends changes of one stage, and returns the reason for each resource that is refused. */
    Map<Resource, String> send(Stage stage, Map<Resource, List<Change>> changes) {
        Map<Resource, String> refusals = new TreeMap<>();
        for (Map<Resource, List<Change>> page : pages(changes)) {
            Function<Resource, KafkaFuture<?>> answers = switch (stage) {
                case NEW_TOPICS -> createTopics(page);
                case PARTITIONS -> addPartitions(page);
                case QUOTAS -> alterQuotas(page);
                default -> alterSettings(page);
            };
            page.keySet()
                    .forEach(resource ->
                            refusal(answers.apply(resource)).ifPresent(reason -> refusals.put(resource, reason)));
        }
        return refusals;
    }

    /**
     * Waits for an answer, and returns the reason of a refusal. A topic that another run has created or deleted meanwhile is none:
     * the last comparison shows whether it is as the file says.
     *
     * @throws CommandFailedException when the cluster does not answer
     */
    Optional<String> refusal(KafkaFuture<?> answer) {
        try {
            cluster.get(answer, TIMEOUT);
            return Optional.empty();
        } catch (CommandFailedException e) {
            if (!validateOnly
                    && (e.isCausedBy(TopicExistsException.class)
                            || e.isCausedBy(UnknownTopicOrPartitionException.class))) {
                return Optional.empty();
            }
            if (e.isTransient() || !e.isCausedBy(ApiException.class)) {
                throw e;
            }
            return Optional.of(Causes.message(e));
        }
    }

    private static List<Map<Resource, List<Change>>> pages(Map<Resource, List<Change>> changes) {
        List<Map<Resource, List<Change>>> pages = new ArrayList<>();
        long size = 0;
        for (Map.Entry<Resource, List<Change>> entry : changes.entrySet()) {
            long weight = Math.max(
                    4,
                    entry.getValue().stream()
                            .mapToInt(ChangeRequests::partitions)
                            .sum());
            if (pages.isEmpty() || size + weight > PAGE_PARTITIONS) {
                pages.add(new TreeMap<>());
                size = 0;
            }
            pages.getLast().put(entry.getKey(), entry.getValue());
            size += weight;
        }
        return pages;
    }

    private static int partitions(Change change) {
        return switch (change.action()) {
            case Action.CreateTopic(Layout layout) -> layout.partitions().orElse(1);
            case Action.AddPartitions(int total) -> total;
            default -> 0;
        };
    }

    static <T extends Action> Stream<T> actions(List<Change> changes, Class<T> type) {
        return changes.stream().map(Change::action).filter(type::isInstance).map(type::cast);
    }

    private Function<Resource, KafkaFuture<?>> createTopics(Map<Resource, List<Change>> page) {
        List<NewTopic> topics = new ArrayList<>();
        page.forEach((topic, changes) -> {
            Layout layout = actions(changes, Action.CreateTopic.class)
                    .findFirst()
                    .orElseThrow()
                    .layout();
            topics.add(new NewTopic(
                            topic.name(),
                            layout.partitions().stream().boxed().findFirst(),
                            layout.replicationFactor().stream()
                                    .mapToObj(factor -> (short) factor)
                                    .findFirst())
                    .configs(actions(changes, Action.Setting.class)
                            .collect(Collectors.toMap(
                                    Action.Setting::key,
                                    setting -> setting.value().orElseThrow()))));
        });
        var answers = admin.createTopics(topics, new CreateTopicsOptions().validateOnly(validateOnly))
                .values();
        return topic -> requireNonNull(answers.get(topic.name()));
    }

    private Function<Resource, KafkaFuture<?>> addPartitions(Map<Resource, List<Change>> page) {
        Map<String, NewPartitions> totals = new HashMap<>();
        page.forEach(
                (topic, changes) -> totals.put(topic.name(), NewPartitions.increaseTo(partitions(changes.getFirst()))));
        var answers = admin.createPartitions(totals, new CreatePartitionsOptions().validateOnly(validateOnly))
                .values();
        return topic -> requireNonNull(answers.get(topic.name()));
    }

    private Function<Resource, KafkaFuture<?>> alterSettings(Map<Resource, List<Change>> page) {
        Map<ConfigResource, Collection<AlterConfigOp>> operations = new HashMap<>();
        page.forEach((resource, changes) -> operations.put(
                Clients.inKafka(resource),
                actions(changes, Action.Setting.class)
                        .map(setting -> new AlterConfigOp(
                                new ConfigEntry(setting.key(), setting.value().orElse(null)),
                                setting.value().isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE))
                        .toList()));
        var answers = admin.incrementalAlterConfigs(operations, new AlterConfigsOptions().validateOnly(validateOnly))
                .values();
        return resource -> requireNonNull(answers.get(Clients.inKafka(resource)));
    }

    private Function<Resource, KafkaFuture<?>> alterQuotas(Map<Resource, List<Change>> page) {
        List<ClientQuotaAlteration> alterations = new ArrayList<>();
        page.forEach((resource, changes) -> alterations.add(new ClientQuotaAlteration(
                Payer.parse(resource.name()).entity(),
                actions(changes, Action.Setting.class)
                        .map(limit -> Limits.change(
                                limit.key(), limit.value().map(Double::valueOf).orElse(null)))
                        .toList())));
        var answers = admin.alterClientQuotas(alterations, new AlterClientQuotasOptions().validateOnly(validateOnly))
                .values();
        return resource ->
                requireNonNull(answers.get(Payer.parse(resource.name()).entity()));
    }
}
