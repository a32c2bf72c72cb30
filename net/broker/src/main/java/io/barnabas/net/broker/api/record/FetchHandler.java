package io.barnabas.net.broker.api.record;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Fetch: determines the wanted partitions from the request and the client's fetch session, and leaves the reading and
 * waiting to a {@link PendingFetch}.
 */
public final class FetchHandler implements ApiHandler<FetchRequestData, FetchResponseData> {

    /** The first version whose requests may belong to a session. */
    private static final int FIRST_VERSION_WITH_SESSIONS = 7;

    private static final int FIRST_VERSION_WITH_TOPIC_IDS = 13;
    /** The session epoch of a request for a full fetch and, with session id 0, for a new session. */
    private static final int INITIAL_EPOCH = 0;
    /** The session epoch of a request without a session, or one that ends the session it names. */
    private static final int FINAL_EPOCH = -1;

    /** The part of the heap for sessions. */
    private static final int HEAP_SHARE = 16;

    private final Broker broker;
    private final FetchSessions sessions;

    public FetchHandler(Broker broker) {
        this.broker = broker;
        this.sessions = new FetchSessions(
                broker.settings().fetchSessionSlots(), Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    @Override
    public CompletionStage<FetchResponseData> handle(RequestContext context, FetchRequestData request) {
        PartitionFetcher fetcher = new PartitionFetcher(broker, context, request);
        boolean sessionless =
                context.apiVersion() < FIRST_VERSION_WITH_SESSIONS || request.sessionEpoch() == FINAL_EPOCH;
        boolean topicIds = context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS;
        if (sessionless || request.sessionEpoch() == INITIAL_EPOCH) {
            if (request.sessionId() != 0) {
                sessions.remove(request.sessionId());
            }
            Map<FetchSession.Key, FetchSession.Wanted> wanted = wanted(request);
            Optional<FetchSession> created =
                    sessionless ? Optional.empty() : sessions.create(topicIds, wanted.size(), nowMs());
            FetchSession session = created.orElseGet(() -> new FetchSession(FetchSession.NO_ID, topicIds));
            session.update(wanted, List.of());
            FetchSession.Turn turn = session.begin(fetcher.conditions(), context.departure(), false);
            CompletableFuture<FetchResponseData> response =
                    new PendingFetch(broker, context, request, fetcher, turn).start();
            Callbacks.whenComplete(response, (sent, error) -> {
                if (error != null) {
                    // The client will never learn the session's id.
                    sessions.remove(session.id());
                }
            });
            return response;
        }
        Optional<FetchSession> found = sessions.find(request.sessionId(), nowMs());
        if (found.isEmpty()) {
            return failed(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        FetchSession session = found.get();
        FetchSession.Turn turn;
        synchronized (session) {
            if (session.usesTopicIds() != topicIds) {
                return failed(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
            }
            if (!session.advance(request.sessionEpoch())) {
                return failed(Errors.INVALID_FETCH_SESSION_EPOCH);
            }
            int before = session.size();
            session.update(wanted(request), forgotten(request));
            if (session.size() != before && !sessions.resize(session)) {
                return failed(Errors.FETCH_SESSION_ID_NOT_FOUND);
            }
            if (session.isEmpty()) {
                sessions.remove(session.id());
                return CompletableFuture.completedFuture(new FetchResponseData());
            }
            turn = session.begin(fetcher.conditions(), context.departure(), true);
        }
        return new PendingFetch(broker, context, request, fetcher, turn).start();
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static CompletionStage<FetchResponseData> failed(Errors error) {
        return CompletableFuture.completedFuture(new FetchResponseData().setErrorCode(error.code()));
    }

    private static Map<FetchSession.Key, FetchSession.Wanted> wanted(FetchRequestData request) {
        Map<FetchSession.Key, FetchSession.Wanted> wanted = new LinkedHashMap<>();
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                wanted.put(
                        key(topic.topicId(), topic.topic(), partition.partition()),
                        new FetchSession.Wanted(
                                partition.fetchOffset(),
                                partition.partitionMaxBytes(),
                                partition.currentLeaderEpoch(),
                                partition.lastFetchedEpoch()));
            }
        }
        return wanted;
    }

    private static List<FetchSession.Key> forgotten(FetchRequestData request) {
        List<FetchSession.Key> forgotten = new ArrayList<>();
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                forgotten.add(key(topic.topicId(), topic.topic(), partition));
            }
        }
        return forgotten;
    }

    private static FetchSession.Key key(Uuid topicId, String topic, int partition) {
        return new FetchSession.Key(topicId, topic, partition);
    }
}
