package io.barnabas.cli.follow;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.records.Tail;
import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.RangeReader;
import io.barnabas.net.common.compare.rules.RecordTally.Range;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.mirror.Destination;
import io.barnabas.net.feature.copy.mirror.rules.Overlap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The copies in this cluster as {@link Destination}s, reached by the Kafka protocol. One thread reads their ends, and one for each
 * leader appends; each takes all the work that has gathered meanwhile.
 */
final class RemoteCopies implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int REQUEST_BYTES = 16 << 20;

    private final ClusterReader here;
    private final BiConsumer<TopicPartition, Destination.Removed> removals;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("copy-", 0).factory());
    private final BlockingQueue<TailRead> reads = new LinkedBlockingQueue<>();
    private final Map<Node, Writer> writers = new ConcurrentHashMap<>();
    private volatile Layout layout = new Layout(Map.of(), Set.of());

    private record Layout(Map<TopicPartition, Node> leaders, Set<String> compacted) {}

    private record TailRead(TopicPartition id, CompletableFuture<Destination.Tail> tail) {}

    private record Append(TopicPartition id, CopiedBatches batches, CompletableFuture<Void> committed) {}

    /** @param removals receives the records that the other cluster has removed before they were copied, on any thread */
    RemoteCopies(ClusterReader here, BiConsumer<TopicPartition, Destination.Removed> removals) {
        this.here = here;
        this.removals = removals;
        threads.execute(this::readTails);
    }

    /** Notes the leaders of the copies, and the topics that are compacted. */
    void seen(Map<TopicPartition, Node> leaders, Set<String> compacted) {
        layout = new Layout(leaders, compacted);
    }

    Destination of(TopicPartition id) {
        return new Destination() {
            @Override
            public CompletableFuture<Tail> tail() {
                TailRead read = new TailRead(id, new CompletableFuture<>());
                if (!layout.leaders().containsKey(id)) {
                    return noLeader();
                }
                reads.add(read);
                return read.tail();
            }

            @Override
            public CompletableFuture<Void> note(Removed removed) {
                removals.accept(id, removed);
                return CompletableFuture.completedFuture(null);
            }

            @Override
            public CompletableFuture<Void> append(CopiedBatches batches, Runnable released) {
                Node leader = layout.leaders().get(id);
                Append append = new Append(id, batches, leader == null ? noLeader() : new CompletableFuture<>());
                if (leader != null) {
                    writers.computeIfAbsent(leader, RemoteCopies.this::startWriter)
                            .queue
                            .add(append);
                }
                return append.committed().whenComplete((_, _) -> released.run());
            }

            @Override
            public int maxBatches() {
                return CopiedBatches.MOST / 2;
            }
        };
    }

    private static <T> CompletableFuture<T> noLeader() {
        return CompletableFuture.failedFuture(new ClusterException("the copied partition has no leader"));
    }

    private void readTails() {
        try {
            while (true) {
                List<TailRead> all = new ArrayList<>(List.of(reads.take()));
                reads.drainTo(all);
                try {
                    read(all);
                } catch (RuntimeException e) {
                    all.forEach(read -> read.tail().completeExceptionally(e));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read(List<TailRead> all) {
        Set<TopicPartition> ids = all.stream().map(TailRead::id).collect(Collectors.toSet());
        Map<TopicPartition, Long> starts = here.cluster().offsets(here.admin(), ids, OffsetSpec.earliest());
        Map<TopicPartition, Range> ranges = new HashMap<>();
        here.cluster().offsets(here.admin(), ids, OffsetSpec.latest()).forEach((id, end) -> {
            long from = Math.max(requireNonNull(starts.get(id)), end - Overlap.OFFSETS);
            ranges.put(id, new Range(from, end, layout.compacted().contains(id.topic())));
        });
        Map<TopicPartition, Map<Long, Long>> hashes = new HashMap<>();
        Map<TopicPartition, String> failures;
        try (RangeReader reader = new RangeReader(here.cluster())) {
            failures = reader.read(
                    ranges,
                    (id, record) ->
                            hashes.computeIfAbsent(id, _ -> new HashMap<>()).put(record.offset(), record.hash()));
        }
        for (TailRead read : all) {
            Range range = requireNonNull(ranges.get(read.id()));
            String failure = failures.get(read.id());
            if (failure == null) {
                read.tail()
                        .complete(new Destination.Tail(
                                range.from(), range.to(), range.compacted(), hashes.getOrDefault(read.id(), Map.of())));
            } else {
                read.tail()
                        .completeExceptionally(new ClusterException("its last records cannot be compared: " + failure));
            }
        }
    }

    private Writer startWriter(Node leader) {
        Writer writer = new Writer(leader);
        threads.execute(writer);
        return writer;
    }

    /** Appends to the copies that one node leads, in the order of the calls. */
    private final class Writer implements Runnable {

        private final Node leader;
        private final BlockingQueue<Append> queue = new LinkedBlockingQueue<>();
        private @Nullable KafkaConnection connection;

        Writer(Node leader) {
            this.leader = leader;
        }

        @Override
        public void run() {
            List<Append> waiting = new ArrayList<>();
            try {
                while (!Thread.currentThread().isInterrupted()) {
                    if (waiting.isEmpty()) {
                        waiting.add(queue.take());
                    }
                    queue.drainTo(waiting);
                    send(nextRequest(waiting), waiting);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                disconnect();
            }
        }

        /** Takes the first append of each partition, as far as they fit into a request. */
        private static Map<TopicPartition, Append> nextRequest(List<Append> waiting) {
            Map<TopicPartition, Append> taken = new HashMap<>();
            long bytes = 0;
            for (Iterator<Append> all = waiting.iterator(); all.hasNext(); ) {
                Append append = all.next();
                if (!taken.containsKey(append.id())) {
                    bytes += append.batches().batches().remaining();
                    if (bytes > REQUEST_BYTES && !taken.isEmpty()) {
                        break;
                    }
                    taken.put(append.id(), append);
                    all.remove();
                }
            }
            return taken;
        }

        private void send(Map<TopicPartition, Append> appends, List<Append> waiting) {
            Map<TopicPartition, CopiedBatches> batches = new HashMap<>();
            appends.forEach((id, append) -> batches.put(id, append.batches()));
            try {
                if (connection == null) {
                    connection = here.cluster().connect(leader, TIMEOUT);
                }
                ProduceResponseData response = connection.call(
                        ApiKeys.PRODUCE,
                        Copies.PRODUCE_VERSION,
                        Copies.produce(batches, TIMEOUT),
                        ProduceResponseData.class);
                response.responses()
                        .forEach(topic -> topic.partitionResponses()
                                .forEach(partition -> answer(
                                        requireNonNull(
                                                appends.get(new TopicPartition(topic.name(), partition.index()))),
                                        partition)));
            } catch (IOException | RuntimeException e) {
                disconnect();
                ClusterException failure = new ClusterException(leader.host() + ":" + leader.port()
                        + " does not answer: " + here.cluster().describe(e));
                waiting.addAll(appends.values());
                waiting.forEach(append -> append.committed().completeExceptionally(failure));
                waiting.clear();
            }
        }

        private static void answer(Append append, ProduceResponseData.PartitionProduceResponse partition) {
            Errors error = Errors.forCode(partition.errorCode());
            if (error == Errors.NONE) {
                append.committed().complete(null);
            } else {
                append.committed()
                        .completeExceptionally(new ClusterException(
                                Optional.ofNullable(partition.errorMessage()).orElse(error.message())));
            }
        }

        private void disconnect() {
            if (connection != null) {
                connection.close();
                connection = null;
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
