package io.barnabas.net.feature.copy.link.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkSelectionTest {

    private static final List<String> SOURCE =
            List.of("orders", "tmp-1", "_schemas", "__consumer_offsets", "__remote_log_metadata");

    @Test
    void theSchemasAreAlwaysMirroredAndKafkasOwnTopicsAreNot() {
        assertThat(select()).containsOnly("orders", "tmp-1", "_schemas");
        assertThat(select("^(?!tmp)")).containsOnly("orders", "_schemas");
        assertThat(select("__consumer_offsets", "__remote_log_metadata"))
                .containsOnly("_schemas", "__remote_log_metadata");
    }

    @Test
    void anExpressionThatCannotDecideNeitherAddsNorDropsATopic() {
        String mirrored = "a".repeat(100);
        String other = "a".repeat(101);
        LinkSelection selection = new LinkSelection(List.of("orders", "^(.*a){25}b"));

        assertThat(selection.of(List.of("orders", mirrored, other), Set.of(mirrored)))
                .containsOnly("orders", mirrored);
        assertThat(selection.undecided()).containsOnly(mirrored, other);
        assertThat(selection.excludes(mirrored)).isFalse();
    }

    @Test
    void aScheduleTopicGoesWithItsTargetAndAnOrdinaryOneByItsOwnName() {
        LinkSelection named = new LinkSelection(List.of("orders"));
        LinkSelection allButOne = new LinkSelection(List.of("^(?!tmp)"));

        assertThat(named.of(List.of("orders", "later.orders", "tmp", "later.tmp"), Set.of()))
                .containsOnly("orders", "later.orders");
        assertThat(named.excludes("later.orders", true)).isFalse();
        assertThat(named.excludes("later.orders", false)).isTrue();
        assertThat(allButOne.excludes("later.tmp", true)).isTrue();
        assertThat(allButOne.excludes("later.tmp", false)).isFalse();
    }

    private static Set<String> select(String... topics) {
        return new LinkSelection(List.of(topics)).of(SOURCE, Set.of());
    }
}
