package io.barnabas.net.feature.copy.mirror.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Recognizes the original of a copy by its records. */
class OverlapTest {

    @Test
    void onlyCompactionExplainsAMissingRecord() {
        Map<Long, Long> whole = Map.of(1L, 10L, 2L, 20L, 3L, 30L);

        assertThat(Overlap.firstMismatch(whole, whole, false)).isEmpty();
        assertThat(Overlap.firstMismatch(whole, Map.of(3L, 30L), false)).contains(1L);
        assertThat(Overlap.firstMismatch(Map.of(3L, 30L), whole, false)).contains(1L);
        assertThat(Overlap.firstMismatch(whole, Map.of(3L, 30L), true)).isEmpty();
        assertThat(Overlap.firstMismatch(whole, Map.of(3L, 31L), true)).contains(3L);
    }
}
