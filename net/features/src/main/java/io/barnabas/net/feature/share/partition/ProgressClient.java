package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.report.ShareStates;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.share.rules.ProgressWrite;
import io.barnabas.net.feature.share.rules.ShareLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Reads and writes the state of share groups (start offset and delivery states) at the groups' coordinators. While a
 * coordinator moves to another node, requests are repeated for as long as a client may be expected to wait.
 */
final class ProgressClient {

    private static final short READ_VERSION = 0;
    private static final short WRITE_VERSION = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long PAUSE_MS = 50;

    /** The progress of an ordered queue takes up to 30 MB on its way. More at once would all time out, and be asked for again. */
    private static final int ORDERED_AT_ONCE = 2;

    private final PeerAccess broker;
    private final Semaphore orderedTurns = new Semaphore(ORDERED_AT_ONCE, true);

    ProgressClient(PeerAccess broker) {
        this.broker = broker;
    }

    /**
     * The state that a partition's leader reads when it takes a share group's partition over.
     *
     * @param startOffset -1 when the group has not begun with the partition yet
     */
    record Taken(Errors error, int stateEpoch, long startOffset, List<ShareLedger.KnownRun> known) {

        private static Taken failed(Errors error) {
            return new Taken(error, 0, -1, List.of());
        }
    }

    /**
     * Takes a partition over: the coordinator then refuses writes by leaders of earlier epochs. Never fails.
     *
     * @param isWanted whether the caller still needs the result when its turn has come
     */
    CompletableFuture<Taken> take(SharePlace place, int leaderEpoch, BooleanSupplier isWanted) {
        return inTurn(
                place,
                () -> isWanted.getAsBoolean()
                        ? take(place, leaderEpoch, System.nanoTime())
                        : CompletableFuture.completedFuture(Taken.failed(Errors.SHARE_SESSION_NOT_FOUND)));
    }

    private CompletableFuture<Taken> inTurn(SharePlace place, Supplier<CompletableFuture<Taken>> take) {
        if (!ShareSettings.of(broker, place.group()).isOrdered()) {
            return take.get();
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    orderedTurns.acquireUninterruptibly();
                    try {
                        return take.get().join();
                    } finally {
                        orderedTurns.release();
                    }
                },
                Thread::startVirtualThread);
    }

    private CompletableFuture<Taken> take(SharePlace place, int leaderEpoch, long sinceNs) {
        var request = new ReadShareGroupStateRequestData()
                .setGroupId(place.group())
                .setTopics(List.of(new ReadShareGroupStateRequestData.ReadStateData()
                        .setTopicId(id(place))
                        .setPartitions(List.of(new ReadShareGroupStateRequestData.PartitionData()
                                .setPartition(place.partition())
                                .setLeaderEpoch(leaderEpoch)))));
        return ask(
                place.group(),
                sinceNs,
                READ_VERSION,
                request,
                ProgressClient::taken,
                Taken::error,
                Taken.failed(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    private static Taken taken(ApiMessage response) {
        var result = ((ReadShareGroupStateResponseData) response)
                .results()
                .getFirst()
                .partitions()
                .getFirst();
        List<ShareLedger.KnownRun> known = new ArrayList<>();
        for (var batch : result.stateBatches()) {
            known.add(new ShareLedger.KnownRun(
                    batch.firstOffset(),
                    batch.lastOffset(),
                    ShareStates.deliveries(batch),
                    batch.deliveryState() != ShareStates.AVAILABLE,
                    batch.deliveryCount() >= ShareStates.REJECTED));
        }
        return new Taken(Errors.forCode(result.errorCode()), result.stateEpoch(), result.startOffset(), known);
    }

    /** The result of a write, with the state epoch for the next one. */
    record Written(Errors error, int stateEpoch) {}

    /**
     * Writes the group's state in the partition to the coordinator. Never fails.
     *
     * <p>An unanswered attempt could still arrive after later writes, and undo them. So the next attempt has a new state epoch.
     *
     * @param sinceNs when the oldest acknowledgement that waits for this write arrived. Retries end early enough to answer it within
     *     the client's default {@code request.timeout.ms} of 30 s, after which the client would drop the connection
     */
    CompletableFuture<Written> write(
            SharePlace place, long sinceNs, int stateEpoch, int leaderEpoch, ProgressWrite write) {
        var request = new WriteShareGroupStateRequestData()
                .setGroupId(place.group())
                .setTopics(List.of(new WriteShareGroupStateRequestData.WriteStateData()
                        .setTopicId(id(place))
                        .setPartitions(List.of(encoded(write)
                                .setPartition(place.partition())
                                .setStateEpoch(stateEpoch)
                                .setLeaderEpoch(leaderEpoch)))));

        return ask(
                        place.group(),
                        sinceNs,
                        WRITE_VERSION,
                        request,
                        ProgressClient::errorOf,
                        error -> error,
                        Errors.NETWORK_EXCEPTION)
                .thenCompose(error -> error == Errors.NETWORK_EXCEPTION && System.nanoTime() - sinceNs < RETRY_NS
                        ? writeInNextEpoch(place, sinceNs, stateEpoch + 1, leaderEpoch, write)
                        : CompletableFuture.completedFuture(new Written(error, stateEpoch)));
    }

    /** Any other epoch than the next one shows that the progress may have been reset, or taken over, in between. */
    private CompletableFuture<Written> writeInNextEpoch(
            SharePlace place, long sinceNs, int nextEpoch, int leaderEpoch, ProgressWrite write) {
        return inTurn(
                        place,
                        () -> System.nanoTime() - sinceNs < RETRY_NS
                                ? take(place, leaderEpoch, sinceNs)
                                : CompletableFuture.completedFuture(Taken.failed(Errors.COORDINATOR_NOT_AVAILABLE)))
                .thenCompose(taken -> taken.error() == Errors.NONE && taken.stateEpoch() == nextEpoch
                        ? write(place, sinceNs, nextEpoch, leaderEpoch, write)
                        : CompletableFuture.completedFuture(new Written(Errors.FENCED_STATE_EPOCH, nextEpoch)));
    }

    private WriteShareGroupStateRequestData.PartitionData encoded(ProgressWrite write) {
        var data = new WriteShareGroupStateRequestData.PartitionData().setStartOffset(write.startOffset());

        for (ShareLedger.KnownRun run : write.runs()) {
            data.stateBatches()
                    .add(new WriteShareGroupStateRequestData.StateBatch()
                            .setFirstOffset(run.firstOffset())
                            .setLastOffset(run.lastOffset())
                            .setDeliveryState(run.done() ? ShareStates.ACKNOWLEDGED : ShareStates.AVAILABLE)
                            .setDeliveryCount(
                                    (short) (run.deliveries() + (run.rejected() ? ShareStates.REJECTED : 0))));
        }
        if (!write.isWhole()) {
            Tags.SHARE_CHANGES.put(data, "");
        }
        return data;
    }

    private static Errors errorOf(ApiMessage response) {
        return Errors.forCode(((WriteShareGroupStateResponseData) response)
                .results()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode());
    }

    private static Uuid id(SharePlace place) {
        return TopicIds.toKafka(place.topicId());
    }

    private <T> CompletableFuture<T> ask(
            String group,
            long sinceNs,
            short version,
            ApiMessage request,
            Function<ApiMessage, T> reading,
            Function<T, Errors> error,
            T unanswered) {
        long untilNs = sinceNs + RETRY_NS;
        Supplier<CompletableFuture<T>> once = () -> {
            Optional<NodeInfo> coordinator =
                    broker.image().node(broker.image().coordinator(group).nodeId());
            return coordinator.isEmpty()
                    ? CompletableFuture.completedFuture(unanswered)
                    : broker.peers()
                            .ask(coordinator.get(), version, request, TIMEOUT)
                            .thenApply(reading)
                            .exceptionally(lost -> unanswered);
        };
        return again(once, error, untilNs);
    }

    private static <T> CompletableFuture<T> again(
            Supplier<CompletableFuture<T>> once, Function<T, Errors> error, long untilNs) {
        return once.get().thenCompose(answer -> {
            boolean later = switch (error.apply(answer)) {
                case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> true;
                default -> false;
            };
            return later && System.nanoTime() - untilNs < 0
                    ? CompletableFuture.supplyAsync(
                                    () -> again(once, error, untilNs),
                                    CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS))
                            .thenCompose(next -> next)
                    : CompletableFuture.completedFuture(answer);
        });
    }
}
