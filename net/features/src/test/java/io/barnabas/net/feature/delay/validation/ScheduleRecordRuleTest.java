package io.barnabas.net.feature.delay.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.clock.rules.ClusterTime;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePVector;

class ScheduleRecordRuleTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final TopicInfo ORDERS =
            new TopicInfo(new UUID(1, 1), "orders", TreePVector.empty(), Map.of(ScheduleTopics.ENABLE, "true"));

    private ClusterTime time = new ClusterTime(NOW, NOW, ClusterTime.State.KNOWN);

    @Test
    void onlyADurationIsRejectedWhileTheClocksHaveNoMajority() {
        time = new ClusterTime(NOW - 60_000, NOW, ClusterTime.State.DISPUTED);
        assertThat(refusal(9, ScheduleHeaders.AFTER, "1s")).contains("differ by 60 s");
        assertThat(refusal(9, ScheduleHeaders.AT, Long.toString(NOW))).isEmpty();
        assertThat(refusal(9, ScheduleHeaders.CANCEL, "")).isEmpty();
    }

    private String refusal(int level, String header, String value) {
        return ScheduleRecordRule.ofSchedule(MetadataImage.EMPTY.withFeatureLevel(level), ORDERS, Map.of(), time)
                .refusal(List.of(new RecordHeader(header, Utils.utf8(value))), true, 100, 1)
                .orElse("");
    }
}
