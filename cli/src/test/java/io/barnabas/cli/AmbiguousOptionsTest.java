package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Command lines that are refused before any cluster is asked, since a part of them would be lost. */
class AmbiguousOptionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topic create t --config retention.ms=1d --config retention.ms=2d | is given twice
            topic alter t --config retention.ms=1d --config retention.ms=2d  | is given twice
            config set topic:t retention.ms=1d segment.ms=1d retention.ms=2d | is given twice
            quota set user:anna produce=1MB produce=2MB                      | is given twice
            schema register s s.avsc --reference a=one --reference a=two     | is given twice
            quota set user:anna produce=1MB producer_byte_rate=2MB           | is given twice
            quota set user:anna produce=50%                                  | not a valid amount
            quota set user:anna request=1MB                                  | not a number
            produce t --timestamp-format yyyy-MM-dd                          | needs --timestamp-field
            produce t --timestamp-field at --key-separator :                 | only one
            produce t --records --key-field id                               | only one
            produce t -H trace                                               | NAME=VALUE
            """)
    void theReasonIsNamed(String line, String reason) {
        Run run = Run.of(line.split(" "));

        assertThat(run.err()).contains(reason);
        assertThat(run.exit()).isEqualTo(2);
    }
}
