package io.barnabas.net.feature.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.broker.Traffic;
import io.barnabas.net.feature.console.NodeTopicUsage.Share;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterUsageTest {

    private static final TopicInfo TOPIC = new TopicInfo(
            new UUID(1, 2),
            "orders",
            List.of(new PartitionInfo(0, List.of(1, 2), 1, 0), new PartitionInfo(1, List.of(3), 3, 0)),
            Map.of());

    private static final Traffic RATES = new Traffic(100, 0, 1, 0);
    private static final Share LEADER = new Share(1, 10, 1_000, 0, 1_000, RATES);
    private static final Share FORMER_LEADER = new Share(0, 0, 0, 0, 900, RATES);

    @Test
    void aPartOfATopicIsNotShownAsItsSizeAndHistoriesEndTogether() {
        NodeTopicUsage old = new NodeTopicUsage(
                30_000, Map.of("orders", FORMER_LEADER), Map.of(0, FORMER_LEADER), List.of(RATES, RATES, RATES));
        NodeTopicUsage restarted =
                new NodeTopicUsage(10_000, Map.of("orders", LEADER), Map.of(0, LEADER), List.of(RATES));

        JsonNode sum = ReportJson.mapper()
                .valueToTree(new ClusterUsage(new TreeMap<>(Map.of(1, old, 2, restarted)), List.of(3))
                        .fields(new UsageMeter.Selection(List.of(TOPIC), 0, 2, OptionalInt.empty()), 50_000));

        assertThat(sum.at("/topics/0/bytes").isNull()).isTrue();
        assertThat(sum.at("/topics/0/diskBytes").asLong()).isEqualTo(1_900);
        assertThat(sum.get("partitions").findValuesAsText("bytes")).containsExactly("1000", "null");
        assertThat(sum.at("/partitions/0/recordsIn").asDouble()).isEqualTo(2);
        assertThat(sum.at("/history/at")).hasToString("[30000,40000,50000]");
        assertThat(sum.at("/history/recordsIn")).hasToString("[1.0,1.0,2.0]");
        assertThat(sum.at("/nodes/1/sinceMs").asLong()).isEqualTo(40_000);
    }
}
