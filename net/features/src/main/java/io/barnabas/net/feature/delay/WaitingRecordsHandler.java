package io.barnabas.net.feature.delay;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.ScheduleMessages;
import io.barnabas.net.admin.message.ScheduleMessages.Position;
import io.barnabas.net.admin.message.ScheduleMessages.Query;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.delay.rules.DeliveryPosition;
import io.barnabas.net.feature.delay.rules.Listing;
import io.barnabas.net.feature.delay.rules.Scheduled;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lists the waiting records of a schedule topic that this node leads. */
final class WaitingRecordsHandler implements AdminHandler<ScheduleMessages.Request, ScheduleMessages.Page> {

    private static final int MAX_RECORDS = 1_000;
    private static final int MAX_CHARACTERS = 1_000;

    private final BrokerView broker;
    private final Schedulers schedulers;

    WaitingRecordsHandler(BrokerView broker, Schedulers schedulers) {
        this.broker = broker;
        this.schedulers = schedulers;
    }

    @Override
    public CompletionStage<ScheduleMessages.Page> handle(RequestContext context, ScheduleMessages.Request request) {
        String name = request.scheduleTopic();
        Query query = request.query();
        if (!context.access().allowsTopic(Operation.READ, name)) {
            String target = ScheduleTopics.targetName(name).orElse(name);
            throw AdminException.denied("you may not read topic '" + target + "'");
        }
        Optional<TopicInfo> topic = broker.image().topic(name).filter(ScheduleTopics::isSchedule);
        if (topic.isEmpty()) {
            throw AdminException.notFound("there is no schedule topic '" + name + "'");
        }
        Position after = query.after();
        return schedulers
                .list(
                        topic.get().id(),
                        query.key() == null ? null : BytesText.bytes(query.key()),
                        after == null
                                ? DeliveryPosition.FIRST
                                : new DeliveryPosition(after.attemptMs(), after.offset()),
                        Math.clamp(query.limit(), 0, MAX_RECORDS))
                .handleAsync(
                        (listing, failure) -> {
                            if (failure != null) {
                                throw AdminException.unavailable(Causes.message(failure));
                            }
                            return page(listing);
                        },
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
}
