package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ClusterView;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.tasks.Callbacks;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;

/**
 * Waits until every partition of a topic has a leader and all nodes know the topic, so that the client that created it can
 * produce to it at once.
 */
public final class TopicReadiness {

    private static final long POLL_MS = 10;

    /** Keeps a look short, as it runs on an event loop. */
    private static final int MOST_PER_LOOK = 2_000;

    private static final short DESCRIBE_VERSION = 0;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * The longest wait. A topic without leaders by then has lost nodes; its creator learns more from Metadata than from
     * waiting.
     */
    private static final long MAX_WAIT_MS = 10_000;

    private final PeerAccess broker;

    public TopicReadiness(PeerAccess broker) {
        this.broker = broker;
    }

    /**
     * Completes when the topic has leaders and is known to all nodes, when it is deleted again, or when half of the client's
     * timeout is over. The response has to reach the client before it gives up, because it would repeat the request and be
     * told that the topic exists already.
     */
    CompletableFuture<Void> await(String topic, EventLoop timer, long timeoutMs) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        long waitMs = Math.min(Math.max(0, timeoutMs) / 2, MAX_WAIT_MS);
        new Wait(topic, timer, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs), ready).look();
        return ready;
    }

    /** The same for the schedule topic of a topic; completes at once when it has none. */
    public CompletableFuture<Void> awaitSchedule(String target, EventLoop timer, long timeoutMs) {
        return ScheduleTopics.scheduleOf(broker.image(), target)
                .map(schedule -> await(schedule.name(), timer, timeoutMs))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** The wait for one topic. A partition that was seen with a leader is not looked at again. */
    private final class Wait {
        private final String name;
        private final EventLoop timer;
        private final long deadlineNanos;
        private final CompletableFuture<Void> ready;
        /** The partitions below this number have had a leader. */
        private int led;

        Wait(String name, EventLoop timer, long deadlineNanos, CompletableFuture<Void> ready) {
            this.name = name;
            this.timer = timer;
            this.deadlineNanos = deadlineNanos;
            this.ready = ready;
        }

        void look() {
            ClusterView view = new ClusterView(broker);
            Optional<TopicInfo> topic = view.image().topic(name);
            if (topic.isEmpty() || System.nanoTime() - deadlineNanos >= 0) {
                ready.complete(null);
            } else if (isLed(view, topic.get())) {
                Callbacks.watch(isKnownTo(view.liveNodes(), topic.get()).thenAccept(known -> {
                    if (known) {
                        ready.complete(null);
                    } else {
                        lookAgain();
                    }
                }));
            } else {
                lookAgain();
            }
        }

        private boolean isLed(ClusterView view, TopicInfo topic) {
            int end = Math.min(topic.partitions().size(), led + MOST_PER_LOOK);
            while (led < end && view.isLed(topic, led)) {
                led++;
            }
            return led >= topic.partitions().size();
        }

        private void lookAgain() {
            timer.schedule(this::look, POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Whether all nodes know the topic. A client that asks a node without the topic takes it for missing, and drops its
     * records.
     */
    private CompletableFuture<Boolean> isKnownTo(Collection<NodeInfo> nodes, TopicInfo topic) {
        List<CompletableFuture<Boolean>> answers = nodes.stream()
                .filter(node -> node.id() != broker.nodeId())
                .map(node -> isKnownTo(node, topic))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().allMatch(CompletableFuture::join));
    }

    /**
     * Whether the node knows the topic. A node that does not answer counts as one that does, so that it keeps no client
     * waiting.
     */
    private CompletableFuture<Boolean> isKnownTo(NodeInfo node, TopicInfo topic) {
        // Asks for the last partition only, so that the answer is short however large the topic is.
        DescribeTopicPartitionsRequestData question = new DescribeTopicPartitionsRequestData()
                .setTopics(List.of(new TopicRequest().setName(topic.name())))
                .setCursor(new Cursor()
                        .setTopicName(topic.name())
                        .setPartitionIndex(topic.partitions().size() - 1))
                .setResponsePartitionLimit(1);
        return broker.peers()
                .ask(node, DESCRIBE_VERSION, question, TIMEOUT)
                .thenApply(answer -> ((DescribeTopicPartitionsResponseData) answer)
                        .topics().stream().anyMatch(known -> !known.partitions().isEmpty()))
                .exceptionally(e -> true);
    }
}
