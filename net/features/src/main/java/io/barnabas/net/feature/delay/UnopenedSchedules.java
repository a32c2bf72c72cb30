package io.barnabas.net.feature.delay;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.broker.ReplicaAccess;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the schedule topics that have no scheduler, because the target is missing or only one of the two is a copy. */
final class UnopenedSchedules {

    private final ReplicaAccess broker;
    private final Map<String, ScheduleCondition> conditions;
    private Map<String, ScheduleCondition> reported = Map.of();

    UnopenedSchedules(ReplicaAccess broker, Map<String, ScheduleCondition> conditions) {
        this.broker = broker;
        this.conditions = conditions;
    }

    /** Replaces the last report by one about these schedule topics. */
    void report(MetadataImage image, Stream<TopicInfo> schedules) {
        Map<String, ScheduleCondition> unopened = new HashMap<>();
        schedules
                .filter(schedule -> broker.replica(schedule.id(), 0)
                        .filter(replica -> replica.leadership().local())
                        .isPresent())
                .forEach(schedule -> obstacle(image, schedule)
                        .ifPresent(obstacle -> unopened.put(schedule.name(), ScheduleCondition.failed(0, obstacle))));
        reported.forEach((name, condition) -> {
            if (!unopened.containsKey(name)) {
                conditions.remove(name, condition);
            }
        });
        conditions.putAll(unopened);
        reported = unopened;
    }

    private static Optional<String> obstacle(MetadataImage image, TopicInfo schedule) {
        TopicInfo target = ScheduleTopics.targetOf(image, schedule).orElse(null);
        if (target == null) {
            return ScheduleTerm.isCopy(schedule)
                    ? Optional.empty()
                    : Optional.of(
                            "the topic does not exist; to discard its waiting records, delete " + schedule.name());
        }
        if (ScheduleTerm.isCopy(schedule) == ScheduleTerm.isCopy(target)) {
            return Optional.empty();
        }
        String copy = (ScheduleTerm.isCopy(schedule) ? schedule : target).name();
        return Optional.of(
                copy + " is still a copy of another topic; if copying has ended, open it with 'barnabas config"
                        + " unset topic:" + copy + " follows'");
    }
}
