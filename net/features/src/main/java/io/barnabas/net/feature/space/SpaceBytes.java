package io.barnabas.net.feature.space;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.text.Words;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows the size of each space. Every node asks all others twice a second, so no node's failure stops the others. The replicas
 * of a fenced node count with the size of their running peers, which they will have when it has caught up.
 */
final class SpaceBytes {

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long SHARED_NS = PAUSE.dividedBy(2).toNanos();

    private final ReplicaAccess broker;
    private final Map<Integer, Map<String, Long>> byNode = new ConcurrentHashMap<>();
    private final Set<Integer> asked = ConcurrentHashMap.newKeySet();

    /** Why each full space refuses producers, by its prefix. */
    private volatile Map<String, String> full = Map.of();

    private final Object measuring = new Object();
    private @Nullable Measured measured;

    private record Measured(long index, long timeNs, SpaceMessages.Sizes sizes) {}

    SpaceBytes(ReplicaAccess broker) {
        this.broker = broker;
    }

    /** The nodes that ask at about the same time share one measurement, so its cost does not grow with their number. */
    SpaceMessages.Sizes ofThisNode() {
        synchronized (measuring) {
            MetadataImage image = broker.image();
            if (measured == null
                    || measured.index() != image.index()
                    || System.nanoTime() - measured.timeNs() >= SHARED_NS) {
                measured = new Measured(image.index(), System.nanoTime(), measure(image));
            }
            return measured.sizes();
        }
    }

    private SpaceMessages.Sizes measure(MetadataImage image) {
        Map<String, Long> sizes = new HashMap<>();
        for (Space space : image.spaces().all()) {
            sizes.put(
                    space.prefix(),
                    space.topics(image.topics())
                            .flatMapToLong(topic ->
                                    topic.partitions().stream().mapToLong(partition -> share(image, topic, partition)))
                            .sum());
        }
        return new SpaceMessages.Sizes(sizes);
    }

    /** Returns the size of this node's replica, and its part of the replicas on fenced nodes. */
    private long share(MetadataImage image, TopicInfo topic, PartitionInfo partition) {
        long running = partition.replicas().stream().filter(image::isLive).count();
        return broker.replica(topic.id(), partition.partition())
                .map(replica ->
                        replica.status().sizeInBytes() * partition.replicas().size() / Math.max(1, running))
                .orElse(0L);
    }

    Task task() {
        return new Task("measuring the spaces", PAUSE, this::askEach)
                .onlyWhile(
                        () -> broker.image().spaces().all().stream()
                                .anyMatch(
                                        space -> space.limit(Space.Total.BYTES).isPresent()),
                        this::judge);
    }

    private void askEach() {
        for (NodeInfo node : broker.image().nodes().values()) {
            if (!node.fenced() && asked.add(node.id())) {
                Callbacks.whenComplete(
                        broker.peers().ask(node, AdminApis.SPACE_SIZES, Nothing.INSTANCE, TIMEOUT), (sizes, _) -> {
                            if (sizes != null) {
                                byNode.put(node.id(), sizes.bytes());
                            }
                            asked.remove(node.id());
                            judge();
                        });
            }
        }
    }

    /** Asks all nodes now, and returns those that have not answered. Blocks. */
    List<Integer> refresh() {
        MetadataImage image = broker.image();
        Map<Integer, SpaceMessages.Sizes> answers = broker.peers()
                .askAll(image, AdminApis.SPACE_SIZES, Nothing.INSTANCE, TIMEOUT)
                .join();
        answers.forEach((node, sizes) -> byNode.put(node, sizes.bytes()));
        judge();
        return image.nodes().keySet().stream()
                .filter(node -> !answers.containsKey(node))
                .toList();
    }

    private synchronized void judge() {
        MetadataImage image = broker.image();
        byNode.keySet().removeIf(node -> !image.isLive(node));
        Map<String, String> refusals = new HashMap<>();
        for (Space space : image.spaces().all()) {
            long used = of(space);
            space.limit(Space.Total.BYTES)
                    .filter(limit -> used >= limit)
                    .ifPresent(limit -> refusals.put(
                            space.prefix(),
                            "space '" + space.prefix() + "' may have " + Words.size(limit)
                                    + " in all replicas, and has " + Words.size(used)
                                    + "; delete records or topics, or ask an operator to raise the limit"));
        }
        full = refusals;
    }

    long of(Space space) {
        return byNode.values().stream()
                .mapToLong(sizes -> sizes.getOrDefault(space.prefix(), 0L))
                .sum();
    }

    /** Returns why the space of a topic takes no more records; null if it does. Runs for every batch. */
    @Nullable
    String refusal(String topic) {
        Map<String, String> refusals = full;
        return refusals.isEmpty()
                ? null
                : broker.image()
                        .spaces()
                        .ofTopic(topic)
                        .map(space -> refusals.get(space.prefix()))
                        .orElse(null);
    }
}
