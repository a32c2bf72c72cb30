package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizesTest {

    @ParameterizedTest
    @CsvSource({"0, 0 B", "1023, 1023 B", "1536, 1.5 KB", "5368709120, 5.0 GB", "9223372036854775807, 8192.0 PB"})
    void bytesAreWrittenInTheLargestUnit(long bytes, String expected) {
        assertThat(Sizes.inWords(bytes)).isEqualTo(expected);
    }
}
