package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.chaos.run.Site;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.chaos.run.load.facts.LogReader;
import io.barnabas.tasks.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** One of the two clusters of a standby run. A request that fails throws {@link IllegalStateException}. */
final class RoundSite extends Site implements AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    /** Compacted as early as possible, so that a source removes records while its standby is cut off. */
    private static final Map<String, String> COMPACTED =
            Map.of("cleanup.policy", "compact", "segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01");

    private final String name;
    private final Admin admin;

    RoundSite(String name, ChaosCluster cluster, Path directory, Commentary commentary) {
        super(cluster, ClientProfile.STANDBY, directory, System::currentTimeMillis, commentary);
        this.name = name;
        this.admin = kafka().admin(Map.of());
    }

    String name() {
        return name;
    }

    void create(List<PlanTopic> topics) {
        get(admin.createTopics(topics.stream().map(RoundSite::definition).toList())
                .all());
    }

    private static NewTopic definition(PlanTopic topic) {
        return new NewTopic(topic.name(), Optional.of(topic.partitions()), Optional.empty())
                .configs(topic.has(PlanTopic.Feature.COMPACTION) ? COMPACTED : Map.of());
    }

    /** Returns the last stable offsets. */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> latest =
                partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest()));
        return get(admin.listOffsets(latest, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                        .all())
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    Map<TopicPartition, Long> offsets(String group) {
        return get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()).entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    /** Reads and records the partitions from their beginning, at least up to these offsets. */
    void read(LogContent.Role role, Map<TopicPartition, Long> ends, FactRecorder recorder) {
        try (LogReader reader = reader(recorder, true)) {
            requireNone(reader.read(ends, List.of(), Rounds.TIMEOUT));
            reader.note(role, topic -> topic, ends);
        }
    }

    void readSaved(FactRecorder recorder) throws InterruptedException {
        try (LogReader reader = reader(recorder, true)) {
            requireNone(reader.readSaved());
        } catch (ExecutionException e) {
            throw new IllegalStateException("a request to " + name + " failed: " + e, e);
        }
    }

    private void requireNone(List<String> failures) {
        if (!failures.isEmpty()) {
            throw new IllegalStateException("in " + name + ", " + String.join("; ", failures));
        }
    }

    private <T> T get(KafkaFuture<T> response) {
        return Waits.UNCHECKED.get(
                response, REQUEST_TIMEOUT, e -> new IllegalStateException("a request to " + name + " failed: " + e, e));
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
