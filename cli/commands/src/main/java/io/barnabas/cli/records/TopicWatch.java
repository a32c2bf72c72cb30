package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.PartitionRef;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A watch on the topics that a command follows. Kafka's consumer does not report added partitions, and keeps its positions when
 * a topic is deleted and created again, so it would skip the first records of the new topic.
 */
final class TopicWatch implements AutoCloseable {

    static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Too short to delete a topic, create it again and fill it. A lookup for every batch would slow a fast reader. */
    private static final Duration FRESH = Duration.ofMillis(100);

    private final Admin admin;
    private final List<PartitionRef> wanted;
    private final PrintWriter err;
    private final Map<String, Known> known = new HashMap<>();
    private final Set<String> confirmed = new HashSet<>();
    private @Nullable CompletableFuture<List<TopicDescription>> lookup;
    private long askedNanos;
    private long answeredNanos;

    /** @param formerId the id of the deleted topic of this name, which a node that lags may still report */
    private record Known(Uuid id, @Nullable Uuid formerId, int partitions) {}

    /**
     * The changes since the previous check.
     *
     * @param added the wanted partitions that are new to the watch, including all those of recreated topics
     */
    record Changes(Set<String> recreated, List<TopicPartition> added) {}

    TopicWatch(ClusterClient cluster, List<PartitionRef> wanted, PrintWriter err) {
        this(cluster.adminWithTimeout(TIMEOUT), wanted, err);
    }

    /** Creates a watch that owns the client. */
    TopicWatch(Admin admin, List<PartitionRef> wanted, PrintWriter err) {
        this.admin = admin;
        this.wanted = wanted;
        this.err = err;
    }

    /**
     * Returns the changes; called between polls.
     *
     * @param now whether to ask the cluster and wait; otherwise it is asked in the background from time to time
     */
    Changes check(boolean now) {
        if (now || (lookup == null && System.nanoTime() - answeredNanos > INTERVAL.toNanos())) {
            askedNanos = System.nanoTime();
            lookup = CompletableFuture.supplyAsync(this::describe, Thread::startVirtualThread);
        }
        Changes changes = new Changes(new HashSet<>(), new ArrayList<>());
        if (lookup != null && (now || lookup.isDone())) {
            confirmed.clear();
            lookup.join().forEach(topic -> compare(topic, changes));
            lookup = null;
            answeredNanos = System.nanoTime();
        }
        return changes;
    }

    /** Whether the last answer is too old to print and commit records by it. */
    boolean isStale() {
        return lookup != null || System.nanoTime() - askedNanos > FRESH.toNanos();
    }

    /** Whether the last lookup has found the topic. If it has not, the topic may have been created again unnoticed. */
    boolean confirms(String topic) {
        return confirmed.contains(topic);
    }

    private void compare(TopicDescription topic, Changes changes) {
        Known before = known.getOrDefault(topic.name(), new Known(topic.topicId(), null, 0));
        if (topic.topicId().equals(before.formerId())) {
            return;
        }
        confirmed.add(topic.name());
        if (!topic.topicId().equals(before.id())) {
            err.println("warning: topic '" + topic.name()
                    + "' was deleted and created again; reading it from its beginning");
            changes.recreated().add(topic.name());
            before = new Known(topic.topicId(), before.id(), 0);
        }
        int count = Math.max(before.partitions(), topic.partitions().size());
        IntStream.range(before.partitions(), count)
                .filter(number -> wanted.stream()
                        .anyMatch(one ->
                                names(one, topic.name()) && one.partition().orElse(number) == number))
                .forEach(number -> changes.added().add(new TopicPartition(topic.name(), number)));
        known.put(topic.name(), new Known(before.id(), before.formerId(), count));
    }

    private static boolean names(PartitionRef wanted, String topic) {
        return wanted.topic().startsWith("^")
                ? Pattern.compile(wanted.topic()).matcher(topic).find()
                : wanted.topic().equals(topic);
    }

    private List<TopicDescription> describe() {
        Set<String> topics =
                new HashSet<>(wanted.stream().map(PartitionRef::topic).toList());
        if (topics.removeIf(topic -> topic.startsWith("^"))) {
            answer(admin.listTopics().names())
                    .flatMap(Set::stream)
                    .filter(topic -> wanted.stream().anyMatch(one -> names(one, topic)))
                    .forEach(topics::add);
        }
        return admin.describeTopics(topics).topicNameValues().values().stream()
                .flatMap(TopicWatch::answer)
                .toList();
    }

    /** A topic that is missing or a cluster that is away does not end the command: the next lookup asks again. */
    private static <T> Stream<T> answer(KafkaFuture<T> future) {
        return future.toCompletionStage()
                .handle((value, _) -> Stream.ofNullable(value))
                .toCompletableFuture()
                .join();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
