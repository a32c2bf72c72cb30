package io.barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetTest {

    @ParameterizedTest
    @CsvSource({
        "user:anna, user:anna",
        "user:User:anna, user:anna",
        "user:etl-*, user:etl-*",
        "user:*, user:*",
        "user:User:*, user:User:*",
        "user:User:, user:User:",
        "user:User:User:anna, user:User:User:anna",
        "group:User:anna, group:User:anna"
    })
    void aPrintedTargetIsParsedAsTheSameTarget(String typed, String shown) {
        assertThat(Target.parse(typed)).hasToString(shown).isEqualTo(Target.parse(shown));
    }
}
