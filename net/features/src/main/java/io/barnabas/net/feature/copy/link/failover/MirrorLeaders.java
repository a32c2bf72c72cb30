package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.LedMirror;
import io.barnabas.net.admin.message.link.LedMirror.Answer;
import io.barnabas.net.admin.message.link.LedMirror.Question;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/** Asks the leaders of a link's partitions where they end and whether they take writes, and gives this node's answer. */
public final class MirrorLeaders {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);

    /** A partition without a majority never answers its last appends, and must not hold up the others. */
    private static final long STOP_MS = 1_000;

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final Function<String, CompletableFuture<Void>> fetchersStopped;

    MirrorLeaders(
            ReplicaAccess broker, MetadataQuorum quorum, Function<String, CompletableFuture<Void>> fetchersStopped) {
        this.broker = broker;
        this.quorum = quorum;
        this.fetchersStopped = fetchersStopped;
    }

    static List<TopicInfo> topics(MetadataImage image, Link link) {
        return link.mirrors().keySet().stream()
                .flatMap(id -> image.topic(id).stream())
                .toList();
    }

    static List<TopicPartition> partitions(MetadataImage image, Link link) {
        List<TopicPartition> all = new ArrayList<>();
        for (TopicInfo topic : topics(image, link)) {
            for (int number = 0; number < topic.partitions().size(); number++) {
                all.add(new TopicPartition(topic.name(), number));
            }
        }
        return all;
    }

    Answer answer(String name, Question question) {
        AdminException.await(
                quorum.reached(question.index()), ANSWER_TIMEOUT, "this node to catch up with the metadata");
        MetadataImage image = broker.image();
        Link link = LinkCalls.named(image, name);
        if (link.state() == Link.State.PAUSED) {
            fetchersStopped
                    .apply(name)
                    .exceptionally(_ -> null)
                    .completeOnTimeout(null, STOP_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        List<LedMirror> led = new ArrayList<>();
        for (TopicInfo topic : topics(image, link)) {
            for (int number = 0; number < topic.partitions().size(); number++) {
                broker.replica(topic.id(), number)
                        .flatMap(MirrorLeaders::describe)
                        .ifPresent(led::add);
            }
        }
        return new Answer(led);
    }

    private static Optional<LedMirror> describe(PartitionReplica replica) {
        PartitionReplica.Offsets offsets = replica.offsets();
        // Without a manifest, the start of a tiered log is only a lower bound.
        long start = RemoteCondition.of(replica)
                .filter(RemoteCondition::knowsStart)
                .map(RemoteCondition::startOffset)
                .orElse(offsets.logStartOffset() == offsets.localStartOffset() ? offsets.logStartOffset() : -1);
        return replica.commitStatus()
                .map(commit -> new LedMirror(
                        replica.topic(),
                        replica.partition(),
                        commit.epoch(),
                        start,
                        // The leader commits its whole log once enough replicas are back.
                        replica.currentHighWatermark().orElse(replica.offsets().logEndOffset()),
                        !replica.isCopy(),
                        commit.reached().size() >= commit.required()));
    }

    /**
     * Asks all live nodes again and again, each at its own pace, so that a silent node delays nothing that the others know.
     * They answer as of the link's present state.
     *
     * @param isEnough gets the answers so far and the time since the start, and must become true in the end
     */
    Map<TopicPartition, LedMirror> gather(Link link, BiPredicate<Map<TopicPartition, LedMirror>, Duration> isEnough) {
        LinkRequest<Question> request = LinkRequest.of(link.name(), new Question(link.epoch()));
        Map<Integer, CompletableFuture<Answer>> asked = new HashMap<>();
        Map<TopicPartition, LedMirror> leaders = new HashMap<>();
        long startNs = System.nanoTime();
        while (!isEnough.test(leaders, Duration.ofNanos(System.nanoTime() - startNs))) {
            for (NodeInfo node : broker.image().nodes().values()) {
                if (!node.fenced()) {
                    asked.computeIfAbsent(
                            node.id(),
                            _ -> broker.peers()
                                    .ask(node, AdminApis.LINK_MIRROR_LEADERS, request, ANSWER_TIMEOUT)
                                    .exceptionally(_ -> new Answer(List.of())));
                }
            }
            AdminException.WAITS.pause(POLL);
            asked.values().removeIf(answer -> {
                boolean isDone = answer.isDone();
                if (isDone) {
                    answer.join()
                            .partitions()
                            .forEach(one -> leaders.merge(
                                    new TopicPartition(one.topic(), one.partition()),
                                    one,
                                    (known, next) -> next.leaderEpoch() >= known.leaderEpoch() ? next : known));
                }
                return isDone;
            });
        }
        return leaders;
    }
}
