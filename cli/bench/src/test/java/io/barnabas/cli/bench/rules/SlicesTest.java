package io.barnabas.cli.bench.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlicesTest {

    private static final long SECOND = 1_000_000_000L;
    private static final long MILLISECOND = 1_000_000L;

    @Test
    void latenciesHaveAValueForEachCompleteSliceThatHasAny() {
        Slices slices = new Slices();
        Slices other = new Slices();
        slices.record(9 * SECOND, MILLISECOND);
        other.record(20 * SECOND, 2 * MILLISECOND);
        other.record(31 * SECOND, MILLISECOND / 2);
        slices.add(other);

        Figure median = slices.figures("x", Duration.ofSeconds(32)).getFirst();

        assertThat(median.value()).isEqualTo(1.0);
        assertThat(median.parts()).containsExactly(1.0, 2.0);
        assertThat(slices.figures("x", Duration.ofSeconds(19)).getFirst().parts())
                .isEmpty();
    }

    @Test
    void aSliceWithoutRecordsHasNoThroughput() {
        Rates rates = new Rates();
        rates.add(0, 10_000_000);
        rates.add(29 * SECOND, 30_000_000);
        rates.add(30 * SECOND, 1);

        assertThat(rates.figures(31 * SECOND).getFirst().parts()).containsExactly(1.0, 0.0, 3.0);
    }
}
