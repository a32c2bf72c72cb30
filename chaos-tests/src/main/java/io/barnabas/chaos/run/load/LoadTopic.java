package io.barnabas.chaos.run.load;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * A topic of one workload.
 *
 * @param replicas the replication factor
 * @param configs the settings that differ from the cluster's defaults
 */
record LoadTopic(String name, int count, int replicas, Map<String, String> configs) {

    private static final int USUAL_REPLICAS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    LoadTopic {
        configs = Map.copyOf(configs);
    }

    /** Describes a topic with three replicas. */
    LoadTopic(String name, int count, Map<String, String> configs) {
        this(name, count, USUAL_REPLICAS, configs);
    }

    boolean isCompacted() {
        return configs.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_COMPACT);
    }

    /** Returns whether retention may delete records during a run, which it does not with the cluster's default. */
    boolean isTrimmed() {
        return configs.containsKey(TopicConfig.RETENTION_MS_CONFIG);
    }

    List<TopicPartition> partitions() {
        return IntStream.range(0, count)
                .mapToObj(number -> new TopicPartition(name, number))
                .toList();
    }

    /** Creates the topic, and waits until each partition has a leader. */
    void create(Admin admin) throws InterruptedException {
        long giveUp = System.nanoTime() + TIMEOUT.toNanos();
        try {
            admin.createTopics(List.of(new NewTopic(name, count, (short) replicas).configs(configs)))
                    .all()
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            while (!isLed(admin)) {
                if (System.nanoTime() - giveUp > 0) {
                    throw new IllegalStateException("topic " + name + " has no leaders after " + TIMEOUT);
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("topic " + name + " cannot be created: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IllegalStateException("topic " + name + " was not created within " + TIMEOUT, e);
        }
    }

    private boolean isLed(Admin admin) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            TopicDescription topic = Objects.requireNonNull(admin.describeTopics(List.of(name))
                            .topicNameValues()
                            .get(name))
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return topic.partitions().stream()
                    .map(TopicPartitionInfo::leader)
                    .allMatch(leader ->
                            leader != null && leader.id() != Node.noNode().id());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                // The node that was asked does not know the topic yet.
                return false;
            }
            throw e;
        }
    }
}
