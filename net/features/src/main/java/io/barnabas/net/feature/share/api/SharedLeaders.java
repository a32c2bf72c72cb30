package io.barnabas.net.feature.share.api;

import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.Partitions;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.share.partition.ShareSession;
import io.barnabas.net.feature.share.partition.ShareSession.Wanted;
import io.barnabas.net.feature.share.partition.SharedPartition;
import io.barnabas.net.feature.share.rules.Acknowledgement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Finds the partitions that share group members name in requests, if this node leads them. */
final class SharedLeaders {

    private static final int ANY_EPOCH = -1;

    private final Partitions partitions;

    SharedLeaders(ReplicaAccess broker) {
        this.partitions = new Partitions(broker);
    }

    /** The result of a lookup. */
    sealed interface Lookup {
        /** The partition, led by this node. */
        record Here(SharedPartition partition) implements Lookup {}

        /** This node cannot serve the partition. */
        record Not(Errors error, Leadership leader) implements Lookup {}
    }

    Lookup find(RequestContext context, ShareSession session, Wanted wanted) {
        return switch (partitions.leader(
                context.access().now(),
                Operation.READ,
                TopicIds.toKafka(wanted.topicId()),
                "",
                wanted.partition(),
                ANY_EPOCH)) {
            case Partitions.Lookup.Not not -> new Lookup.Not(not.error(), not.leader());
            case Partitions.Lookup.View _ ->
                new Lookup.Not(Errors.INVALID_TOPIC_EXCEPTION, new Leadership(-1, -1, false));
            case Partitions.Lookup.Led led -> new Lookup.Here(session.partition(wanted, led.replica(), led.epoch()));
        };
    }

    /**
     * The outcome of a member's acknowledgements for a partition.
     *
     * @param leader the partition's present leader, if known
     */
    record Outcome(Wanted partition, Errors error, Optional<Leadership> leader) {}

    /** Applies a member's acknowledgements. */
    CompletableFuture<Outcome> acknowledge(
            RequestContext context, ShareSession session, Wanted wanted, Acknowledgements acknowledgements) {
        Optional<List<Acknowledgement>> said = acknowledgements.said();
        if (said.isEmpty()) {
            return CompletableFuture.completedFuture(new Outcome(wanted, Errors.INVALID_REQUEST, Optional.empty()));
        }
        return switch (find(context, session, wanted)) {
            case Lookup.Not not ->
                CompletableFuture.completedFuture(new Outcome(wanted, not.error(), Optional.of(not.leader())));
            case Lookup.Here here ->
                here.partition()
                        .acknowledge(session.member(), said.get())
                        .thenApply(error -> new Outcome(wanted, error, Optional.empty()));
        };
    }
}
