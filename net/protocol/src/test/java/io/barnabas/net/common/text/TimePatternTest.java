package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Seeds;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimePatternTest {

    private static Instant parse(String pattern, String text) {
        return Instant.ofEpochMilli(TimePattern.of(pattern, Locale.GERMANY).parse(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            dd.MM.yyyy HH:mm Z         | 02.01.2026 10:00 +0500         | 2026-01-02T05:00:00Z
            yyyy-MM-dd'T'HH:mmXXX      | 2026-01-02T10:00-03:30         | 2026-01-02T13:30:00Z
            yyyy-MM-dd HH:mm VV        | 2026-07-02 10:00 Europe/Berlin | 2026-07-02T08:00:00Z
            yyyy-MM-dd HH:mm z         | 2026-07-02 10:00 EST           | 2026-07-02T15:00:00Z
            yyyy-MM-dd HH:mm z         | 2026-10-25 02:30 CEST          | 2026-10-25T00:30:00Z
            yyyy-MM-dd HH:mm z         | 2026-10-25 02:30 CET           | 2026-10-25T01:30:00Z
            yyyy-MM-dd HH:mm z         | 2026-10-25 02:30 GMT+02:00     | 2026-10-25T00:30:00Z
            yyyy-MM-dd HH:mm O         | 2026-10-25 02:30 GMT+2         | 2026-10-25T00:30:00Z
            EEE MMM d HH:mm:ss z yyyy  | Fri Jan 2 10:00:00 UTC 2026    | 2026-01-02T10:00:00Z
            dd/MMM/yyyy:HH:mm:ss Z     | 02/OCT/2026:10:00:00 +0200     | 2026-10-02T08:00:00Z
            d. MMMM yyyy HH:mm         | 2. März 2026 10:00             | 2026-03-02T10:00:00Z
            M/d/yy h:mm a              | 1/2/26 12:05 am                | 2026-01-02T00:05:00Z
            yyyy-MM-dd HH:mm           | 2026-02-28 24:00               | 2026-03-01T00:00:00Z
            dd.MM.yyyy                 | 29.02.2024                     | 2024-02-29T00:00:00Z
            yyyy-DDD HH                | 2026-032 10                    | 2026-02-01T10:00:00Z
            yyyy-MM-dd[ HH:mm][XXX]    | 2026-01-02                     | 2026-01-02T00:00:00Z
            yyyy-MM-dd HH'h'mm         | 2026-01-02 10h30               | 2026-01-02T10:30:00Z
            """)
    void aTimeIsReadWithItsZone(String pattern, String text, Instant expected) {
        assertThat(parse(pattern, text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dd.MM.yyyy HH:mm        | 30.02.2026 10:00                      | only 28 days
            dd.MM.yyyy HH:mm        | 31.04.2026 24:00                      | only 30 days
            dd.MM.yyyy HH:mm        | 2026-01-02 10:00                      | does not match
            dd.MM.yy HH:mm          | 02.01.99 10:00                        | 1999 or 2099
            dd.MM. HH:mm            | 02.01. 10:00                          | is missing the year
            yyyy-MM-dd mm:ss        | 2026-01-02 10:00                      | part of the time
            yyyy-MM-dd HH:mm VV     | 2026-03-29 02:30 Europe/Berlin        | does not exist
            yyyy-MM-dd HH:mm VV     | 2026-10-25 02:30 Europe/Berlin        | occurs twice
            yyyy-MM-dd HH:mm z      | 2026-01-02 10:00 IST                  | ambiguous
            yyyy-MM-dd HH:mm z      | 2026-01-02 10:00 CST                  | ambiguous
            yyyy-MM-dd HH:mmXXX VV  | 2026-01-02 10:00+05:00 Europe/Berlin  | is not +05:00
            """)
    void anImpossibleOrAmbiguousTimeIsRefused(String pattern, String text, String reason) {
        assertThatThrownBy(() -> parse(pattern, text))
                .isInstanceOf(DateTimeException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            YYYY-MM-dd HH:mm     | the year is yyyy
            yyyy-MM-dd hh:mm     | AM and PM
            yyyy-MM-dd HH:MM     | minutes are mm
            yyyy-mm-dd HH:mm     | the month is MM
            yyyy-MM-DD HH:mm     | the day of the month is dd
            yyyy-MM-dd HH:mm:SS  | seconds are ss
            %Y-%m-%d             | strftime
            """)
    void aCommonMistakeInAPatternIsNamed(String pattern, String advice) {
        assertThatThrownBy(() -> TimePattern.of(pattern, Locale.ROOT))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(advice);
    }

    @Test
    void aTimeThatIsPrintedByAPatternIsReadBackByIt() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        List<String> regions = List.of("Europe/Berlin", "America/St_Johns", "Asia/Kathmandu", "Pacific/Auckland");
        for (String pattern : List.of(
                "dd.MM.yyyy HH:mm:ss.SSS Z", "MMM d, yyyy h:mm:ss.SSS a XXX", "uuuu-MM-dd'T'HH:mm:ss.SSSXXX'['VV']'")) {
            TimePattern reader = TimePattern.of(pattern, Locale.ROOT);
            DateTimeFormatter writer = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
            for (int i = 0; i < 2_000; i++) {
                long millis = random.nextLong(400_000_000_000L, 4_000_000_000_000L);
                String text = writer.format(
                        Instant.ofEpochMilli(millis).atZone(ZoneId.of(regions.get(random.nextInt(regions.size())))));
                assertThat(reader.parse(text)).as(text).isEqualTo(millis);
            }
        }
    }
}
