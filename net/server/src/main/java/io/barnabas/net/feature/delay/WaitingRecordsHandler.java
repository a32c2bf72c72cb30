package io.barnabas.net.feature.delay;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.Causes;
import io.barnabas.net.admin.message.ScheduleMessages;
import io.barnabas.net.admin.message.ScheduleMessages.Position;
import io.barnabas.net.admin.message.ScheduleMessages.Query;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.transaction.DescribeProducersHandler;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.feature.delay.rules.Listing;
import io.barnabas.net.feature.delay.rules.Place;
import io.barnabas.net.feature.delay.rules.Scheduled;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Answers a DescribeProducers that asks for the {@link ScheduleMessages waiting records} of a schedule topic, and passes on others. */
public final class WaitingRecordsHandler
        implements ApiHandler<DescribeProducersRequestData, DescribeProducersResponseData> {

    private static final int MAX_RECORDS = 1_000;
    private static final int MAX_CHARACTERS = 1_000;

    private final Broker broker;
    private final Source source;
    private final DescribeProducersHandler producers;

    /** Lists the waiting records of the schedule topics that this node leads, and fails for others. */
    @FunctionalInterface
    public interface Source {
        /** The source of a node that runs no schedulers. */
        Source NONE = (_, _, _, _) ->
                CompletableFuture.failedFuture(new IOException("this node does not deliver scheduled records"));

        CompletableFuture<Listing> list(UUID scheduleTopicId, byte @Nullable [] key, Place after, int limit);
    }

    public WaitingRecordsHandler(Broker broker, Source source) {
        this.broker = broker;
        this.source = source;
        this.producers = new DescribeProducersHandler(broker);
    }

    @Override
    public CompletionStage<DescribeProducersResponseData> handle(
            RequestContext context, DescribeProducersRequestData request) {
        String name = request.topics().isEmpty()
                ? ""
                : request.topics().iterator().next().name();
        try {
            return ScheduleMessages.query(request)
                    .map(query -> list(context, name, query))
                    .orElseGet(() -> producers.handle(context, request));
        } catch (IOException e) {
            return refuse(name, Errors.INVALID_REQUEST, "the query for waiting records cannot be read");
        }
    }

    private CompletionStage<DescribeProducersResponseData> list(RequestContext context, String name, Query query) {
        if (!context.access().allowsTopic(Operation.READ, name)) {
            String target = ScheduleTopics.targetName(name).orElse(name);
            return refuse(name, Errors.TOPIC_AUTHORIZATION_FAILED, "you may not read topic '" + target + "'");
        }
        Optional<TopicInfo> topic = broker.quorum().image().topic(name).filter(ScheduleTopics::isSchedule);
        if (topic.isEmpty()) {
            return refuse(name, Errors.INVALID_TOPIC_EXCEPTION, "there is no schedule topic '" + name + "'");
        }
        Position after = query.after();
        return source.list(
                        topic.get().id(),
                        query.key() == null ? null : BytesText.bytes(query.key()),
                        after == null ? Place.FIRST : new Place(after.attemptMs(), after.offset()),
                        Math.clamp(query.limit(), 0, MAX_RECORDS))
                .handleAsync(
                        (listing, failure) -> failure == null
                                ? ScheduleMessages.response(page(listing))
                                : ScheduleMessages.refusal(
                                        name, Errors.NOT_LEADER_OR_FOLLOWER, Causes.message(failure)),
                        Thread::startVirtualThread);
    }

    private static ScheduleMessages.Page page(Listing listing) {
        return new ScheduleMessages.Page(
                listing.waiting(),
                listing.refused(),
                listing.matching(),
                listing.records().stream().map(WaitingRecordsHandler::entry).toList(),
                listing.isIncomplete());
    }

    private static ScheduleMessages.Entry entry(Scheduled record) {
        String key = record.key() == null ? null : BytesText.ofKey(record.key());
        String value = record.value() == null ? null : BytesText.of(record.value());
        return new ScheduleMessages.Entry(
                new Position(record.attemptMs(), record.id()),
                record.dueMs(),
                key,
                cut(value),
                isLong(value),
                record.refusal());
    }

    private static boolean isLong(@Nullable String text) {
        return text != null && text.codePointCount(0, text.length()) > MAX_CHARACTERS;
    }

    private static @Nullable String cut(@Nullable String text) {
        return text != null && isLong(text) ? text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) : text;
    }

    private static CompletionStage<DescribeProducersResponseData> refuse(String name, Errors error, String message) {
        return CompletableFuture.completedFuture(ScheduleMessages.refusal(name, error, message));
    }
}
