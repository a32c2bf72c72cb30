package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WordsTest {

    @Test
    void aTextIsShortenedBetweenItsCharacters() {
        assertThat(Words.shortened("a😀b", 2)).isEqualTo("a😀...");
        assertThat(Words.shortened("a😀b", 3)).isEqualTo("a😀b");
        assertThat(Words.shortened("", 3)).isEmpty();
    }
}
