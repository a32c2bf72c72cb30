package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequiredCopiesTest {

    @ParameterizedTest
    @CsvSource({"2, 1, 1, false", "2, 2, 2, true", "2, 3, 2, false", "1, 2, 1, false", "3, 2, 2, true", "3, 3, 3, true"
    })
    void theReplicationFactorCapsTheSetting(int setting, int replicas, int required, boolean pauses) {
        assertThat(RequiredCopies.of(setting, replicas)).isEqualTo(required);
        assertThat(RequiredCopies.note(setting, replicas).isPresent()).isEqualTo(pauses);
    }
}
