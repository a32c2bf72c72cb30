package io.barnabas.net.schema.format.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Seeds;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DateTimeTextTest {
    private static final long SEED = Seeds.draw();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-02T03:04:05Z",
                "2026-01-02t03:04:05z",
                "2026-01-02T03:04:05.000+0000",
                "2026-01-02 03:04:05+00",
                "2026-01-02 08:34:05,000000000000 +05:30",
                "2026/1/1 19:04:05 -08",
                "2026-01-02 03:04:05 UTC",
                "2026-01-02 05:04:05 UTC+2",
                "2026-01-02 04:04:05 CET",
                "2026-01-02 04:04:05 +0100 CET",
                "2026-01-02 04:04:05 Europe/Berlin",
                "2026-01-02T04:04:05[Europe/Berlin]",
                "2026-01-02T04:04:05+01:00[Europe/Berlin]",
                "2026-01-02T03:04:05Z[Europe/Berlin]",
                "20260102T030405Z",
                "Fri, 02 Jan 2026 03:04:05 GMT",
                "Fri Jan  2 03:04:05 UTC 2026",
                "Fri  2 Jan 03:04:05 GMT 2026",
                "Fri Jan 2 04:04:05 2026 +0100",
                "Thu Jan  1 10:04:05 PM EST 2026",
                "Fri 02 Jan 2026 12:04:05 AM -03",
                "Fri Jan 02 2026 04:04:05 GMT+0100 (Central European Standard Time)",
            })
    void readsTheFormsOfPrograms(String text) {
        assertThat(DateTimeText.parse(text).toInstant()).isEqualTo("2026-01-02T03:04:05Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-02-30T00:00:00Z                     | the date 2026-02-30 does not exist
            2026-13-01T00:00:00Z                     | does not exist
            2026-01-02T24:00:00Z                     | time of day does not exist
            2026-01-02T23:59:60Z                     | time of day does not exist
            2026-01-02 13:00 PM UTC                  | time of day does not exist
            2026-01-02T00:00:00+25:00                | not a valid offset
            2026-01-02T00:00:00+01:60                | not a valid offset
            2026-01-02T00:00:00+530                  | unknown or ambiguous
            2026-01-02 00:00:00 IST                  | unknown or ambiguous
            2026-01-02T00:00:00.0000000001Z          | more precise
            2026-03-29 02:30 Europe/Berlin           | does not exist in Europe/Berlin
            2026-10-25 02:30 Europe/Berlin           | occurs twice
            2026-01-02T00:00:00+05:00[Europe/Berlin] | is +01:00, not +05:00
            Mon, 02 Jan 2026 03:04:05 GMT            | not a Mon
            0044-03-15 12:00:00+00 BC                | era
            2026-01-02T00:00:00                      | no time zone
            2026-01-02                               | no time of day
            01/02/2026 00:00Z                        | known form
            ٢٠٢٦-01-02T00:00:00Z                     | known form
            """)
    void refusesWithTheReason(String text, String reason) {
        assertThatThrownBy(() -> DateTimeText.parse(text).toInstant())
                .isInstanceOf(DateTimeException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void noPartIsDropped() {
        assertThatThrownBy(() -> DateTimeText.parse("2026-01-02T03:04Z").toLocalDateTime())
                .hasMessageContaining("time zone");
        assertThatThrownBy(() -> DateTimeText.parse("2026-01-02T03:04").toLocalDate())
                .hasMessageContaining("time of day");
        assertThatThrownBy(() -> DateTimeText.parse("2026-01-02T03:04").toLocalTime())
                .hasMessageContaining("date");
    }

    @Test
    void defaultsFillOnlyWhatIsMissing() {
        LocalDate today = LocalDate.of(2026, 1, 2);
        ZoneId zone = ZoneOffset.ofHours(1);

        assertThat(DateTimeText.parse("10:00").toInstant(today, zone)).isEqualTo("2026-01-02T09:00:00Z");
        assertThat(DateTimeText.parse("10:00Z").toInstant(today, zone)).isEqualTo("2026-01-02T10:00:00Z");
        assertThat(DateTimeText.parse("2025-05-06").toInstant(today, zone)).isEqualTo("2025-05-05T23:00:00Z");
    }

    @Test
    void printedTimesComeBack() {
        SplittableRandom random = new SplittableRandom(SEED);
        List<String> zones = ZoneId.getAvailableZoneIds().stream()
                .filter(name -> name.contains("/"))
                .sorted()
                .toList();
        List<DateTimeFormatter> forms = List.of(
                DateTimeFormatter.ISO_OFFSET_DATE_TIME,
                DateTimeFormatter.ISO_ZONED_DATE_TIME,
                DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS xxxx", Locale.US),
                DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss,SSSSSSSSSXXXX", Locale.US),
                DateTimeFormatter.ofPattern("EEE MMM d hh:mm:ss.SSSSSSSSS a xxxxx uuuu", Locale.US));
        for (int i = 0; i < 2000; i++) {
            ZonedDateTime time = Instant.ofEpochSecond(
                            random.nextLong(-5_000_000_000L, 200_000_000_000L), random.nextInt(1_000_000_000))
                    .atZone(ZoneId.of(zones.get(random.nextInt(zones.size()))));
            String text = forms.get(i % forms.size()).format(time);
            assertThat(DateTimeText.parse(text).toInstant())
                    .as("seed %s: %s", SEED, text)
                    .isEqualTo(time.toInstant());
        }
    }
}
