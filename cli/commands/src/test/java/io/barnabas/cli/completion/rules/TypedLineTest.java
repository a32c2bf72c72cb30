package io.barnabas.cli.completion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedLineTest {

    private static final Map<String, String> ENVIRONMENT = Map.of("HOME", "/home/anna", "B", "node1:9092");

    private static TypedLine typed(String before) {
        return new TypedLine(before, "", ENVIRONMENT);
    }

    @Test
    void wordsAreReadAsAShellReadsThemAndNothingIsRun() {
        assertThat(typed("b 'a \\ b' \"c \\\" \\d\" e\\ f '' ~/x a~/x $B ${B}, '$B' $UNKNOWN $(date) g\\\nh")
                        .words())
                .containsExactly(
                        "b",
                        "a \\ b",
                        "c \" \\d",
                        "e f",
                        "",
                        "/home/anna/x",
                        "a~/x",
                        "node1:9092",
                        "node1:9092,",
                        "$B",
                        "$UNKNOWN",
                        "$(date)",
                        "gh");
    }

    @Test
    void theCursorIsInAWordOrBeginsOne() {
        TypedLine within = new TypedLine("b 'or", "d' --all", ENVIRONMENT);
        TypedLine between = new TypedLine("b  ", " --all", ENVIRONMENT);

        assertThat(within.words()).containsExactly("b", "ord", "--all");
        assertThat(within.prefix()).isEqualTo("or");
        assertThat(between.words()).containsExactly("b", "", "--all");
        assertThat(between.index()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b x", "b 'x", "b \"x", "b x\\"})
    void quotedTextIsReadBackAsItWas(String before) {
        String text = " it's \"$B\" `a` $(b) \\ ! * ; ü 🙂";

        assertThat(typed(before + typed(before).quoted(text)).words()).containsExactly("b", "x" + text);
    }

    @Test
    void afterABackslashOnlyWhatNeedsOneCanBeAdded() {
        assertThat(typed("b x\\").canAdd(" y")).isTrue();
        assertThat(typed("b x\\").canAdd("y")).isFalse();
        assertThat(typed("b x\\").canAdd("")).isFalse();
    }
}
