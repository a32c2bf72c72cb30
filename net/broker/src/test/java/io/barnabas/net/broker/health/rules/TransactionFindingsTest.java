package io.barnabas.net.broker.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.IdleTransaction;
import io.barnabas.net.admin.health.rules.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransactionFindingsTest {
    @Test
    void anAbortIsAdvisedOnlyWhereTheReplicasAreEqual() {
        Finding difference =
                new Finding(Severity.ERROR, Finding.Kind.REPLICAS_DIFFER, "", "", List.of(), List.of("orders:0"));
        List<IdleTransaction> hanging =
                List.of(new IdleTransaction("orders", 0, 7, 0), new IdleTransaction("orders", 1, 7, 0));

        assertThat(TransactionFindings.of(hanging, List.of(difference)))
                .map(finding -> finding.advice().contains("transaction abort"))
                .containsExactly(false, true);
    }
}
