package io.barnabas.net.broker.api.record;

import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.NamedPartitions;
import io.barnabas.net.broker.api.Partitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** ListOffsets: returns the first or last offset of a partition, or the first offset at or after a time. */
public final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData, ListOffsetsResponseData> {

    private static final Logger LOG = LoggerFactory.getLogger(ListOffsetsHandler.class);

    /** The first version whose responses have leader epochs; a response of an older version cannot be written with one. */
    private static final int FIRST_VERSION_WITH_EPOCHS = 4;

    private static final int FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE = 5;

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;

    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    private final ReplicaAccess broker;
    private final Partitions partitions;

    public ListOffsetsHandler(ReplicaAccess broker) {
        this.broker = broker;
        this.partitions = new Partitions(broker);
    }

    @Override
    public CompletionStage<ListOffsetsResponseData> handle(RequestContext context, ListOffsetsRequestData request) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        List<CompletableFuture<?>> queries = new ArrayList<>();
        LeadershipCheck leadership = new LeadershipCheck(broker);
        NamedPartitions twice = twice(request);
        IsolationLevel isolation = PartitionFetcher.isolationOf(request.isolationLevel());
        for (ListOffsetsTopic topic : request.topics()) {
            ListOffsetsTopicResponse answers = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(answers);
            for (ListOffsetsPartition partition : topic.partitions()) {
                ListOffsetsPartitionResponse answer =
                        new ListOffsetsPartitionResponse().setPartitionIndex(partition.partitionIndex());
                answers.partitions().add(answer);
                if (twice.contains(topic.name(), partition.partitionIndex())) {
                    answer.setErrorCode(Errors.INVALID_REQUEST.code());
                } else {
                    queries.add(query(context, isolation, topic.name(), partition, answer, leadership));
                }
            }
        }
        return CompletableFuture.allOf(queries.toArray(CompletableFuture[]::new))
                .thenCombine(leadership.run(), (_, unconfirmed) -> without(unconfirmed, response));
    }

    /** Replaces the offsets of partitions that may have another leader, whose log may have moved on. */
    private static ListOffsetsResponseData without(Set<TopicPartition> unconfirmed, ListOffsetsResponseData response) {
        for (ListOffsetsTopicResponse topic : response.topics()) {
            topic.partitions()
                    .replaceAll(
                            answer -> unconfirmed.contains(new TopicPartition(topic.name(), answer.partitionIndex()))
                                    ? new ListOffsetsPartitionResponse()
                                            .setPartitionIndex(answer.partitionIndex())
                                            .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                                    : answer);
        }
        return response;
    }

    /** Returns the partitions that the request names more than once; as in Kafka, it gets no offsets for them. */
    private static NamedPartitions twice(ListOffsetsRequestData request) {
        NamedPartitions named = new NamedPartitions();
        NamedPartitions twice = new NamedPartitions();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                if (!named.add(topic.name(), partition.partitionIndex())) {
                    twice.add(topic.name(), partition.partitionIndex());
                }
            }
        }
        return twice;
    }

    private CompletableFuture<?> query(
            RequestContext context,
            IsolationLevel isolation,
            String topic,
            ListOffsetsPartition partition,
            ListOffsetsPartitionResponse answer,
            LeadershipCheck leadership) {
        Partitions.Lookup lookup = partitions.leader(
                context.access(),
                Operation.DESCRIBE,
                Uuid.ZERO_UUID,
                topic,
                partition.partitionIndex(),
                partition.currentLeaderEpoch());
        if (lookup instanceof Partitions.Lookup.Not not) {
            answer.setErrorCode(not.error().code());
            return CompletableFuture.completedFuture(null);
        }

        Optional<OffsetQuery> query = toQuery(partition.timestamp());
        if (query.isEmpty()) {
            answer.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
            return CompletableFuture.completedFuture(null);
        }
        if (lookup instanceof Partitions.Lookup.Led led) {
            leadership.add(led, partition.partitionIndex());
        }
        CompletableFuture<TimestampOffset> search = lookup instanceof Partitions.Lookup.View(OffsetsView view)
                ? view.offsetFor(partition.partitionIndex(), query.get())
                : ((Partitions.Lookup.Led) lookup).replica().offsetFor(query.get(), isolation);
        return search.thenAccept(found -> fill(context, answer, found)).exceptionally(error -> {
            if (error.getCause() instanceof OffsetNotAvailableException) {
                boolean isUnderstood = context.apiVersion() >= FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE;
                answer.setErrorCode((isUnderstood ? Errors.OFFSET_NOT_AVAILABLE : Errors.LEADER_NOT_AVAILABLE).code());
                return null;
            }
            InternalErrors.reportIfUnexpected("a search by time", error);
            LOG.warn(
                    "{}-{}: looking up time {} failed: {}",
                    topic,
                    partition.partitionIndex(),
                    partition.timestamp(),
                    Causes.message(error));
            answer.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
            return null;
        });
    }

    private static void fill(RequestContext context, ListOffsetsPartitionResponse answer, TimestampOffset found) {
        answer.setOffset(found.offset()).setTimestamp(found.timestampMs());
        if (context.apiVersion() >= FIRST_VERSION_WITH_EPOCHS) {
            answer.setLeaderEpoch(found.leaderEpoch());
        }
    }

    private static Optional<OffsetQuery> toQuery(long timestamp) {
        if (timestamp == LATEST) {
            return Optional.of(new OffsetQuery.Latest());
        }
        if (timestamp == EARLIEST) {
            return Optional.of(new OffsetQuery.Earliest());
        }
        if (timestamp == EARLIEST_LOCAL) {
            return Optional.of(new OffsetQuery.EarliestLocal());
        }
        if (timestamp == LATEST_TIERED) {
            return Optional.of(new OffsetQuery.LatestTiered());
        }
        if (timestamp == EARLIEST_PENDING_UPLOAD) {
            return Optional.of(new OffsetQuery.EarliestPendingUpload());
        }
        if (timestamp == MAX_TIMESTAMP) {
            return Optional.of(new OffsetQuery.MaxTimestamp());
        }
        return timestamp >= 0 ? Optional.of(new OffsetQuery.AtOrAfter(timestamp)) : Optional.empty();
    }
}
