package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class SchedulingTest {

    private final Scheduling.DueConverter converter = new Scheduling.DueConverter();

    @Test
    void aDurationWithoutItsPlusSignIsRefusedWithTheCorrection() {
        assertThatThrownBy(() -> converter.convert("15min")).hasMessageContaining("write '+15min'");
        assertThat(converter.convert("+15min").value()).isEqualTo("900000ms");
    }

    @Test
    void aNumberIsATimeOnlyIfItCountsFrom1970() {
        assertThat(converter.convert("1893456000").time()).contains(Instant.parse("2030-01-01T00:00:00Z"));
        assertThatThrownBy(() -> converter.convert("15")).hasMessageContaining("neither a duration");
    }
}
