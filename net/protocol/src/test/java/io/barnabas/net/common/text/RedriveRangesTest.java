package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedriveRangesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            21 | jobs.redriven | 12-15,20 | 12-15,20
            20 | jobs.redriven | 12-15,20 | 12-15
            15 | jobs.redriven | 12-15,20 | 12-14
            13 | jobs.redriven | 12-15,20 | 12
            12 | jobs.redriven | 12-15,20 | ''
            0  | jobs.redriven | a note   | a note
            0  | jobs          | 12-15,20 | 12-15,20
            """)
    void onlyTheRangesOfARedriveEndWithTheirLog(long end, String group, String metadata, String expected) {
        assertThat(RedriveRanges.below(end, group, metadata)).isEqualTo(expected);
    }
}
