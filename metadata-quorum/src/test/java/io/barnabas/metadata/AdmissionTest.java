package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.junit.jupiter.api.Test;

class AdmissionTest {

    @Test
    void aNodeThatWaitsForAnotherChangeOfMembersSaysSoInPlainWords() {
        assertThat(Admission.reason(new ReconfigurationInProgressException("conf: {index: 7}")))
                .contains("another change is in progress")
                .doesNotContain("ratis", "conf");
    }
}
