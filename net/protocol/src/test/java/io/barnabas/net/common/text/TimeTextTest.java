package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Seeds;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeTextTest {

    private static final Instant NOW = Instant.parse("2026-12-22T13:30:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                2026-12-22 10:00          | 2026-12-22T10:00:00Z
                2026-12-22 10:00:05.5     | 2026-12-22T10:00:05.500Z
                2026-12-22 10:00:05,250   | 2026-12-22T10:00:05.250Z
                2026-12-22 10:00 +01:00   | 2026-12-22T09:00:00Z
                2026-12-22T10:00:00+0100  | 2026-12-22T09:00:00Z
                2026/1/2                  | 2026-01-02T00:00:00Z
                10:00                     | 2026-12-22T10:00:00Z
                9:05                      | 2026-12-22T09:05:00Z
                today                     | 2026-12-22T00:00:00Z
                Yesterday                 | 2026-12-21T00:00:00Z
                now                       | 2026-12-22T13:30:00Z
                1766400000                | 2025-12-22T10:40:00Z
                1766400000.5              | 2025-12-22T10:40:00.500Z
                1766400000000             | 2025-12-22T10:40:00Z
                1766400000000000000       | 2025-12-22T10:40:00Z
                20251222                  | 2025-12-22T00:00:00Z
                20251222104000            | 2025-12-22T10:40:00Z
                20251222104000123         | 2025-12-22T10:40:00.123Z
                1.7664E9                  | 2025-12-22T10:40:00Z
                2026-12-22 10:00 CET      | 2026-12-22T09:00:00Z
                2026-07-22T10:00[Europe/Berlin]       | 2026-07-22T08:00:00Z
                2026-10-25T02:30+01:00[Europe/Berlin] | 2026-10-25T01:30:00Z
                Tue Dec 22 10:00:00 CET 2026          | 2026-12-22T09:00:00Z
                Wed Dec  2 01:00:00 PM UTC 2026       | 2026-12-02T13:00:00Z
                1:00 +13:00               | 2026-12-22T12:00:00Z
                1000                      | 1970-01-01T00:00:01Z
                """)
    void timesAreReadAsPeopleTypeThem(String text, Instant expected) {
        assertThat(Instant.ofEpochMilli(TimeText.parse(text, NOW))).isEqualTo(expected);
    }

    @Test
    void invalidOrAmbiguousInputIsRefused() {
        for (String text : List.of(
                "",
                "soon",
                "12/22/2026",
                "22.12.2026",
                "2026-13-01",
                "25:00",
                "2026-12-22 1",
                "202511221040",
                "20261301",
                "20260230",
                "20261222250000",
                "46012.5",
                "1e99",
                "1e999999999",
                "2026-03-29 02:30 Europe/Berlin",
                "2026-10-25 02:30 Europe/Berlin",
                "2026-12-22 10:00 IST",
                "+999999999-01-01")) {
            assertThatThrownBy(() -> TimeText.parse(text, NOW)).as(text).isInstanceOf(DateTimeException.class);
        }
    }

    @Test
    void aTimeThatAProgramPrintsIsReadBack() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        List<String> regions =
                List.of("UTC", "Europe/Berlin", "America/St_Johns", "Asia/Kathmandu", "Pacific/Auckland");
        for (int i = 0; i < 2_000; i++) {
            long seconds = random.nextLong(400_000_000L, 4_000_000_000L);
            ZonedDateTime time =
                    Instant.ofEpochSecond(seconds).atZone(ZoneId.of(regions.get(random.nextInt(regions.size()))));
            for (String text : List.of(
                    time.toOffsetDateTime().toString(),
                    time.toInstant().toString(),
                    time.withZoneSameInstant(ZoneId.of("Europe/Berlin")).toString(),
                    DateTimeFormatter.RFC_1123_DATE_TIME
                            .withLocale(Locale.ENGLISH)
                            .format(time),
                    Long.toString(seconds),
                    seconds + "000000")) {
                assertThat(TimeText.parse(text, NOW)).as(text).isEqualTo(seconds * 1_000);
            }
        }
    }
}
