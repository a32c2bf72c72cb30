package io.barnabas.net.feature.copy.link.reverse.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.ReverseMessages.Stage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionRuleTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "no leader,                            ,   ,  5, VERIFYING",
        "not compared yet,                    5,   ,  5, VERIFYING",
        "emptied,                             0,  9,  5, COPYING",
        "one record short of the fork offset, 4,  9,  5, COPYING",
        "only newer records are missing,      5,  9,  5, FOLLOWING",
        "the new primary has no more,         3,  3,  5, FOLLOWING",
    })
    void aReverseIsCompleteWhenTheRecordsBelowTheForkOffsetAreBack(
            String name, Long end, Long sourceEnd, long fork, Stage stage) {
        var partition = new LinkStatus.Partition(0, 1, end, sourceEnd, null, null, null, null);

        assertThat(CompletionRule.stage(partition, fork)).isEqualTo(stage);
    }
}
