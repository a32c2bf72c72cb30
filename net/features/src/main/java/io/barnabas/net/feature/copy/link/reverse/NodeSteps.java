package io.barnabas.net.feature.copy.link.reverse;

import static java.util.Objects.requireNonNull;

import io.barnabas.log.TruncationPoint;
import io.barnabas.log.TruncationPoint.Found;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.PartitionTruncation;
import io.barnabas.metadata.rules.TruncationRules;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.ReverseMessages.Point;
import io.barnabas.net.admin.message.link.ReverseMessages.PointQuestion;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.offsets.OffsetLimits;
import io.barnabas.net.common.config.LostTopic;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.reverse.rules.Blocked;
import io.barnabas.net.feature.copy.link.reverse.rules.Log;
import io.barnabas.net.feature.copy.link.reverse.rules.LogRecord;
import io.barnabas.net.feature.copy.link.reverse.rules.ReverseMachine;
import io.barnabas.net.feature.copy.link.reverse.rules.ReversePlan;
import io.barnabas.net.feature.copy.link.reverse.rules.ReverseSteps;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the steps of one attempt, on the topics that one image has. */
final class NodeSteps implements ReverseSteps {

    private static final Logger LOG = LoggerFactory.getLogger(NodeSteps.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A record with a shortened field is larger, and so is saved alone. */
    private static final long BATCH_BYTES = LongFields.MAX_BYTES;

    /** The partitions that are read at the same time. Each holds up to four chunks of records. */
    private static final int THREADS = 4;

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final MetadataImage image;
    private final Link link;
    private final NewPrimary primary;
    private final Meter meter;
    private final LostWriter lostWriter;

    /** The progress of the attempts for one link. */
    record Meter(AtomicInteger partitionsDone, LongAdder savedBytes) {
        Meter() {
            this(new AtomicInteger(), new LongAdder());
        }
    }

    NodeSteps(
            ReplicaAccess broker,
            MetadataQuorum quorum,
            MetadataImage image,
            Link link,
            NewPrimary primary,
            Meter meter) {
        this.broker = broker;
        this.quorum = quorum;
        this.image = image;
        this.link = link;
        this.primary = primary;
        this.meter = meter;
        this.lostWriter = new LostWriter(broker, quorum);
    }

    /** Returns the machine for all partitions of the link. */
    ReverseMachine machine() throws Blocked {
        return new ReverseMachine(
                this,
                ReversePlan.forks(
                        image, link, primary.topics(), broker.nodeSettings().inForce()),
                BATCH_BYTES);
    }

    private TopicInfo topic(TopicPartition partition) {
        return image.topic(partition.topic()).orElseThrow();
    }

    private NodeInfo leader(TopicInfo topic, int partition) throws Blocked {
        MetadataImage now = broker.image();
        return now.node(broker.leaderOf(topic.id(), partition).leader())
                .orElseThrow(
                        () -> new Blocked(topic.name() + ":" + partition + " has no leader; see 'barnabas status'"));
    }

    @Override
    public TruncationPoint truncationPoint(TopicPartition partition, long offset) throws IOException {
        TopicInfo topic = topic(partition);
        LinkRequest<PointQuestion> request =
                LinkRequest.of(link.name(), new PointQuestion(topic.id(), partition.partition(), offset));
        try {
            Point point = LinkCalls.await(broker.peers()
                    .ask(leader(topic, partition.partition()), AdminApis.LINK_TRUNCATION_POINT, request, TIMEOUT));
            return point.notReady() != null
                    ? new TruncationPoint.NotReady(point.notReady())
                    : new Found(point.generation(), point.endOffset(), point.offset());
        } catch (AdminException e) {
            return new TruncationPoint.NotReady(Causes.message(e));
        }
    }

    @Override
    public void abortTransactions() throws IOException {
        // A former leader must not fence producers that write to these topics after a later failover.
        currentImage();
        new OpenTransactions(broker, link).abort();
    }

    @Override
    public Log old(TopicPartition partition) {
        return local(topic(partition), partition.partition());
    }

    private FetchedLog local(TopicInfo topic, int partition) {
        TopicIdPartition id = new TopicIdPartition(TopicIds.toKafka(topic.id()), partition, topic.name());
        return new FetchedLog("the old cluster", id, broker.recordMemory(), (version, request) -> {
            NodeInfo leader = leader(topic, partition);
            return Waits.IO.get(
                    broker.peers().ask(leader, version, request, TIMEOUT),
                    Causes.failing("node " + leader.id() + " does not respond"));
        });
    }

    @Override
    public Log primary(TopicPartition partition) {
        return primary.log(partition, broker.recordMemory());
    }

    @Override
    public Optional<Log> lost(TopicPartition partition) {
        return LostTopic.find(broker.image(), partition.topic())
                .filter(lost -> partition.partition() < lost.partitions().size())
                .map(lost -> local(lost, partition.partition()))
                .map(log -> from -> Waits.IO.retry(LostWriter.FIRST_ELECTION, () -> log.read(from)));
    }

    @Override
    public long generation(TopicPartition partition) throws IOException {
        return currentImage()
                .partition(topic(partition).id(), partition.partition())
                .orElseThrow(() -> new Blocked(ReverseMachine.name(partition) + " was replaced or deleted"))
                .members()
                .generation();
    }

    /** Returns an image with all that was committed before the call, if the link is unchanged in it. */
    private MetadataImage currentImage() throws IOException {
        ReverseCommands.propose(quorum, MetadataCommand.NOTHING);
        MetadataImage now = broker.image();
        if (!now.links().withId(link.id()).map(Link::ref).equals(Optional.of(link.ref()))) {
            throw new Blocked("the link was changed");
        }
        return now;
    }

    @Override
    public void appendLost(TopicPartition partition, List<LogRecord> records) throws IOException {
        TopicInfo topic = topic(partition);
        lostWriter.append(topic, local(topic, partition.partition()), records);
        records.forEach(record -> meter.savedBytes().add(record.bytes()));
    }

    @Override
    public void lowerOffsets(Map<TopicPartition, Long> ends) throws IOException {
        currentImage();
        try {
            for (OffsetLimits.Moved change : new OffsetLimits(quorum).lowerTo(ends)) {
                LOG.info(
                        "link {}: the offset of group {} in {}:{} is lowered from {} to {}",
                        link.name(),
                        change.group(),
                        change.topic(),
                        change.partition(),
                        change.from(),
                        change.to());
            }
        } catch (ExecutionException e) {
            throw new IOException("the offsets of groups cannot be lowered: " + Causes.message(e), e);
        } catch (InterruptedException e) {
            throw Waits.IO.interrupted(e);
        }
    }

    @Override
    public void truncate(Map<TopicPartition, Found> points) throws IOException {
        recordUnsaved();
        List<PartitionTruncation> truncations = new ArrayList<>();
        Map<UUID, List<Long>> endOffsets = new HashMap<>();

        Set<String> staying = withOlderRecords(points);
        for (UUID id : link.mirrors().keySet()) {
            TopicInfo topic = image.topic(id).orElseThrow();
            List<Found> found = IntStream.range(0, topic.partitions().size())
                    .mapToObj(number -> requireNonNull(points.get(new TopicPartition(topic.name(), number))))
                    .toList();
            if (found.stream().noneMatch(Found::removesRecords)) {
                continue;
            }
            // Without end offsets, removed records never count as mirrored back, and stay set aside.
            if (!staying.contains(topic.name())) {
                endOffsets.put(id, found.stream().map(Found::endOffset).toList());
            }
            if (!TruncationRules.needsNewId(topic)) {
                for (int number = 0; number < found.size(); number++) {
                    Found point = found.get(number);
                    if (point.removesRecords()) {
                        LOG.info(
                                "link {}: truncating {}:{} from offset {} to {}",
                                link.name(),
                                topic.name(),
                                number,
                                point.endOffset(),
                                point.offset());
                        truncations.add(new PartitionTruncation(id, number, point.generation(), point.offset()));
                    }
                }
            } else {
                LOG.info("link {}: replacing {} with an empty topic", link.name(), topic.name());
                List<Long> generations = found.stream().map(Found::generation).toList();
                ReverseCommands.propose(
                        quorum,
                        new LinkCommand.ReplaceMirrorTopic(
                                link.ref(),
                                id,
                                RemovedRecords.replacementId(id, UUID.randomUUID()),
                                generations,
                                endOffsets.getOrDefault(id, List.of())));
            }
        }
        if (!truncations.isEmpty()) {
            ReverseCommands.propose(quorum, new LinkCommand.TruncatePartitions(link.ref(), truncations, endOffsets));
        }
    }

    /** Returns the topics from which a truncation removes records that are neither saved nor on the new primary. */
    private Set<String> withOlderRecords(Map<TopicPartition, Found> points) throws IOException {
        ReverseMachine machine = machine();
        Set<String> truncated = points.entrySet().stream()
                .filter(point -> point.getValue().removesRecords())
                .map(point -> point.getKey().topic())
                .collect(Collectors.toSet());
        Set<String> topics = new HashSet<>();
        for (Map.Entry<TopicPartition, Found> point : points.entrySet()) {
            TopicInfo topic = topic(point.getKey());
            long from = TruncationRules.needsNewId(topic) ? 0 : point.getValue().offset();
            if (truncated.contains(topic.name())
                    && !ScheduleTopics.isSchedule(topic)
                    && from < point.getValue().endOffset()
                    && machine.starts(point.getKey()).hasOlderRecordsFrom(from)) {
                topics.add(topic.name());
            }
        }
        return topics;
    }

    @Override
    public void follow() throws IOException {
        recordUnsaved();
        ReverseCommands.propose(quorum, new LinkCommand.FinishReverse(link.ref(), broker.nowMs()));
    }

    /** Stores which offsets beyond the fork offsets are gone, before a truncation or the link moves the log start offsets. */
    private void recordUnsaved() throws IOException {
        for (Map.Entry<UUID, MirrorTopic> mirror : link.mirrors().entrySet()) {
            TopicInfo topic = image.topic(mirror.getKey()).orElseThrow();
            // A schedule topic deletes the records that it has delivered.
            int partitions =
                    ScheduleTopics.isSchedule(topic) ? 0 : topic.partitions().size();
            for (int number = 0; number < partitions; number++) {
                long fork = mirror.getValue().forkOffset(number).orElse(Long.MAX_VALUE);
                long start = local(topic, number).read(Long.MAX_VALUE).start();
                MirrorGap gap = new MirrorGap(number, MirrorGap.Cause.UNSAVED, fork, start);
                if (start > fork && !mirror.getValue().gaps().contains(gap)) {
                    LOG.warn(
                            "link {}: offsets {} to {} of {}:{} were deleted before the reverse could save them",
                            link.name(),
                            fork,
                            start - 1,
                            topic.name(),
                            number);

                    ReverseCommands.propose(quorum, new LinkCommand.RecordMirrorGap(link.ref(), topic.id(), gap));
                }
            }
        }
    }

    /** After the first failure no further partition is begun. */
    @Override
    public <T> Map<TopicPartition, T> forEach(Collection<TopicPartition> partitions, Work<T> work) throws IOException {
        Queue<TopicPartition> left = new ConcurrentLinkedQueue<>(partitions);
        Map<TopicPartition, T> results = new ConcurrentHashMap<>();
        List<Future<?>> workers = new ArrayList<>();
        meter.partitionsDone().set(0);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < THREADS; i++) {
                workers.add(threads.submit(() -> {
                    try {
                        for (TopicPartition partition; (partition = left.poll()) != null; ) {
                            results.put(partition, work.on(partition));
                            meter.partitionsDone().incrementAndGet();
                        }
                        return null;
                    } finally {
                        left.clear();
                    }
                }));
            }
        }
        for (Future<?> worker : workers) {
            if (worker.state() == Future.State.FAILED) {
                throw worker.exceptionNow() instanceof IOException failure
                        ? failure
                        : new IOException(worker.exceptionNow().toString(), worker.exceptionNow());
            }
        }
        if (results.size() < partitions.size()) {
            throw new InterruptedIOException("the node is stopping");
        }
        return results;
    }
}
