package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class DurationsTest {

    @ParameterizedTest
    @CsvSource({
        "0s, PT0S",
        "30s, PT30S",
        "5m, PT5M",
        "2h, PT2H",
        "7d, PT168H",
        "PT1H30M, PT1H30M",
        "P1D, PT24H",
        "1.5h, PT1H30M",
        "2 weeks, PT336H"
    })
    void shortFormsAndIso8601(String text, Duration expected) {
        assertThat(Durations.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"PT168H0.002S,7 days", "PT24H0.002S,24 hours", "PT1H30M,90 minutes", "PT90S,90 seconds", "PT1S,1 second"
    })
    void lengthsAreToldInWords(Duration duration, String words) {
        assertThat(Durations.inWords(duration)).isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "-5m", "soon", "PT-5M", "5y", "99999999999999999999s"})
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> Durations.parse(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("30s");
    }
}
