package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserTextTest {

    private static final String TEXT = "Zürich → 1\r\nBern\r\n";

    @TempDir
    private Path directory;

    private static byte[] marked(Charset charset) {
        return ("\uFEFF" + TEXT).getBytes(charset);
    }

    @Test
    void textIsTheSameWhateverHasSavedIt() throws IOException {
        assertThat(UserText.decode(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(UserText.decode(marked(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(UserText.decode(marked(StandardCharsets.UTF_16LE))).isEqualTo(TEXT);
        assertThat(UserText.decode(marked(StandardCharsets.UTF_16BE))).isEqualTo(TEXT);
        assertThat(UserText.decode(new byte[0])).isEmpty();
    }

    @Test
    void otherEncodingsAreRefusedWithTheirLine() {
        assertThatThrownBy(() -> UserText.decode("a\nZürich\n".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(IOException.class)
                .hasMessage("line 2 is not UTF-8: save the file in that encoding");
    }

    private Properties properties(byte[] bytes) throws IOException {
        return PropertiesText.read(Files.write(directory.resolve("some.properties"), bytes));
    }

    @Test
    void propertiesAreReadInTheirOldEncodingToo() throws IOException {
        String text = "# für uns\nplace=Zürich\n";

        assertThat(properties(text.getBytes(StandardCharsets.ISO_8859_1)))
                .containsExactly(Map.entry("place", "Zürich"));
        assertThat(properties(text.getBytes(StandardCharsets.UTF_8))).containsExactly(Map.entry("place", "Zürich"));
        assertThat(properties("\uFEFFplace=Zürich".getBytes(StandardCharsets.UTF_16LE)))
                .containsExactly(Map.entry("place", "Zürich"));
    }

    @Test
    void aPathWithSingleBackslashesIsNamed() {
        assertThatThrownBy(() -> properties("a=1\nfile=C:\\users\\me\n".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("line 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "a\\b", "a\\u0041", "p\"w", "sécret→", "a=b;c#d!", "\\", "'x'", "two words "})
    void writtenTextIsReadBackByJavaAndByKafka(String password) throws IOException {
        String line = "sasl.jaas.config=some.Module required password=" + PropertiesText.quotedForJaas(password) + ";\n"
                + "plain=" + PropertiesText.escaped(" " + password);

        assertThat(line).matches("[ -~\n]*");
        Properties read = properties(line.getBytes(StandardCharsets.ISO_8859_1));
        assertThat(read.getProperty("plain")).isEqualTo(" " + password);
        assertThat(JaasContext.loadClientContext(
                                Map.of("sasl.jaas.config", new Password(read.getProperty("sasl.jaas.config"))))
                        .configurationEntries()
                        .getFirst()
                        .getOptions())
                .isEqualTo(Map.of("password", password));
    }
}
