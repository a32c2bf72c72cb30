package io.barnabas.metadata.group;

import static io.barnabas.metadata.group.DepartedShards.LISTED_AFTER_ABSENCE_MS;
import static io.barnabas.metadata.group.DepartedShards.LISTED_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import org.junit.jupiter.api.Test;

class DepartedShardsTest {

    @Test
    void aShardIsListedUntilItsMoveAndTheLastAbsenceHaveBothPassed() throws Exception {
        Seeds.run("departed-shards", 200, random -> {
            DepartedShards departed = new DepartedShards();
            long leftMs = random.nextInt();
            long lastMs = leftMs + LISTED_MS;
            departed.left(7, leftMs);
            if (random.nextBoolean()) {
                long absentMs = leftMs + random.nextLong(-10_000, 60_000);
                departed.absent(absentMs);
                lastMs = Math.max(lastMs, absentMs + LISTED_AFTER_ABSENCE_MS);
            }

            departed.expire(lastMs);
            assertThat(departed.numbers()).containsExactly(7);

            departed.expire(lastMs + 1);
            assertThat(departed.numbers()).isEmpty();
        });
    }
}
