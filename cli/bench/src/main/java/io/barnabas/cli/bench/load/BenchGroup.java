package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A group of stock consumers, each on a thread of its own, that detects when every partition is assigned to exactly one of
 * them.
 */
public final class BenchGroup implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final String protocol;
    private final PollAction afterPoll;
    private final String id = "bench-" + UUID.randomUUID();
    private final Deque<Member> members = new ArrayDeque<>();
    private final Map<Member, Set<TopicPartition>> owned = new ConcurrentHashMap<>();
    private final AtomicInteger assignments = new AtomicInteger();

    /** An action of a member after a poll. */
    @FunctionalInterface
    public interface PollAction {
        void run(Consumer<byte[], byte[]> consumer);
    }

    /**
     * Creates a group without members.
     *
     * @param protocol {@code classic} or {@code consumer}
     * @param afterPoll called by each member after every poll, on its thread
     */
    public BenchGroup(ClusterClient cluster, BenchTopic topic, String protocol, PollAction afterPoll) {
        this.cluster = cluster;
        this.topic = topic;
        this.protocol = protocol;
        this.afterPoll = afterPoll;
    }

    public String id() {
        return id;
    }

    /** The number of assignments that members have received. */
    public int assignments() {
        return assignments.get();
    }

    /** Adds members until there are that many, and waits until all have their partitions; returns how long that took. */
    public Duration grow(int size) {
        long begun = System.nanoTime();
        while (members.size() < size) {
            Member member = new Member();
            members.push(member);
            member.thread.start();
        }
        return settled(begun);
    }

    /** Removes one member, and waits until the others have its partitions; returns how long that took. */
    public Duration shrink() {
        long begun = System.nanoTime();
        members.pop().stop();
        return settled(begun);
    }

    private Duration settled(long begun) {
        while (!isSettled()) {
            for (Member member : members) {
                if (member.failure != null) {
                    throw new CommandFailedException(
                            "a member failed: " + Failures.line(member.failure), member.failure);
                }
            }
            if (System.nanoTime() - begun > TIMEOUT.toNanos()) {
                throw new CommandFailedException("the rebalance did not end within " + TIMEOUT.toSeconds() + " s");
            }
            Pause.ofMillis(1);
        }
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    private boolean isSettled() {
        Set<TopicPartition> all = new HashSet<>();
        int sum = 0;
        int fewest = topic.partitions() / members.size();
        for (Member member : members) {
            Set<TopicPartition> some = owned.getOrDefault(member, Set.of());
            if (some.size() < fewest) {
                return false;
            }
            all.addAll(some);
            sum += some.size();
        }
        return sum == topic.partitions() && all.size() == sum;
    }

    @Override
    public void close() {
        members.forEach(member -> member.stopping = true);
        members.forEach(Member::stop);
    }

    private final class Member implements ConsumerRebalanceListener {

        private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
        private final Set<TopicPartition> mine = new HashSet<>();
        private volatile boolean stopping;
        private volatile @Nullable KafkaException failure;

        private void run() {
            try (var consumer = cluster.consumer(Map.of(
                    ConsumerConfig.GROUP_ID_CONFIG,
                    id,
                    ConsumerConfig.GROUP_PROTOCOL_CONFIG,
                    protocol,
                    ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                    "earliest"))) {
                consumer.subscribe(List.of(topic.name()), this);
                while (!stopping) {
                    consumer.poll(POLL);
                    afterPoll.run(consumer);
                }
            } catch (KafkaException e) {
                failure = e;
            } finally {
                owned.remove(this);
            }
        }

        private void stop() {
            stopping = true;
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            assignments.incrementAndGet();
            mine.addAll(partitions);
            owned.put(this, Set.copyOf(mine));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(mine::remove);
            owned.put(this, Set.copyOf(mine));
        }
    }
}
