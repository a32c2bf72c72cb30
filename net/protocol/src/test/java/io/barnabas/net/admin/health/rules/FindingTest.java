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

        assertThat(hanging.restrictedTo("payroll"::equals)).isEqualTo(hanging);
        assertThat(hanging.restrictedTo("orders"::equals).toString())
                .containsIgnoringCase("DEGRADED")
                .contains("TRANSACTION_HANGING")
                .doesNotContain("payroll", "7");
    }
}
