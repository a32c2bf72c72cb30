package io.barnabas.net.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LagAgesTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void theAgeOfTheFirstUnreadRecordIsNeverTooHighAndAtLeastHalfOfTheTruth() throws Exception {
        Seeds.run("ages of lags", 20, random -> {
            LagAges ages = new LagAges();
            List<Long> writtenSeconds = new ArrayList<>();
            int committed = 0;
            for (long second = 0; second < 1_000; second++) {
                writtenSeconds.addAll(Collections.nCopies(random.nextInt(3), second));
                int slowly = committed + (random.nextInt(10) == 0 ? 1 : 0);
                committed = random.nextInt(500) == 0 ? writtenSeconds.size() : Math.min(slowly, writtenSeconds.size());
                GroupLagReader.Position position = new GroupLagReader.Position(ORDERS, committed, true);
                ages.add(
                        new GroupLagReader.Lags(
                                List.of(new GroupLagReader.Group("g", 1, List.of(position))),
                                Map.of(ORDERS, (long) writtenSeconds.size()),
                                Map.of(),
                                true),
                        1_000 * second);

                long truth = committed == writtenSeconds.size() ? 0 : second - writtenSeconds.get(committed);
                assertThat(ages.seconds(position, 1_000 * second)).isBetween(truth / 2, truth);
            }
        });
    }
}
