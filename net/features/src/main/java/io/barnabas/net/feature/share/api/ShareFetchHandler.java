package io.barnabas.net.feature.share.api;

import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.share.partition.ShareSession;
import io.barnabas.net.feature.share.partition.ShareSession.Wanted;
import io.barnabas.net.feature.share.partition.ShareSessions;
import io.barnabas.net.feature.share.partition.ShareSettings;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * ShareFetch: returns records to a member of a share group, and receives its acknowledgements of earlier ones. Checks the
 * share session, and leaves the reading and waiting to a {@link PendingShareFetch}.
 */
public final class ShareFetchHandler implements ApiHandler<ShareFetchRequestData, ShareFetchResponseData> {

    private final ReplicaAccess broker;
    private final TopicTraffic traffic;
    private final ShareSessions sessions;
    private final SharedLeaders leaders;

    public ShareFetchHandler(ReplicaAccess broker, TopicTraffic traffic, ShareSessions sessions) {
        this.broker = broker;
        this.traffic = traffic;
        this.sessions = sessions;
        this.leaders = new SharedLeaders(broker);
    }

    @Override
    public CompletionStage<ShareFetchResponseData> handle(RequestContext context, ShareFetchRequestData request) {
        boolean acknowledges = request.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> !partition.acknowledgementBatches().isEmpty());
        boolean begins = request.shareSessionEpoch() == ShareSessions.INITIAL_EPOCH;
        boolean asksForRecords = request.maxBytes() != 0 || request.maxRecords() != 0 || request.maxWaitMs() != 0;
        if (request.groupId() == null
                || request.memberId() == null
                || request.memberId().isEmpty()) {
            return failed(Errors.INVALID_REQUEST, "a member needs a group id and a member id");
        } else if (begins && acknowledges) {
            return failed(Errors.INVALID_REQUEST, "a fetch that opens a share session cannot acknowledge records");
        } else if (request.isRenewAck() && asksForRecords) {
            return failed(Errors.INVALID_REQUEST, "a fetch that renews record locks must not ask for records");
        }
        ShareSessions.Turn turn = begins
                ? sessions.begin(
                        request.groupId(),
                        request.memberId(),
                        wanted(request),
                        context.departure().end())
                : sessions.next(request.groupId(), request.memberId(), request.shareSessionEpoch());
        return switch (turn) {
            case ShareSessions.Turn.Refused refused -> refused(context, request, refused.error());
            case ShareSessions.Turn.Next next -> fetch(context, request, next.session());
        };
    }

    private static CompletableFuture<ShareFetchResponseData> failed(Errors error, String message) {
        return CompletableFuture.completedFuture(
                new ShareFetchResponseData().setErrorCode(error.code()).setErrorMessage(message));
    }

    /**
     * Refuses a request. When the node has no room for another session the response is delayed, because the client would
     * come again at once.
     */
    private static CompletionStage<ShareFetchResponseData> refused(
            RequestContext context, ShareFetchRequestData request, Errors error) {
        CompletableFuture<ShareFetchResponseData> answer = new CompletableFuture<>();
        long waitMs = error == Errors.SHARE_SESSION_LIMIT_REACHED ? Math.max(0, request.maxWaitMs()) : 0;
        context.eventLoop()
                .schedule(
                        () -> answer.complete(new ShareFetchResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(error.message())),
                        waitMs,
                        TimeUnit.MILLISECONDS);
        return answer;
    }

    private CompletionStage<ShareFetchResponseData> fetch(
            RequestContext context, ShareFetchRequestData request, ShareSession session) {
        boolean ends = request.shareSessionEpoch() == ShareSessions.FINAL_EPOCH;
        if (!ends && request.shareSessionEpoch() != ShareSessions.INITIAL_EPOCH) {
            session.update(wanted(request), forgotten(request));
        }
        List<CompletableFuture<SharedLeaders.Outcome>> outcomes = acknowledge(context, request, session);
        boolean reads = !ends && request.maxBytes() > 0 && request.maxRecords() > 0;
        CompletableFuture<Void> written = CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new));
        CompletableFuture<SortedMap<Wanted, PartitionData>> fetched = new PendingShareFetch(
                        broker, traffic, leaders, context, request, session, reads ? session.beginFetch() : List.of())
                .start(written);
        CompletableFuture<ShareFetchResponseData> answer = written.thenCombine(fetched, (done, partitions) -> {
            outcomes.forEach(outcome -> PendingShareFetch.tell(partitions, outcome.join()));
            if (request.shareSessionEpoch() == ShareSessions.INITIAL_EPOCH) {
                // The first response of a session is a full one (KIP-932).
                wanted(request).forEach(one -> PendingShareFetch.mention(partitions, one));
            } else if (ends) {
                sessions.end(request.groupId(), session);
            }
            return response(request.groupId(), partitions);
        });
        Callbacks.whenComplete(answer, (done, error) -> {
            if (answer.isCancelled()) {
                fetched.cancel(false);
                Callbacks.watch(fetched.thenAccept(PendingShareFetch::release));
            }
        });
        return answer;
    }

    private ShareFetchResponseData response(String group, SortedMap<Wanted, PartitionData> partitions) {
        ShareFetchResponseData response = new ShareFetchResponseData().setAcquisitionLockTimeoutMs((int)
                ShareSettings.of(broker, group).limits().lockMs());
        ShareFetchableTopicResponse topic = new ShareFetchableTopicResponse();
        for (Map.Entry<Wanted, PartitionData> partition : partitions.entrySet()) {
            Uuid topicId = TopicIds.toKafka(partition.getKey().topicId());
            if (!topic.topicId().equals(topicId)) {
                topic = new HashFloodSafe.SharedTopic().setTopicId(topicId);
                response.responses().add(topic);
            }
            topic.partitions().add(partition.getValue());
        }
        return response;
    }

    private List<CompletableFuture<SharedLeaders.Outcome>> acknowledge(
            RequestContext context, ShareFetchRequestData request, ShareSession session) {
        List<CompletableFuture<SharedLeaders.Outcome>> outcomes = new ArrayList<>();
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                if (!partition.acknowledgementBatches().isEmpty()) {
                    Acknowledgements said = new Acknowledgements();
                    partition
                            .acknowledgementBatches()
                            .forEach(batch -> said.add(
                                    batch.firstOffset(),
                                    batch.lastOffset(),
                                    batch.acknowledgeTypes(),
                                    request.isRenewAck()));
                    outcomes.add(leaders.acknowledge(context, session, wanted(topic, partition), said));
                }
            }
        }
        return outcomes;
    }

    private static List<Wanted> wanted(ShareFetchRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream().map(partition -> wanted(topic, partition)))
                .toList();
    }

    private static Wanted wanted(FetchTopic topic, FetchPartition partition) {
        return new Wanted(TopicIds.toJava(topic.topicId()), partition.partitionIndex());
    }

    private static List<Wanted> forgotten(ShareFetchRequestData request) {
        List<Wanted> forgotten = new ArrayList<>();
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions()
                    .forEach(partition -> forgotten.add(new Wanted(TopicIds.toJava(topic.topicId()), partition)));
        }
        return forgotten;
    }
}
