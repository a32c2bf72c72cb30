package io.barnabas.net.feature.copy.link.failover;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.recordio.PartitionReader.Batches;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.common.compare.RangeReader.Listener;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.batch.SourceBatches;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import io.barnabas.net.feature.copy.mirror.MirrorProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;

/**
 * Counts the records of some partitions of the source, for the comparison of a drain. It streams them, whereas Kafka's consumer
 * would hold them decompressed in the node's heap.
 */
final class SourceTallies {

    /** The last version of Fetch in which topics have names. */
    private static final short FETCH_VERSION = 12;

    private static final int PARTITION_BYTES = 1 << 20;
    private static final int RESPONSE_BYTES = 16 << 20;
    private static final int WAIT_MS = 20;
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The time without progress in any partition after which reading is given up. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final SourceTopics source;
    private final RecordMemory memory;
    private final Map<TopicPartition, RecordTally> tallies;
    private final Listener progress;

    /** The next offset of each partition that is still being read. */
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    private final Map<TopicPartition, String> failures = new HashMap<>();
    private long progressNs = System.nanoTime();

    SourceTallies(
            SourceTopics source, RecordMemory memory, Map<TopicPartition, RecordTally> tallies, Listener progress) {
        this.source = source;
        this.memory = memory;
        this.tallies = tallies;
        this.progress = progress;
        tallies.forEach((id, tally) -> {
            if (!tally.range().isEmpty()) {
                positions.put(id, tally.range().from());
            }
        });
    }

    /** Reads and describes the range of each tally, and returns the partitions that could not be read. */
    Set<TopicPartition> describe(Description into) {
        while (!positions.isEmpty()) {
            try {
                readFromPresentLeaders();
            } catch (IOException e) {
                if (isStalled()) {
                    positions.forEach((id, offset) ->
                            failures.put(id, "offset " + offset + " cannot be read: " + Causes.message(e)));
                    break;
                }
                progress.advanced(0, 0);
                AdminException.WAITS.pause(PAUSE);
            }
        }
        tallies.forEach(into::records);
        failures.forEach((id, reason) -> into.unknown(CopiedItem.partition(id), Description.RECORDS, reason));
        return failures.keySet();
    }

    private boolean isStalled() {
        return System.nanoTime() - progressNs > TIMEOUT.toNanos();
    }

    private void readFromPresentLeaders() throws IOException {
        Map<Node, List<TopicPartition>> led = source.byLeader(
                positions.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        Map<Node, KafkaConnection> connections = new HashMap<>();
        try {
            while (!positions.isEmpty()) {
                led.values().forEach(partitions -> partitions.retainAll(positions.keySet()));
                led.values().removeIf(List::isEmpty);
                if (led.isEmpty() || isStalled()) {
                    throw new IOException(
                            led.isEmpty() ? "the partition has no leader" : "no committed records are returned");
                }
                for (var leader : led.entrySet()) {
                    if (!connections.containsKey(leader.getKey())) {
                        connections.put(
                                leader.getKey(),
                                source.reader().cluster().connect(leader.getKey(), SourceClients.TIMEOUT));
                    }
                    requireNonNull(connections.get(leader.getKey())).send(request(leader.getValue()));
                }
                for (Node leader : led.keySet()) {
                    count((FetchResponseData) requireNonNull(connections.get(leader))
                            .receive()
                            .responseBody()
                            .data());
                }
            }
        } finally {
            connections.values().forEach(KafkaConnection::close);
        }
    }

    private FetchRequest.Builder request(List<TopicPartition> partitions) {
        Map<TopicPartition, FetchRequest.PartitionData> wanted = new LinkedHashMap<>();
        partitions.forEach(id -> wanted.put(
                id,
                new FetchRequest.PartitionData(
                        Uuid.ZERO_UUID,
                        requireNonNull(positions.get(id)),
                        FetchRequest.INVALID_LOG_START_OFFSET,
                        PARTITION_BYTES,
                        Optional.empty())));
        return FetchRequest.Builder.forConsumer(FETCH_VERSION, WAIT_MS, 1, wanted)
                .isolationLevel(IsolationLevel.READ_COMMITTED)
                .setMaxBytes(RESPONSE_BYTES);
    }

    private void count(FetchResponseData response) throws IOException {
        // Lets a drain that was cancelled end, also while the responses are empty.
        progress.advanced(0, 0);
        for (var topic : response.responses()) {
            for (var fetched : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.topic(), fetched.partitionIndex());
                long from = requireNonNull(positions.get(id));
                Errors error = Errors.forCode(fetched.errorCode());
                if (error == Errors.NONE) {
                    count(id, fetched, from);
                } else if (error == Errors.OFFSET_OUT_OF_RANGE) {
                    fail(id, "offset " + from + " is not in the log");
                } else if (error.exception() instanceof RetriableException) {
                    throw new IOException(id + ": " + MirrorProblem.reasonOf(error));
                } else {
                    fail(id, error.message());
                }
            }
        }
    }

    private void count(TopicPartition id, FetchResponseData.PartitionData fetched, long from) {
        RecordTally tally = requireNonNull(tallies.get(id));
        long end = tally.range().to();
        LongAdder bytes = new LongAdder();
        long next;
        try {
            if (fetched.records() instanceof MemoryRecords records) {
                fetched.setRecords(MemoryRecords.readableRecords(SourceBatches.of(records.buffer(), from)));
            }
            next = RecordReader.visit(Batches.of(fetched, from, IsolationLevel.READ_COMMITTED), end, memory, record -> {
                tally.add(RecordTally.Entry.of(record));
                bytes.add(record.length());
                return true;
            });
        } catch (IOException | IllegalArgumentException e) {
            // Another attempt would count some records twice.
            fail(id, String.valueOf(e.getMessage()));
            return;
        }
        if (next > from) {
            progressNs = System.nanoTime();
            positions.compute(id, (_, _) -> next < end ? next : null);
            progress.advanced(Math.min(next, end) - from, bytes.sum());
        }
    }

    private void fail(TopicPartition id, String reason) {
        positions.remove(id);
        failures.put(id, reason);
    }
}
