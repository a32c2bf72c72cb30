package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpellingTest {

    private static final List<String> NAMES = List.of("segment.ms", "cleanup.policy", "retention.ms");

    @Test
    void theNameThatIsMeantIsFoundInAnyLetterCase() {
        assertThat(Spelling.closest("CLEANUP.POLICY", NAMES)).isEqualTo("cleanup.policy");
        assertThat(Spelling.closest("Retension.ms", NAMES)).isEqualTo("retention.ms");
    }
}
