package io.barnabas.chaos.manual.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarkdownTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Run 'barnabas status'.                      | Run `barnabas status`.
            The node's and the leaders' disks           | The node's and the leaders' disks
            See listener.name.NAME.ssl.key.password.    | See `listener.name.NAME.ssl.key.password`.
            A group (group.protocol=consumer), or --all | A group (`group.protocol=consumer`), or `--all`
            Use s3://BUCKET/PREFIX or topic:NAME.       | Use `s3://BUCKET/PREFIX` or `topic:NAME`.
            -1 means 2.5 bytes, or 20,000 in TLS 1.3.   | -1 means 2.5 bytes, or 20,000 in TLS 1.3.
            """)
    void wholeNamesAreMarkedAsCode(String text, String markdown) {
        assertThat(Markdown.prose(text)).isEqualTo(markdown);
    }

    @Test
    void aBarDoesNotEndACell() {
        assertThat(Markdown.table(List.of("Option"), Stream.of(List.of("`a|b`"))))
                .isEqualTo("| Option |\n|---|\n| `a\\|b` |\n\n");
    }
}
