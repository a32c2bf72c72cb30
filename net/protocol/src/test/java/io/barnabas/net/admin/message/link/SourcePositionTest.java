package io.barnabas.net.admin.message.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourcePositionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unchanged                     | 90,7=-1,40=2             | false
            restarted                     | 99,7=-1,91=3             | false
            a node was removed            | 99,7=-1                  | false
            recovered from a stale node   | 900000000000000,7=-1,8=5 | false
            behind                        | 89,7=-1,40=2             | true
            reverted, and ahead again     | 500,7=-1,60=3            | true
            registered at the same index  | 500,7=-1,40=3            | true
            """)
    void aRevertedSourceIsRecognized(String history, String text, boolean isReverted) {
        SourcePosition now = SourcePosition.parse(text);
        assertThat(now.text()).isEqualTo(text);
        assertThat(now.isRevertedFrom(new SourcePosition(90, Map.of(7L, -1, 40L, 2))))
                .as(history)
                .isEqualTo(isReverted);
    }
}
