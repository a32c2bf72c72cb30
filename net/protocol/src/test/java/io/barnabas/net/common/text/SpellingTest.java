package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpellingTest {
    private static final List<String> NAMES = List.of("orders", "payments", "list", "a", "retention.ms");

    @Test
    void onlyACloseNameIsSuggested() {
        Map.of("ordrs", "orders", "order", "orders", "Orders", "orders", "lsit", "list", "retention", "retention.ms")
                .forEach((typed, meant) ->
                        assertThat(Spelling.meant(typed, NAMES)).contains(meant));
        for (String typed : List.of("refunds", "b", "orders", "", "cleanup.policy", "last-orders-2026")) {
            assertThat(Spelling.meant(typed, NAMES)).as(typed).isEmpty();
        }
        assertThat(Spelling.suggestion("orders", List.of())).isEmpty();
    }
}
