package io.barnabas.cli.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.schema.rules.SchemaType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaFileTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "A.AVSC | {} | AVRO",
                "a.proto | // nothing | PROTOBUF",
                "- | message A {} | PROTOBUF",
                "a.json | {\"type\":\"record\",\"title\":\"t\"} | AVRO",
                "- | [\"null\",\"long\"] | AVRO",
                "- | {\"type\":\"string\"} | AVRO",
                "- | {\"type\":\"array\",\"items\":\"long\"} | AVRO",
                "- | {\"type\":\"array\",\"items\":{\"type\":\"integer\"}} | JSON",
                "- | {\"type\":\"object\"} | JSON",
                "- | {\"$ref\":\"a\"} | JSON",
                "order.json | {\"order\":1} |"
            })
    void theTypeComesFromTheExtensionOrTheContent(String name, String text, SchemaType type) {
        assertThat(SchemaFile.typeOf(name, text)).isEqualTo(Optional.ofNullable(type));
    }

    @Test
    void aFileIsReadAsWindowsSavesIt(@TempDir Path directory) throws IOException {
        String text = "// Zürich\r\nsyntax = \"proto3\";\r\n";
        Path file = Files.writeString(directory.resolve("a.txt"), "\uFEFF" + text, StandardCharsets.UTF_16LE);

        assertThat(SchemaFile.read(file.toString(), Optional.empty()))
                .isEqualTo(new SchemaFile(SchemaType.PROTOBUF, text));
    }
}
