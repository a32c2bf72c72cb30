package io.barnabas.net.broker.recordio;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Reads a partition from its leader, as a consumer would. */
record LeaderReader(PeerAccess broker, TopicInfo topic, int partition, Duration timeout, IsolationLevel isolation)
        implements PartitionReader {

    /** The last version of Fetch in which topics have names. */
    private static final short FETCH_VERSION = 12;

    private static final short OFFSETS_VERSION = 7;
    private static final long EARLIEST = -2;
    private static final long LATEST = -1;
    private static final int NO_SESSION = -1;
    private static final int CLIENT = -1;
    private static final int DOWNLOAD_WAIT_MS = 250;

    LeaderReader(PeerAccess broker, TopicInfo topic, int partition, Duration timeout) {
        this(broker, topic, partition, timeout, IsolationLevel.READ_COMMITTED);
    }

    @Override
    public Bounds bounds() throws IOException {
        // ListOffsets would wait for the manifest, without which the local records can still be read.
        Optional<RemoteCondition> remote = remote();
        return new Bounds(remote.isPresent() ? remote.get().startOffset() : offset(EARLIEST), offset(LATEST));
    }

    @Override
    public long end() throws IOException {
        return offset(LATEST);
    }

    @Override
    public long offsetAt(long timeMs) throws IOException {
        Optional<RemoteCondition> unread = remote().filter(remote -> !remote.knowsStart());
        if (unread.flatMap(remote -> remote.status().readFailure()).isPresent()) {
            throw waiting("the search by time", unread);
        }
        long found = offset(timeMs);
        return found < 0 ? offset(LATEST) : found;
    }

    private long offset(long timestamp) throws IOException {
        var answer = (ListOffsetsResponseData) ask(
                OFFSETS_VERSION,
                new ListOffsetsRequestData()
                        .setReplicaId(CLIENT)
                        .setTopics(List.of(new ListOffsetsTopic()
                                .setName(topic.name())
                                .setPartitions(List.of(new ListOffsetsPartition()
                                        .setPartitionIndex(partition)
                                        .setTimestamp(timestamp))))));
        var found = answer.topics().getFirst().partitions().getFirst();
        if (found.errorCode() == Errors.KAFKA_STORAGE_ERROR.code() && isTiered()) {
            throw waiting("the search for an offset", remote());
        }
        require(found.errorCode());
        return found.offset();
    }

    @Override
    public Batches read(long from, int bytes, Reservation memory) throws IOException {
        // The size of the response is not known before it is in memory.
        int expected = Math.max(
                bytes,
                TopicConfigs.resolve(topic.configs(), broker.nodeSettings().inForce())
                        .maxMessageBytes());
        memory.reserve(expected);
        long deadlineNs = System.nanoTime() + timeout.toNanos() * 3 / 4;
        Optional<Batches> batches = fetch(from, bytes, 0);
        while (batches.isEmpty()) {
            // Others get their turn while the download lasts.
            memory.reserve(expected);
            batches = fetch(from, bytes, DOWNLOAD_WAIT_MS);
            Optional<RemoteCondition> remote = batches.isEmpty() ? remote() : Optional.empty();
            boolean hasFailed =
                    remote.flatMap(known -> known.status().readFailure()).isPresent();
            if (hasFailed || (batches.isEmpty() && System.nanoTime() - deadlineNs > 0)) {
                throw waiting("offset " + from, remote);
            }
        }
        return batches.get();
    }

    private boolean isTiered() {
        return StorageLayout.dependsOnStore(broker.image(), topic);
    }

    /** Asks the leader for the condition of a tiered partition; empty for other partitions. */
    private Optional<RemoteCondition> remote() throws IOException {
        if (!isTiered()) {
            return Optional.empty();
        }
        TopicPartition id = new TopicPartition(topic.name(), partition);
        var answer = (DescribeLogDirsResponseData)
                ask(ReplicaCondition.FIRST_VERSION, ReplicaCondition.request(List.of(id)));
        return Optional.ofNullable(RemoteCondition.in(answer).get(id));
    }

    private IOException waiting(String what, Optional<RemoteCondition> remote) {
        return new IOException(topic.name() + "-" + partition + ": " + what + " is waiting for remote storage"
                + remote.flatMap(RemoteCondition::readTrouble)
                        .map(cause -> ": " + cause)
                        .orElse(""));
    }

    /** Returns batches; empty when they are still to be downloaded. */
    private Optional<Batches> fetch(long from, int bytes, int waitMs) throws IOException {
        var answer = (FetchResponseData) ask(
                FETCH_VERSION,
                new FetchRequestData()
                        .setSessionEpoch(NO_SESSION)
                        .setMaxWaitMs(waitMs)
                        .setMinBytes(1)
                        .setMaxBytes(bytes)
                        .setIsolationLevel(isolation.id())
                        .setTopics(List.of(new FetchTopic()
                                .setTopic(topic.name())
                                .setPartitions(List.of(new FetchPartition()
                                        .setPartition(partition)
                                        .setFetchOffset(from)
                                        .setPartitionMaxBytes(bytes))))));
        require(answer.errorCode());
        var read = answer.responses().getFirst().partitions().getFirst();
        if (read.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
            return Optional.of(Batches.none(Math.max(from, bounds().start())));
        }
        require(read.errorCode());
        Batches batches = Batches.of(read, from, isolation);
        boolean isLoading = !batches.bytes().hasRemaining() && from < batches.end() && isTiered();
        return isLoading ? Optional.empty() : Optional.of(batches);
    }

    private ApiMessage ask(short version, ApiMessage request) throws IOException {
        int leader = broker.leaderOf(topic.id(), partition).leader();
        NodeInfo node = broker.image()
                .node(leader)
                .orElseThrow(() -> new IOException(topic.name() + "-" + partition + " currently has no leader"));
        try {
            return broker.peers().ask(node, version, request, timeout).join();
        } catch (CompletionException e) {
            throw new IOException("node " + leader + " does not respond: " + Causes.message(e), e);
        }
    }

    private void require(short error) throws IOException {
        if (error != Errors.NONE.code()) {
            throw new IOException(topic.name() + "-" + partition + ": "
                    + Errors.forCode(error).message());
        }
    }
}
