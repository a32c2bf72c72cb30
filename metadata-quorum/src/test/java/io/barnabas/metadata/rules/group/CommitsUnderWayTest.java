package io.barnabas.metadata.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CommitsUnderWayTest {

    @Test
    void aCommitIsRememberedForOnePeriodAndForgottenAfterTwo() {
        long seed = Seeds.draw();
        SplittableRandom random = new SplittableRandom(seed);
        UUID topicId = new UUID(1, 1);
        CommitsUnderWay commits = new CommitsUnderWay();
        Map<Integer, Long> committedMs = new HashMap<>();
        for (long nowMs = 0; nowMs < 10_000_000; nowMs += random.nextInt(random.nextInt(1, 70_000))) {
            for (Map.Entry<Integer, Long> commit : committedMs.entrySet()) {
                var stored = new GroupRecord.CommittedOffset(
                        "g", topicId, "t", commit.getKey(), 0, 0, "", 0, Optional.empty());
                long periods = (nowMs - commit.getValue()) / OffsetExpiry.UNDER_WAY_MS;
                if (periods != 1) {
                    assertThat(commits.mayReplace(stored, nowMs))
                            .as("seed %d", seed)
                            .isEqualTo(periods == 0);
                }
            }
            int partition = random.nextInt(8);
            commits.add("g", List.of(new GroupRequest.OffsetToCommit(topicId, "t", partition, 0, 0, "")), nowMs);
            committedMs.put(partition, nowMs);
        }
    }
}
