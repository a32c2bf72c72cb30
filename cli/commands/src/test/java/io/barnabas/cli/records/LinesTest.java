package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinesTest {

    /** Each byte as a letter. */
    private static List<String> lines(byte[] input) throws IOException {
        List<String> found = new ArrayList<>();
        try (Lines lines = new Lines(new ByteArrayInputStream(input))) {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                found.add(new String(line, StandardCharsets.ISO_8859_1));
                assertThat(lines.number()).isEqualTo(found.size());
            }
        }
        return found;
    }

    private static List<String> lines(String input) throws IOException {
        return lines(input.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void bytesStayAsTheyAre() throws IOException {
        assertThat(lines("caf\u00E9\n\u0000\u00FF\r\u0001\n\nlast"))
                .containsExactly("caf\u00E9", "\u0000\u00FF\r\u0001", "", "last");
        assertThat(lines("a\r\nb\r\n")).containsExactly("a", "b");
        assertThat(lines("")).isEmpty();
    }

    @Test
    void anInputWithOnlyCarriageReturnsIsRecognized() throws IOException {
        for (String input : List.of("a\rb\r", "a\rb\n", "a\r\nb", "a")) {
            Lines lines = new Lines(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
            lines.next();
            assertThat(lines.hasOnlyCarriageReturns()).isEqualTo(input.equals("a\rb\r"));
        }
    }

    @Test
    void longLinesAreWhole() throws IOException {
        String line = "x".repeat(200_000);

        assertThat(lines(line + "\n" + line)).containsExactly(line, line);
    }

    @Test
    void filesSavedOnWindowsAreReadAsText() throws IOException {
        assertThat(lines("\uFEFFa\r\nb".getBytes(StandardCharsets.UTF_8))).containsExactly("a", "b");
        assertThat(lines("\uFEFFa\r\n\r\nb".getBytes(StandardCharsets.UTF_16LE)))
                .containsExactly("a", "", "b");
        assertThat(lines("\uFEFFa\r\nb".getBytes(StandardCharsets.UTF_16BE))).containsExactly("a", "b");
    }
}
