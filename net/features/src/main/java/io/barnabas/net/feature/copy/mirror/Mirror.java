package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.mirror.MirrorProblem.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/**
 * Copies the committed records of partitions of another cluster to their {@link Destination}s, each record to the offset that it
 * has there. It stores nothing: a copy is continued where it ends, once its last records were found in the source.
 *
 * <p>Its own thread reads the source's metadata, and gives each partition to the {@link SourceFetcher} of its leader.
 */
public final class Mirror implements AutoCloseable {

    private static final long REFRESH_MS = 3_000;
    private static final long RETRY_MS = 100;
    private static final long PAUSE_MS = 50;

    private final String name;
    private final Source source;
    private final LongSupplier memory;
    private final SourceMetadata metadata;
    private final Map<Node, SourceFetcher> fetchers = new ConcurrentHashMap<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile Set<MirrorPartition> partitions = Set.of();
    private volatile @Nullable MirrorProblem metadataProblem;

    /** Connects to a broker of the source, with its login. */
    @FunctionalInterface
    public interface Connector {
        KafkaConnection connect(Node broker, Duration timeout) throws IOException;
    }

    /**
     * The cluster from which records are copied.
     *
     * @param addresses its bootstrap addresses, each {@code HOST:PORT}
     */
    public record Source(String clusterId, List<String> addresses, Connector connector) {}

    private Mirror(String name, Source source, LongSupplier memory) {
        this.name = name;
        this.source = source;
        this.memory = memory;
        this.metadata = new SourceMetadata(source);
        this.thread = Thread.ofPlatform().daemon().name(name + "-leaders").unstarted(this::run);
    }

    /**
     * Starts a mirror without partitions.
     *
     * @param name the beginning of the names of its threads
     * @param memory the bytes that all fetched batches may take. A fetcher always has room for one batch, however large.
     */
    public static Mirror start(String name, Source source, LongSupplier memory) {
        Mirror mirror = new Mirror(name, source, memory);
        mirror.thread.start();
        return mirror;
    }

    /** Replaces the partitions. One that is left out begins no further append. It may then be given to another mirror. */
    public synchronized void copy(Collection<MirrorPartition> wanted) {
        Set<MirrorPartition> before = partitions;
        Set<MirrorPartition> next = Set.copyOf(wanted);
        if (!next.equals(before)) {
            partitions = next;
            before.stream().filter(one -> !next.contains(one)).forEach(MirrorPartition::detach);
            wakeUps.release();
        }
    }

    /** Returns the reason why no broker has answered the last request for metadata. Partitions may be copied all the same. */
    public Optional<MirrorProblem> metadataProblem() {
        return Optional.ofNullable(metadataProblem);
    }

    private void run() {
        try {
            boolean isInDoubt = false;
            long retryMs = RETRY_MS;
            while (true) {
                boolean isComplete = locate(isInDoubt);
                long waitMs = isComplete ? REFRESH_MS : retryMs;
                // A deleted topic or a wrong password may last, and must not keep the source busy.
                retryMs = isComplete ? RETRY_MS : Math.min(2 * retryMs, REFRESH_MS);
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                isInDoubt = wakeUps.tryAcquire(waitMs, TimeUnit.MILLISECONDS) || waitMs < REFRESH_MS;
                wakeUps.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            metadata.close();
            fetchers.values().forEach(SourceFetcher::close);
        }
    }

    /** Gives the partitions to the fetchers of their leaders; returns whether all have one. */
    private boolean locate(boolean isInDoubt) {
        Set<MirrorPartition> wanted = partitions;
        MetadataResponse response = null;
        MirrorProblem failure = null;
        if (!wanted.isEmpty()) {
            switch (metadata.ask(wanted.stream().map(one -> one.id().topic()).collect(Collectors.toSet()), isInDoubt)) {
                case SourceMetadata.Answer.Found found -> response = found.response();
                case SourceMetadata.Answer.Failed failed -> failure = failed.problem();
            }
        }
        metadataProblem = failure;
        try {
            return assign(wanted, response, failure);
        } catch (RuntimeException e) {
            return assign(wanted, null, new MirrorProblem(Kind.SOURCE_ERROR, "its metadata cannot be used: " + e, e));
        }
    }

    private synchronized boolean assign(
            Set<MirrorPartition> asked, @Nullable MetadataResponse response, @Nullable MirrorProblem failure) {
        Map<SourceFetcher, Set<MirrorPartition>> assignment = new HashMap<>();
        Map<String, Map<Integer, MetadataResponsePartition>> byTopic = new HashMap<>();
        boolean isComplete = true;
        for (MirrorPartition partition : asked) {
            if (partitions.contains(partition)) {
                Optional<SourceFetcher> fetcher = response != null
                        ? route(partition, response, byTopic)
                        : Optional.ofNullable(failure).flatMap(partition::notLocated);
                fetcher.ifPresent(found ->
                        assignment.computeIfAbsent(found, _ -> new HashSet<>()).add(partition));
                isComplete &= fetcher.isPresent();
            }
        }
        assignment.forEach(SourceFetcher::assign);
        fetchers.values().stream().filter(one -> !assignment.containsKey(one)).forEach(SourceFetcher::close);
        fetchers.values().retainAll(assignment.keySet());
        return isComplete;
    }

    private Optional<SourceFetcher> route(
            MirrorPartition partition,
            MetadataResponse response,
            Map<String, Map<Integer, MetadataResponsePartition>> byTopic) {
        MetadataResponseTopic topic =
                response.data().topics().find(partition.id().topic());
        if (topic == null || topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
            return partition.notLocated(
                    new MirrorProblem(Kind.TOPIC_DELETED, "the other cluster has deleted the topic"));
        }
        if (topic.errorCode() != Errors.NONE.code()) {
            return partition.notLocated(MirrorProblem.of(Errors.forCode(topic.errorCode())));
        }
        if (partition.isOfAnotherTopicThan(topic.topicId())) {
            return Optional.empty();
        }
        MetadataResponsePartition found = byTopic.computeIfAbsent(
                        topic.name(),
                        _ -> topic.partitions().stream()
                                .collect(Collectors.toMap(MetadataResponsePartition::partitionIndex, one -> one)))
                .get(partition.id().partition());
        if (found == null) {
            return partition.notLocated(
                    new MirrorProblem(Kind.TOPIC_DELETED, "the topic has fewer partitions in the other cluster"));
        }
        Node leader = response.brokersById().get(found.leaderId());
        if (leader == null) {
            return partition.notLocated(new MirrorProblem(Kind.SOURCE_ERROR, "it has no leader in the other cluster"));
        }
        SourceFetcher fetcher = fetchers.computeIfAbsent(
                leader,
                _ -> new SourceFetcher(
                        name,
                        leader,
                        source,
                        () -> memory.getAsLong() / Math.max(1, fetchers.size()),
                        wakeUps::release));
        // Kafka before 2.4 may show old epochs during a reassignment.
        int epoch = response.hasReliableLeaderEpochs() ? found.leaderEpoch() : -1;
        return partition.located(new MirrorPartition.Route(fetcher, epoch, topic.topicId()));
    }

    static MirrorProblem unreachable(Node broker, Throwable failure) {
        return new MirrorProblem(
                Kind.UNREACHABLE,
                broker.host() + ":" + broker.port() + " does not respond: " + Causes.message(failure),
                failure);
    }

    /** Stops the copying. Appends that have begun go on, and the threads end soon. */
    @Override
    public void close() {
        copy(List.of());
        thread.interrupt();
    }
}
