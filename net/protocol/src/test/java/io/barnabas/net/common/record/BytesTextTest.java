package io.barnabas.net.common.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BytesTextTest {

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void printedValuesAreParsedBack() {
        for (byte[] bytes : new byte[][] {
            {}, {(byte) 0xFF, 0, 1}, bytes("Zürich"), bytes("base64:aGVsbG8="), bytes("base64: is a code")
        }) {
            assertThat(BytesText.bytes(BytesText.of(bytes))).isEqualTo(bytes);
        }
        assertThat(BytesText.of(new byte[] {(byte) 0xFF})).isEqualTo("base64:/w==");
    }

    @Test
    void textThatOnlyBeginsSoStays() {
        assertThat(BytesText.bytes("base64: is a code"))
                .isEqualTo("base64: is a code".getBytes(StandardCharsets.UTF_8));
    }
}
