package io.barnabas.cli.restore;

import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.batch.RecordSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The copy of partitions' records into the target, {@linkplain OpenPartitions many partitions at once}.
 * A copy accepts only batches that follow its last record, so none is lost or doubled when a request is repeated.
 */
final class RecordCopy implements AutoCloseable {

    /** The requests in flight to the target. Each has a copy of its records in the heap, and its thread keeps one outside. */
    private static final int SENDERS = 8;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final TargetCluster target;
    private final Runnable requireSameTopics;
    private final Notes notes;
    private final Map<Node, Queue<KafkaConnection>> idle = new ConcurrentHashMap<>();
    private final Map<String, List<TopicPartitionInfo>> layouts = new ConcurrentHashMap<>();
    private final ExecutorService senders = Executors.newFixedThreadPool(
            SENDERS, Thread.ofPlatform().daemon().name("send-", 0).factory());
    private final ExecutorService scanners = Executors.newVirtualThreadPerTaskExecutor();
    private final LongAdder sentBytes = new LongAdder();
    private volatile long totalBytes;

    /** @param requireSameTopics throws when a copy was deleted meanwhile */
    RecordCopy(TargetCluster target, Runnable requireSameTopics, Notes notes) {
        this.requireSameTopics = requireSameTopics;
        this.target = target;
        this.notes = notes;
    }

    /**
     * Copies what the partitions still lack; returns the bytes that were sent.
     *
     * @param tallies takes the records, in their {@code ranges}, of each partition that is copied from its beginning
     */
    long copy(
            List<RestorePlan.Partition> partitions,
            BackupTallies tallies,
            Function<RestorePlan.Partition, RecordTally.Range> ranges) {
        Map<TopicPartition, Long> ends = target.endOffsets(
                partitions.stream().map(RestorePlan.Partition::id).toList());
        ToLongFunction<RestorePlan.Partition> endOf = partition -> Objects.requireNonNull(ends.get(partition.id()));
        totalBytes = partitions.stream()
                .mapToLong(partition -> partition.backup().bytesFrom(endOf.applyAsLong(partition)))
                .sum();
        showProgress();
        OpenPartitions.IN_HEAP.read(
                partitions,
                ranges,
                partition -> new Line(partition.id())
                        .copy(
                                partition.backup(),
                                endOf.applyAsLong(partition),
                                () -> tallies.begin(partition.id(), ranges.apply(partition))));
        return sentBytes.sum();
    }

    private void showProgress() {
        notes.progress().show("Restoring records", Work.ofBytes(sentBytes.sum(), totalBytes));
    }

    /** Appends batches that are not in the backup. */
    void append(TopicPartition partition, CopiedBatches batches) {
        if (!new Line(partition).send(batches)) {
            throw new CommandFailedException(
                    PartitionRef.name(partition) + " has grown unexpectedly; check whether another restore is running");
        }
    }

    /** The copy of one partition. */
    private final class Line {
        private final TopicPartition id;

        private OptionalLong failingSinceNs = OptionalLong.empty();

        Line(TopicPartition id) {
            this.id = id;
        }

        void copy(RecordSource backup, long copyEnd, Supplier<BackupTallies.Scan> scans)
                throws IOException, ExecutionException, InterruptedException {
            for (long end = copyEnd; !copyFrom(backup, end, end == 0 ? Optional.of(scans.get()) : Optional.empty()); ) {
                pause("the partition's end offset has moved");
                end = Objects.requireNonNull(target.endOffsets(List.of(id)).get(id));
            }
        }

        /** Returns false when the copy ends elsewhere, as when an earlier run's last request was still under way. */
        private boolean copyFrom(RecordSource backup, long end, Optional<BackupTallies.Scan> scan)
                throws IOException, ExecutionException, InterruptedException {
            try (RecordSource.Reader reader = new JoinedReader(backup.reader(end))) {
                for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
                    CopiedBatches batches = next.get();
                    Future<CopiedBatches> scanned = scanners.submit(() -> {
                        if (scan.isPresent()) {
                            scan.get().add(batches);
                        }
                        return batches;
                    });
                    boolean isAppended = send(batches);
                    scanned.get();
                    if (!isAppended) {
                        return false;
                    }
                    failingSinceNs = OptionalLong.empty();
                    sentBytes.add(batches.batches().remaining());
                    showProgress();
                }
            }
            scan.ifPresent(BackupTallies.Scan::finish);
            return true;
        }

        private boolean send(CopiedBatches batches) {
            while (true) {
                PartitionProduceResponse answer;
                try {
                    answer = inTurn(batches);
                } catch (IOException e) {
                    pause(Failures.line(e));
                    continue;
                }
                Errors error = Errors.forCode(answer.errorCode());
                if (error == Errors.NONE || error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER) {
                    return error == Errors.NONE;
                }
                String cause = Objects.requireNonNullElse(answer.errorMessage(), error.message());
                if (!(error.exception() instanceof RetriableException)
                        && failingFor().compareTo(target.lag().settings()) > 0) {
                    requireSameTopics.run();
                    throw new CommandFailedException(PartitionRef.name(id) + " rejected the records: " + cause
                            + (error == Errors.MESSAGE_TOO_LARGE
                                    ? "; run the restore again with --config max.message.bytes=BYTES"
                                    : ""));
                }
                pause(cause);
            }
        }

        private PartitionProduceResponse inTurn(CopiedBatches batches) throws IOException {
            try {
                return senders.submit(() -> produce(batches)).get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailedException("interrupted", e);
            } catch (ExecutionException e) {
                switch (e.getCause()) {
                    case IOException cause -> throw cause;
                    case RuntimeException cause -> throw cause;
                    case Error cause -> throw cause;
                    case null, default -> throw new IllegalStateException(e);
                }
            }
        }

        private PartitionProduceResponse produce(CopiedBatches batches) throws IOException {
            Node leader = findLeader();
            if (leader == null) {
                throw new IOException("it has no leader");
            }
            Queue<KafkaConnection> spare = idle.computeIfAbsent(leader, _ -> new ConcurrentLinkedQueue<>());
            KafkaConnection connection = spare.poll();
            if (connection == null) {
                connection = target.cluster().connect(leader, TIMEOUT);
            }
            try {
                ProduceResponseData answer = connection.call(
                        ApiKeys.PRODUCE,
                        Copies.PRODUCE_VERSION,
                        Copies.produce(Map.of(id, batches), TIMEOUT),
                        ProduceResponseData.class);
                spare.add(connection);
                return answer.responses().iterator().next().partitionResponses().getFirst();
            } catch (IOException e) {
                connection.close();
                throw e;
            }
        }

        private @Nullable Node findLeader() throws IOException {
            try {
                // One answer serves all partitions of a topic, until one of them fails.
                List<TopicPartitionInfo> partitions = layouts.get(id.topic());
                if (partitions == null) {
                    partitions =
                            target.cluster().topic(target.admin(), id.topic()).partitions();
                    layouts.put(id.topic(), partitions);
                }
                return id.partition() < partitions.size()
                        ? partitions.get(id.partition()).leader()
                        : null;
            } catch (CommandFailedException e) {
                if (!e.isTransient()) {
                    throw e;
                }
                throw new IOException(Causes.message(e), e);
            }
        }

        private Duration failingFor() {
            failingSinceNs = OptionalLong.of(failingSinceNs.orElseGet(System::nanoTime));
            return Duration.ofNanos(System.nanoTime() - failingSinceNs.getAsLong());
        }

        private void pause(String cause) {
            layouts.remove(id.topic());
            if (failingFor().compareTo(target.lag().settings()) > 0) {
                requireSameTopics.run();
            }
            if (!target.retries().pause(PartitionRef.name(id) + ": " + cause, failingFor())) {
                throw new CommandFailedException(PartitionRef.name(id) + " does not accept records: " + cause);
            }
        }
    }

    @Override
    public void close() {
        senders.shutdownNow();
        scanners.shutdownNow();
        for (Queue<KafkaConnection> spare : idle.values()) {
            for (KafkaConnection connection = spare.poll(); connection != null; connection = spare.poll()) {
                connection.close();
            }
        }
    }
}
