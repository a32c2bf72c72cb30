package io.barnabas.metadata.rules.regex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedRegexTest {

    @ParameterizedTest
    @ValueSource(strings = {"((a{999}){999}){999}", "((a{1,999}){999,}){0,999}", "a{999}\\Q\\E{999}(?i){999}"})
    void nestedRepetitionsAreRefused(String expression) {
        assertThatThrownBy(() -> BoundedRegex.compile(expression)).hasMessageContaining("too long");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders.*", "[a-z]{1,249}-\\d{4}-\\d{2}-\\d{2}.{0,249}", "\\w{1,249}(-\\d{2,4}){1,20}"})
    void usualExpressionsAreTaken(String expression) {
        assertThat(BoundedRegex.compile(expression).matches("orders-2026-01-31"))
                .isTrue();
    }
}
