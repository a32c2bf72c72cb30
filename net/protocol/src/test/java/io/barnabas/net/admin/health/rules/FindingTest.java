package io.barnabas.net.admin.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FindingTest {

    @Test
    void aFindingAboutRecordsKeepsOnlyItsKindAndSeverityForAUserWhoMayNotDescribeTheTopic() {
        Finding hanging = new Finding(
                Severity.DEGRADED,
                Finding.Kind.TRANSACTION_HANGING,
                "Offset 7 of payroll:0.",
                "Abort payroll:0",
                List.of(),
                List.of("payroll:0"));

        assertThat(hanging.restrictedTo("payroll"::equals, _ -> false)).isEqualTo(hanging);
        assertThat(hanging.restrictedTo("orders"::equals, _ -> false).toString())
                .containsIgnoringCase("DEGRADED")
                .contains("TRANSACTION_HANGING")
                .doesNotContain("payroll", "7");
    }

    @Test
    void theKeyOfABlockedQueueNeedsTheRightToRead() {
        Finding blocked = new Finding(
                Severity.WARNING,
                Finding.Kind.QUEUE_BLOCKED,
                "payroll:0 is blocked.",
                "Key alice",
                List.of(1),
                List.of("payroll:0"));

        assertThat(blocked.restrictedTo(_ -> true, _ -> true)).isEqualTo(blocked);
        assertThat(blocked.restrictedTo(_ -> true, _ -> false).toString())
                .contains("payroll")
                .doesNotContain("alice");
        assertThat(blocked.restrictedTo(_ -> false, _ -> false).toString()).doesNotContain("payroll", "alice");
    }
}
