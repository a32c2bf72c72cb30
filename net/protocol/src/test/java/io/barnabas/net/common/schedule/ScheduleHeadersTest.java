package io.barnabas.net.common.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored records are parsed again by later releases, so no accepted line here may change its meaning. */
class ScheduleHeadersTest {

    /** 2030-01-01T00:00:00Z. */
    private static final long NOW = 1_893_456_000_000L;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at=1893456000007                           | 7        | false
            at=2030-01-01T00:00:01Z                    | 1000     | false
            at=2030-01-01T01:00+01:00                  | 0        | false
            at=2030-01-01 00:00:00.000001+00:00        | 1        | false
            at=2030-01-01T01:00+01:00[Europe/Berlin]   | 0        | false
            at=2029-12-31T23:59:59Z                    | -1000    | false
            at=2030-01-01T05:30:01+0530                | 1000     | false
            at=2029-12-31 19:00:00.5-0500              | 500      | false
            after=+15m                                 | 900000   | false
            after=PT14M59.999876S                      | 900000   | false
            after=14m59.999876543s                     | 900000   | false
            after=0.0004s0.4ms                         | 1        | false
            after=15m                                  | 900000   | false
            after=PT1H30M;replace=true                 | 5400000  | true
            replace;after=0s                           | 0        | true
            """)
    void aRecordIsDue(String headers, long delayMs, boolean replace) {
        assertThat(parse(headers, true)).isEqualTo(new ScheduleRequest.Deliver(NOW + delayMs, replace));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at=1893456000              | looks like seconds
            at=1893456000000000        | 13 digits
            at=203001010900            | 13 digits
            at=2030-01-01T09:00:00     | no zone
            at=2030-02-30T09:00:00Z    | FEBRUARY 30
            at=2030-01-01              | ISO 8601
            at=-1893456000000          | ISO 8601
            at=+999999999-01-01T00:00Z | ISO 8601
            at                         | ISO 8601
            at=١٨٩٣٤٥٦٠٠٠٠٠٠           | ASCII
            after=900                  | no unit
            after=-5s                  | not a valid duration
            after=PT-0.0001S           | negative
            after=99999999999999999w   | too long
            after=+900                 | not a valid duration
            after=1 month              | write days
            after=1s;after=2s          | twice
            after=1s;at=1893456000000  | both
            cancel;after=1s            | cannot be combined
            cancel=false               | leave the header out
            replace                    | none of the headers
            after=1s;note=x            | reserved
            """)
    void aRecordIsRefusedWithTheReason(String headers, String reason) {
        assertThat(parse(headers, true))
                .isInstanceOfSatisfying(
                        ScheduleRequest.Invalid.class,
                        invalid -> assertThat(invalid.reason()).contains(reason));
    }

    @Test
    void cancelAndReplaceNeedAKey() {
        assertThat(parse("cancel", true)).isEqualTo(new ScheduleRequest.Cancel());
        assertThat(Stream.of("cancel", "replace;after=1s")
                        .map(headers -> parse(headers, false).toString()))
                .allMatch(request -> request.contains("with a key"));
    }

    @Test
    void aHugeDurationDoesNotOverflowIntoThePast() {
        assertThat(parse("after=" + Long.MAX_VALUE + "ms", true))
                .isEqualTo(new ScheduleRequest.Deliver(Long.MAX_VALUE, false));
    }

    @Test
    void aStoredOffsetHoldsWhateverTheRulesOfItsRegionAre() {
        assertThat(parse("at=2030-01-01T02:00:00+02:00[Europe/Paris]", true))
                .isEqualTo(new ScheduleRequest.Deliver(1_893_456_000_000L, false));
    }

    private static ScheduleRequest parse(String headers, boolean hasKey) {
        List<RecordHeader> all = Stream.concat(
                        Stream.of(new RecordHeader("trace", new byte[] {-1})),
                        Stream.of(headers.split(";"))
                                .map(header -> header.split("=", 2))
                                .map(parts -> new RecordHeader(
                                        ScheduleHeaders.PREFIX + parts[0],
                                        parts.length == 1 ? null : parts[1].getBytes(StandardCharsets.UTF_8))))
                .toList();
        return ScheduleHeaders.parse(all, hasKey, NOW);
    }
}
