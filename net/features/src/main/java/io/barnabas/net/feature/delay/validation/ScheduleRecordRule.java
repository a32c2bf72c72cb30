package io.barnabas.net.feature.delay.validation;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.clock.rules.ClusterTime;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import io.barnabas.net.common.schedule.ScheduleRequest;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.header.Header;

/** Decides about one record of a producer. */
@FunctionalInterface
interface ScheduleRecordRule {

    /** The room for the header that a record gets when it is delivered. */
    int ORIGIN_BYTES = 256;

    /** A header takes two bytes in the log at least, but some hundred in the memory of the node that delivers it. */
    int MAX_HEADERS = 1_000;

    /**
     * Returns why a record is refused; empty when it is accepted.
     *
     * @param headers those that begin with {@link ScheduleHeaders#PREFIX}
     * @param bytes the record's size without compression
     * @param headerCount the number of all its headers
     */
    Optional<String> refusal(List<Header> headers, boolean hasKey, int bytes, int headerCount);

    /** Returns the rule of a topic with {@code delay.enable}, which would hand a scheduled record to consumers at once. */
    static ScheduleRecordRule ofTarget(MetadataImage image, TopicInfo target) {
        return (headers, _, _, _) -> headers.isEmpty()
                ? Optional.empty()
                : Optional.of("it has the header " + headers.getFirst().key() + ", and topic '" + target.name()
                        + "' would deliver it at once; send it to the schedule topic '"
                        + ScheduleTopics.nameFor(target.name()) + "'"
                        + (ScheduleTopics.scheduleOf(image, target.name()).isPresent()
                                ? ""
                                : ", which does not exist: set " + ScheduleTopics.ENABLE
                                        + " to false and to true again"));
    }

    /**
     * Returns the rule of an ordinary topic with the name of a schedule topic, which would never deliver a scheduled record. A
     * producer may have such a topic created automatically while the target is missing or lacks {@code delay.enable}.
     */
    static ScheduleRecordRule ofNamesake(TopicInfo topic) {
        return (headers, _, _, _) -> headers.isEmpty()
                ? Optional.empty()
                : Optional.of("it has the header " + headers.getFirst().key() + ", but '" + topic.name()
                        + "' is an ordinary topic and would never deliver it; delete that topic if its records are not"
                        + " needed, and create or configure topic '"
                        + ScheduleTopics.targetName(topic.name()).orElseThrow() + "' with " + ScheduleTopics.ENABLE
                        + "=true");
    }

    /**
     * Returns the rule of a schedule topic. It refuses now what the target would refuse when no producer is waiting for the answer.
     *
     * @param node the node's settings
     */
    static ScheduleRecordRule ofSchedule(
            MetadataImage image, TopicInfo target, Map<String, String> node, ClusterTime time) {
        long nowMs = time.latestMs();
        LogConfig config = TopicConfigs.resolve(target.configs(), node);
        long maxDelayMs = TopicConfigs.DELAY_MAX_MS.in(target.configs());
        boolean isOpen = ScheduleTopics.isEnabled(target) && !config.isCopy();
        String topic = "topic '" + target.name() + "'";
        return (headers, hasKey, bytes, headerCount) -> switch (ScheduleHeaders.parse(headers, hasKey, nowMs)) {
            case ScheduleRequest.Invalid(String reason) -> Optional.of(reason);
            case ScheduleRequest _
            when headerCount > MAX_HEADERS ->
                Optional.of(
                        "it has " + headerCount + " headers, but a scheduled record may have at most " + MAX_HEADERS);
            case ScheduleRequest.Deliver _
            when !isOpen ->
                Optional.of(topic
                        + (config.isCopy()
                                ? " is a copy of another topic, and clients cannot write to it"
                                : " does not accept scheduled records, because its " + ScheduleTopics.ENABLE
                                        + " is false"));

            case ScheduleRequest.Deliver _
            when time.isDisputed()
                    && headers.stream().anyMatch(header -> header.key().equals(ScheduleHeaders.AFTER)) ->
                Optional.of(ScheduleHeaders.AFTER + " needs the current time, but " + time.description());
            case ScheduleRequest.Deliver deliver
            when deliver.dueMs() > nowMs && deliver.dueMs() - nowMs > maxDelayMs ->
                Optional.of("it is due at " + Instant.ofEpochMilli(deliver.dueMs()) + ", and "
                        + ScheduleTopics.MAX_DELAY + " of " + topic + " allows "
                        + Words.duration(Duration.ofMillis(maxDelayMs)) + " from now");
            case ScheduleRequest.Deliver _
            when !hasKey && config.compaction().enabled() ->
                Optional.of("it has no key, and " + topic + " is compacted");
            case ScheduleRequest.Deliver _, ScheduleRequest.Cancel _ -> {
                long delivered = (long) bytes + BatchHeader.SIZE + ORIGIN_BYTES;
                yield delivered > config.maxMessageBytes()
                        ? Optional.of("its delivery needs " + delivered + " bytes without compression, and"
                                + " max.message.bytes of " + topic + " allows " + config.maxMessageBytes())
                        : Optional.empty();
            }
        };
    }
}
