package io.barnabas.log.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExcerptTest {

    private static String excerpt(byte[] bytes) {
        Excerpt excerpt = new Excerpt();
        for (int at = 0; at < bytes.length; at += 1_000) {
            excerpt.take(bytes, at, Math.min(1_000, bytes.length - at));
        }
        return excerpt.toString();
    }

    @Test
    void textIsTextAndTheRestIsHex() {
        assertThat(excerpt(new byte[0])).isEmpty();
        assertThat(excerpt("Grüße\n".getBytes(UTF_8))).isEqualTo("Grüße\n");
        assertThat(excerpt(new byte[] {1, 'a'})).isEqualTo("0x0161");
        assertThat(excerpt(new byte[] {'a', (byte) 0xC3})).isEqualTo("0x61c3");
    }

    @Test
    void longTextIsCut() {
        String text = "ü".repeat(5_000);
        // An odd first byte puts the cut into the middle of a character.
        assertThat(excerpt(("a" + text).getBytes(UTF_8)))
                .isEqualTo("a" + text.substring(0, 2_047) + "... (10001 bytes)");
        assertThat(excerpt(new byte[900_000])).isEqualTo("0x" + "00".repeat(Excerpt.LONGEST) + "... (900000 bytes)");
    }
}
