package io.barnabas.net.delay;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.client.ScheduleCondition;
import io.barnabas.net.kafka.Broker;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the schedule topics that are still copies although their targets are open. They have no scheduler that could. */
final class UnopenedSchedules {

    private final Broker broker;
    private Map<String, ScheduleCondition> reported = Map.of();

    UnopenedSchedules(Broker broker) {
        this.broker = broker;
    }

    /** Replaces the last report by one about these schedule topics. */
    void report(MetadataImage image, Stream<TopicInfo> schedules) {
        Map<String, ScheduleCondition> unopened = schedules
                .filter(schedule -> Term.isCopy(schedule)
                        && ScheduleTopics.targetOf(image, schedule)
                                .filter(target -> !Term.isCopy(target))
                                .isPresent()
                        && broker.replica(schedule.id(), 0)
                                .filter(replica -> replica.leadership().local())
                                .isPresent())
                .map(TopicInfo::name)
                .collect(Collectors.toMap(name -> name, UnopenedSchedules::condition));
        reported.forEach((name, condition) -> {
            if (!unopened.containsKey(name)) {
                broker.schedules().remove(name, condition);
            }
        });
        broker.schedules().putAll(unopened);
        reported = unopened;
    }

    private static ScheduleCondition condition(String name) {
        return new ScheduleCondition(
                0,
                0,
                0,
                0,
                true,
                name + " is still a copy of another topic; if copying has ended, open it with 'barnabas config"
                        + " unset topic:" + name + " follows'");
    }
}
