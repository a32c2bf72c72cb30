package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.SourceState;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.common.compare.ClusterAccess;
import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.ConfiguredCluster;
import io.barnabas.net.common.config.DrainMark;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import io.barnabas.net.feature.copy.link.source.SourceQuestions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Closes the topics of a link's source to producers with a {@link DrainMark}, and opens them again. */
final class SourceTopics implements AutoCloseable {

    private static final short CONFIGS_VERSION = 4;

    private final Link link;
    private final String mark;
    private final ClusterAccess cluster;
    private final Admin admin;

    /** The topics that have the mark, or may get it by a request without an answer. */
    private final Set<String> closed = new HashSet<>();

    /**
     * The result of closing.
     *
     * @param open the topics that cannot be closed, by the reason
     */
    record Closing(Set<String> closed, SortedMap<String, List<String>> open) {}

    SourceTopics(Link link, String standbyClusterId) {
        this.link = link;
        this.mark = new DrainMark(standbyClusterId, link.id().toString()).toString();
        this.cluster = new ConfiguredCluster(SourceClients.settings(link), SourceClients.TIMEOUT.multipliedBy(2));
        try {
            this.admin = SourceClients.admin(link);
        } catch (KafkaException e) {
            throw cluster.failure("cannot connect to " + cluster.bootstrap() + ": " + cluster.describe(e), e);
        }
    }

    ClusterReader reader() {
        return new ClusterReader(cluster, admin);
    }

    /** Fails unless the link's source, and no other cluster, answers at its addresses. */
    void requireSource() {
        String found;
        try {
            found = cluster.get(admin.describeCluster().clusterId());
        } catch (ClusterException e) {
            throw e.isTransient()
                    ? AdminException.refused("the source at " + cluster.bootstrap()
                            + " does not respond, and a drain needs it; if the source is lost, fail over without"
                            + " --drain")
                    : e;
        }
        if (!found.equals(link.source().clusterId())) {
            throw AdminException.refused(
                    cluster.bootstrap() + " belongs to cluster " + found + ", which is not the source");
        }
    }

    /** Closes those of the topics that can be closed. It may be repeated. */
    Closing close(Collection<String> topics, boolean isDryRun) {
        Closing closing = new Closing(new HashSet<>(), new TreeMap<>());
        List<String> writable = new ArrayList<>();
        Map<String, Optional<String>> values = follows(topics);
        for (String topic : topics) {
            String value = values.getOrDefault(topic, Optional.empty()).orElse(null);
            if (value == null) {
                leaveOpen(closing, topic, "the source is not a Barnabas cluster, or does not return their settings");
            } else if (Follows.parse(value) instanceof RestoreMark restore) {
                throw AdminException.refused("the restore of topic '" + topic
                        + "' at the source is unfinished, so the topic may lack records. " + restore.advice()
                        + ", or delete the topic in both clusters");
            } else if (value.isEmpty()) {
                writable.add(topic);
            } else if (value.equals(mark)) {
                closing.closed().add(topic);
            } else {
                leaveOpen(closing, topic, "they are copies of another cluster's topics");
            }
        }
        if (!isDryRun) {
            closed.addAll(closing.closed());
            closed.addAll(writable);
        }
        alter(writable, AlterConfigOp.OpType.SET, isDryRun).forEach((topic, done) -> {
            try {
                cluster.get(done);
                closing.closed().add(topic.name());
            } catch (ClusterException e) {
                if (!e.isCausedBy(AuthorizationException.class)) {
                    throw e;
                }
                closed.remove(topic.name());
                leaveOpen(closing, topic.name(), "the link's user may not alter their settings");
            }
        });
        return closing;
    }

    private static void leaveOpen(Closing closing, String topic, String reason) {
        closing.open().computeIfAbsent(reason, _ -> new ArrayList<>()).add(topic);
    }

    /** Returns the topics that {@link #close(Collection, boolean)} may have left closed. */
    Set<String> closed() {
        return Set.copyOf(closed);
    }

    /** Returns those of the topics that have this link's mark. */
    Set<String> marked(Collection<String> topics) {
        Set<String> marked = new HashSet<>();
        follows(topics).forEach((topic, value) -> value.filter(mark::equals).ifPresent(_ -> marked.add(topic)));
        return marked;
    }

    void open(Collection<String> topics) {
        alter(topics, AlterConfigOp.OpType.DELETE, false).values().forEach(this::unlessGone);
        closed.removeAll(topics);
    }

    /** Returns the value of {@code follows} of each topic; empty where the source has no such setting, or hides it. */
    private Map<String, Optional<String>> follows(Collection<String> topics) {
        Map<String, Optional<String>> values = new HashMap<>();
        admin.describeConfigs(topics.stream().map(SourceTopics::resource).toList())
                .values()
                .forEach((topic, config) -> values.put(
                        topic.name(),
                        unlessHidden(config).map(all -> all.get(Link.FOLLOWS)).map(ConfigEntry::value)));
        return values;
    }

    private <T> Optional<T> unlessHidden(KafkaFuture<T> answer) {
        try {
            return unlessGone(answer);
        } catch (ClusterException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private <T> Optional<T> unlessGone(KafkaFuture<T> answer) {
        try {
            return Optional.ofNullable(cluster.get(answer));
        } catch (ClusterException e) {
            if (e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Map<ConfigResource, KafkaFuture<Void>> alter(
            Collection<String> topics, AlterConfigOp.OpType type, boolean validateOnly) {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(Link.FOLLOWS, type == AlterConfigOp.OpType.SET ? mark : null), type);
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        topics.forEach(topic -> changes.put(resource(topic), List.of(change)));
        return changes.isEmpty()
                ? Map.of()
                : admin.incrementalAlterConfigs(changes, new AlterConfigsOptions().validateOnly(validateOnly))
                        .values();
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    /**
     * Whether every node of the source refuses the producers of these topics. Each node decides by its own copy of the metadata,
     * and any of them may become a leader.
     */
    boolean isRefusedEverywhere(Set<String> topics) {
        if (topics.isEmpty()) {
            return true;
        }
        DescribeConfigsRequestData request = new DescribeConfigsRequestData();
        topics.forEach(topic -> request.resources()
                .add(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(topic)
                        .setConfigurationKeys(List.of(Link.FOLLOWS))));
        Set<Node> nodes = new HashSet<>(cluster.get(admin.describeCluster().nodes()));
        nodes.addAll(byLeader(topics).keySet());
        return nodes.stream()
                .flatMap(node ->
                        call(node, CONFIGS_VERSION, request, DescribeConfigsResponseData.class).results().stream())
                .allMatch(result -> result.configs().stream().anyMatch(config -> mark.equals(config.value())));
    }

    /**
     * Returns the offsets at which partitions will end if nothing more is written. For closed topics that is the leader's log end
     * offset, if the user may see it: records that are not committed yet may still be acknowledged.
     */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions, Set<String> closedTopics) {
        Map<TopicPartition, Long> ends = new HashMap<>(cluster.offsets(admin, partitions, OffsetSpec.latest()));
        byLeader(closedTopics)
                .forEach((leader, led) -> call(
                                leader,
                                ReplicaCondition.FIRST_VERSION,
                                ReplicaCondition.request(led),
                                DescribeLogDirsResponseData.class)
                        .results()
                        .forEach(directory -> directory
                                .topics()
                                .forEach(topic -> topic.partitions()
                                        .forEach(replica -> ReplicaCondition.of(replica)
                                                .end()
                                                .ifPresent(end -> ends.computeIfPresent(
                                                        new TopicPartition(topic.name(), replica.partitionIndex()),
                                                        (_, committed) -> Math.max(committed, end.offset())))))));
        return ends;
    }

    /** Reads the progress of a share group in pages of bounded size; returns false if the source shows only start offsets. */
    boolean readProgress(String group, Collection<TopicPartition> partitions, Consumer<List<ShareProgress>> reader) {
        Node node = cluster.get(admin.describeCluster().nodes()).stream()
                .findFirst()
                .orElseThrow(() -> AdminException.unavailable("the source has no live broker"));
        Set<SourceState.Held> left = new HashSet<>();
        partitions.forEach(id -> left.add(new SourceState.Held(id.topic(), id.partition())));
        for (boolean hasAdvanced = true; hasAdvanced && !left.isEmpty(); ) {
            Optional<SourceState> answer = SourceQuestions.ask(
                    link, node, AdminApis.SOURCE_STATE, new SourceState.Question(List.of(), group, List.copyOf(left)));
            if (answer.isEmpty()) {
                return false;
            }
            hasAdvanced = false;
            for (ShareProgress one : answer.get().queue()) {
                hasAdvanced |= left.remove(new SourceState.Held(one.topic(), one.partition()));
            }
            reader.accept(answer.get().queue());
        }
        return true;
    }

    /** Returns the offsets below which all transactions have ended. */
    Map<TopicPartition, Long> stableEnds(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(id -> wanted.put(id, OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        cluster.get(admin.listOffsets(wanted, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                        .all())
                .forEach((id, found) -> ends.put(id, found.offset()));
        return ends;
    }

    Map<String, TopicDescription> describe(Collection<String> topics) {
        return cluster.get(admin.describeTopics(topics).allTopicNames());
    }

    Map<Node, List<TopicPartition>> byLeader(Set<String> topics) {
        return describe(topics).values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() != null)
                        .map(partition ->
                                Map.entry(partition.leader(), new TopicPartition(topic.name(), partition.partition()))))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toCollection(ArrayList::new))));
    }

    private <A extends ApiMessage> A call(Node node, short version, ApiMessage request, Class<A> answer) {
        try (KafkaConnection connection = SourceClients.connect(link, node, SourceClients.TIMEOUT)) {
            return connection.call(ApiKeys.forId(request.apiKey()), version, request, answer);
        } catch (IOException e) {
            throw AdminException.unavailable(
                    "node " + node.id() + " of the source does not respond: " + cluster.describe(e));
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
