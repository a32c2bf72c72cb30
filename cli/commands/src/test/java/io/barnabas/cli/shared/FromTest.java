package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class FromTest {

    @Test
    void aTimeOptionAcceptsOnlyTimes() {
        assertThat(new From.TimeConverter().convert("1970-01-02")).isEqualTo(new From.Time(86_400_000));
        assertThat(new From.TimeConverter().convert("1767225600")).isEqualTo(new From.Time(1_767_225_600_000L));
        for (String other : new String[] {"end", "5", "-10m", "soon"}) {
            assertThatThrownBy(() -> new From.TimeConverter().convert(other))
                    .isInstanceOf(TypeConversionException.class)
                    .hasMessageContaining("is not a valid time")
                    .hasMessageNotContaining("beginning");
        }
    }

    @Test
    void readsTheEndsOfTheLog() {
        assertThat(From.parse("beginning")).isEqualTo(new From.Beginning());
        assertThat(From.parse("end")).isEqualTo(new From.End());
    }

    @Test
    void secondsBeyondAllOffsetsAreATime() {
        From seconds = From.parse("1766400000");

        assertThat(seconds).isEqualTo(new From.Offset(1_766_400_000L));
        assertThat(seconds.within(List.of(5L, 7L))).isEqualTo(new From.Time(1_766_400_000_000L));
        assertThat(seconds.within(List.of(5L, 1_766_400_001L))).isEqualTo(seconds);
        assertThat(From.parse("5000").within(List.of(7L))).isEqualTo(new From.Offset(5000));
    }

    @Test
    void aTimeBefore1970IsNotTheEndOfTheLog() {
        for (String text : List.of("1969-12-31T23:59:59.999", "1900-01-01", "-100000d")) {
            assertThat(From.parse(text)).as(text).isEqualTo(new From.Time(0));
        }
    }

    @Test
    void theReasonOfARefusalIsNamed() {
        assertThatThrownBy(() -> From.parse("-1M")).hasMessageContaining("minutes or months");
        assertThatThrownBy(() -> new From.TimeConverter().convert("2026-10-25 02:30 Europe/Berlin"))
                .hasMessageContaining("occurs twice");
    }

    @Test
    void readsOffsets() {
        assertThat(From.parse("0")).isEqualTo(new From.Offset(0));
        assertThat(From.parse("9223372036854775807")).isEqualTo(new From.Offset(Long.MAX_VALUE));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-21, 2026-11-21T00:00:00Z",
        "2026-11-21T10:00, 2026-11-21T10:00:00Z",
        "2026-11-21T10:00:05, 2026-11-21T10:00:05Z",
        "2026-11-21T10:00:05.250, 2026-11-21T10:00:05.250Z",
        "2026-11-21T10:00Z, 2026-11-21T10:00:00Z",
        "2026-11-21T10:00+01:00, 2026-11-21T09:00:00Z",
        "@1000, 1970-01-01T00:00:01Z"
    })
    void readsTimes(String text, Instant expected) {
        assertThat(From.parse(text)).isEqualTo(new From.Time(expected.toEpochMilli()));
    }

    @ParameterizedTest
    @CsvSource({"-45s, PT45S", "-10m, PT10M", "-2h, PT2H", "-7d, PT168H", "-1.5h, PT1H30M"})
    void readsSpansBeforeNow(String text, Duration expected) {
        assertThat(From.parse(text)).isEqualTo(new From.Ago(expected));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "begin",
                "10m",
                "-10",
                "-10y",
                "--10m",
                "-5",
                "@",
                "@x",
                "2026-13-01",
                "2026-11-21T25:00",
                "2026-02-30",
                "99999999999999999999",
                "-99999999999999999999s",
                "-9223372036854775807d"
            })
    void refusesAllElseNamingTheForms(String text) {
        assertThatThrownBy(() -> From.parse(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("'" + text + "'")
                .hasMessageContaining("beginning, end, an offset");
    }
}
