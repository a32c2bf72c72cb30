package io.barnabas.net.feature.copy.mirror.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceStartTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # case,                        seen, kept, intact, given up, untiered, wanted
            deleted while away,            0,    0,    true,   0,        false,    9
            recovered after a deletion,    4,    0,    false,  0,        false,    4
            given up,                      9,    0,    false,  9,        false,    0
            deleted after a loss,          9,    8,    false,  8,        true,     9
            deleted by an older source,    9,    0,    false,  ,         false,    9
            given up by an older source,   9,    0,    true,   ,         true,     0
            tiered again since,            9,    9,    true,   ,         false,    0
            old disk accepted since,       9,    9,    true,   0,        false,    0
            """)
    void aCopyFollowsOnlyWantedDeletions(
            String name, long seen, long kept, boolean isIntact, Long givenUp, boolean isUntiered, long wanted) {
        assertThat(new SourceStart(9, seen, kept).wantedBelow(isIntact, Optional.ofNullable(givenUp), isUntiered))
                .as(name)
                .isEqualTo(wanted);
    }
}
