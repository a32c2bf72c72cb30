package io.barnabas.net.broker.transaction;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.group.TransactionMarkers;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.transaction.TransactionEnding;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.proto.EndedTransactionMessage;
import io.barnabas.net.proto.MarkersAnswer;
import io.barnabas.net.proto.MarkersQuestion;
import io.barnabas.net.proto.PeerQuery;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.NotAvailableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends transaction markers to the leaders of the transactions' partitions, one request per node for transactions that were
 * decided together. Partitions without a leader, and those whose leader has changed, are tried again until their marker is
 * written.
 */
public final class MarkerWriter implements TransactionMarkers {

    private static final Logger LOG = LoggerFactory.getLogger(MarkerWriter.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long FIRST_RETRY_MS = 10;
    private static final long LAST_RETRY_MS = 500;

    private final int nodeId;
    private final MetadataQuorum quorum;
    private final Leaders leaders;
    private final LedPartitions here;
    private final PeerRpc nodes;
    private final ScheduledExecutorService timer;
    private final Map<Integer, Told> told = new ConcurrentHashMap<>();

    /** Finds the leader of a partition. */
    @FunctionalInterface
    public interface Leaders {

        /** Returns the leader's node id, or -1. */
        int of(TransactionPartition partition);
    }

    /** @param timer runs the requests and their retries */
    public MarkerWriter(
            int nodeId,
            MetadataQuorum quorum,
            Leaders leaders,
            LedPartitions here,
            PeerRpc nodes,
            ScheduledExecutorService timer) {
        this.nodeId = nodeId;
        this.quorum = quorum;
        this.leaders = leaders;
        this.here = here;
        this.nodes = nodes;
        this.timer = timer;
    }

    @Override
    public CompletableFuture<Void> write(int shard, long coordinatorEpoch, TransactionEnding ending) {
        Ending begun = new Ending(shard, coordinatorEpoch, ending);
        begun.tell(ending.partitions());
        return begun.done;
    }

    /** One transaction that is decided, until all its partitions have their marker. */
    private final class Ending {

        private final int shard;
        private final long coordinatorEpoch;
        private final TransactionEnding decided;
        private final Set<TransactionPartition> untold;
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private long retryMs = FIRST_RETRY_MS;

        Ending(int shard, long coordinatorEpoch, TransactionEnding decided) {
            this.shard = shard;
            this.coordinatorEpoch = coordinatorEpoch;
            this.decided = decided;
            this.untold = new HashSet<>(decided.partitions());
        }

        void tell(Set<TransactionPartition> partitions) {
            if (done.isDone()) {
                return;
            }
            Map<Integer, Set<TransactionPartition>> byLeader = new HashMap<>();
            Set<TransactionPartition> gone = new HashSet<>();
            Set<TransactionPartition> kept = new HashSet<>();
            MetadataImage image = quorum.image();
            for (TransactionPartition partition : partitions) {
                if (image.keptTopics().topic(partition.topicId()).isPresent()) {
                    kept.add(partition);
                } else if (image.topic(partition.topicId()).isEmpty()) {
                    // The topic is deleted: this node has applied all metadata from before the transaction's decision.
                    gone.add(partition);
                } else {
                    byLeader.computeIfAbsent(leaders.of(partition), node -> new HashSet<>())
                            .add(partition);
                }
            }
            told(gone, Set.of());
            if (!kept.isEmpty()) {
                keep(kept);
            }
            byLeader.forEach((leader, led) -> {
                if (leader < 0 || quorum.image().node(leader).isEmpty()) {
                    told(Set.of(), led);
                } else {
                    told.computeIfAbsent(leader, Told::new).add(new Letter(this, led));
                }
            });
        }

        /** Stores the marker for partitions that may be undeleted, in which the transaction would stay open for ever. */
        private void keep(Set<TransactionPartition> partitions) {
            KeptTopics.Marker marker = new KeptTopics.Marker(
                    decided.marker().id(),
                    decided.marker().epoch(),
                    decided.isEpochNew(),
                    decided.number(),
                    decided.committed());
            List<UUID> ids = partitions.stream()
                    .map(one -> PartitionIds.of(one.topicId(), one.partition()))
                    .toList();
            Callbacks.whenComplete(quorum.propose(new KeptTopicCommand.KeepMarker(marker, ids)), (result, _) -> {
                boolean isStored = result instanceof CommandResult.Accepted;
                told(isStored ? partitions : Set.of(), isStored ? Set.of() : partitions);
            });
        }

        /** Takes note of the partitions that have their marker, and sends the markers of the others again later. */
        void told(Set<TransactionPartition> ended, Set<TransactionPartition> again) {
            long waitMs;
            synchronized (this) {
                untold.removeAll(ended);
                if (untold.isEmpty()) {
                    done.complete(null);
                    return;
                }
                waitMs = retryMs;
                retryMs = again.isEmpty() ? retryMs : Math.min(LAST_RETRY_MS, 2 * retryMs);
            }
            if (!again.isEmpty()) {
                later(() -> tell(again), waitMs);
            }
        }

        EndedTransactionMessage message(Set<TransactionPartition> partitions) {
            return EndedTransactionMessage.newBuilder()
                    .setShard(shard)
                    .setCoordinatorEpoch(coordinatorEpoch)
                    .setProducerId(decided.marker().id())
                    .setProducerEpoch(decided.marker().epoch())
                    .setEpochIsNew(decided.isEpochNew())
                    .setNumber(decided.number())
                    .setCommitted(decided.committed())
                    .addAllTopics(PeerRpcCodec.partitions(partitions))
                    .build();
        }
    }

    /** The partitions of one transaction that a node leads. */
    private record Letter(Ending ending, Set<TransactionPartition> partitions) {}

    /** A node that leads partitions. Gathers the markers of transactions that are decided together into one request. */
    private final class Told {

        private final int node;
        private List<Letter> gathered = new ArrayList<>();

        Told(int node) {
            this.node = node;
        }

        void add(Letter letter) {
            synchronized (this) {
                gathered.add(letter);
                if (gathered.size() > 1) {
                    return;
                }
            }
            later(this::send, 0);
        }

        private void send() {
            List<Letter> letters;
            synchronized (this) {
                letters = gathered;
                gathered = new ArrayList<>();
            }
            MarkersQuestion.Builder markers = MarkersQuestion.newBuilder();
            letters.forEach(letter -> markers.addTransactions(letter.ending().message(letter.partitions())));
            Callbacks.whenComplete(ask(markers.build()), (answer, error) -> {
                for (int i = 0; i < letters.size(); i++) {
                    Letter letter = letters.get(i);
                    Set<TransactionPartition> again = error == null
                            ? PeerRpcCodec.partitions(answer.getTransactions(i).getTopicsList())
                            : letter.partitions();
                    Set<TransactionPartition> ended = new HashSet<>(letter.partitions());
                    ended.removeAll(again);
                    letter.ending().told(ended, again);
                }
            });
        }

        private CompletableFuture<MarkersAnswer> ask(MarkersQuestion markers) {
            if (node == nodeId) {
                return here.end(markers);
            }
            ByteBuffer question = PeerQuery.newBuilder()
                    .setMarkers(markers)
                    .build()
                    .toByteString()
                    .asReadOnlyByteBuffer();
            return quorum.image()
                    .node(node)
                    .map(info -> nodes.ask(node, info.partitionAddress(), question, TIMEOUT))
                    .orElseGet(() -> CompletableFuture.failedFuture(
                            new NotAvailableException("node " + node + " has left the cluster")))
                    .thenApply(MarkerWriter::parsed);
        }
    }

    private void later(Runnable task, long afterMs) {
        try {
            timer.schedule(task, afterMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("this node is stopping; the next coordinator writes the markers", e);
        }
    }

    private static MarkersAnswer parsed(ByteBuffer answer) {
        try {
            return MarkersAnswer.parseFrom(answer);
        } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(e);
        }
    }
}
