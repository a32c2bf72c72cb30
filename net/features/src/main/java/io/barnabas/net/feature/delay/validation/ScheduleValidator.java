package io.barnabas.net.feature.delay.validation;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.feature.schema.SchemaValidation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Validates one batch for a schedule topic or for its target, by a {@link ScheduleRecordRule} and by the target's schemas. */
public final class ScheduleValidator implements RecordValidator {

    private static final int MAX_FAULTS = 100;

    private final ScheduleRecordRule rule;
    private final HeaderCollector collector = new HeaderCollector();
    private final Optional<RecordValidator> schemas;
    private final List<BatchCheck.RecordFault> faults = new ArrayList<>();

    private ScheduleValidator(ScheduleRecordRule rule, SchemaValidation validation, TopicInfo target) {
        this.rule = rule;
        this.schemas = validation.validator(target, collector);
    }

    /** Returns the validator for one batch of any topic. For a topic without delayed delivery it is that of its schemas. */
    public static RecordValidator validator(BrokerView broker, SchemaValidation schemas, TopicInfo topic) {
        MetadataImage image = broker.image();
        if (ScheduleTopics.isSchedule(topic)) {
            Optional<TopicInfo> target = ScheduleTopics.targetOf(image, topic);
            return new ClusterTimestamp(broker.clock(), time -> {
                ScheduleRecordRule rule = target.map(one -> ScheduleRecordRule.ofSchedule(
                                image, one, broker.nodeSettings().inForce(), time))
                        .orElse((_, _, _, _) ->
                                Optional.of("the topic of schedule topic '" + topic.name() + "' does not exist"));
                return new ScheduleValidator(rule, schemas, target.orElse(topic));
            });
        }
        if (ScheduleTopics.isEnabled(topic)) {
            return new ScheduleValidator(ScheduleRecordRule.ofTarget(image, topic), schemas, topic);
        }
        if (ScheduleTopics.isReserved(image, topic.name())) {
            return new ScheduleValidator(ScheduleRecordRule.ofNamesake(topic), schemas, topic);
        }
        return schemas.validator(topic);
    }

    @Override
    public void inspect(RecordStream record) throws UnreadableRecordsException {
        if (record.index() == 0) {
            faults.clear();
        }
        collector.clear();
        if (schemas.isPresent()) {
            schemas.get().inspect(record);
        } else {
            record.key(null);
            for (int left = record.headers(); left > 0; left--) {
                record.headerKey(collector.name());
                record.headerValue(collector.value());
            }
        }
        if (faults.size() < MAX_FAULTS) {
            Optional<String> refusal =
                    rule.refusal(collector.headers(), record.hasKey(), record.length(), collector.count());
            if (refusal.isPresent()) {
                faults.add(new BatchCheck.RecordFault(record.index(), refusal.get()));
            }
        }
    }

    @Override
    public boolean isAccepted() {
        return faults.isEmpty() && schemas.orElse(NONE).isAccepted();
    }

    @Override
    public CompletableFuture<Optional<AppendOutcome.Refused>> verdict() {
        if (faults.isEmpty()) {
            return schemas.orElse(NONE).verdict();
        }
        BatchCheck.RecordFault first = faults.getFirst();
        return CompletableFuture.completedFuture(Optional.of(new AppendOutcome.Refused(
                AppendRefusal.INVALID_BATCH,
                "delayed delivery rejected record " + first.index() + " of the batch: " + first.message(),
                List.copyOf(faults))));
    }
}
