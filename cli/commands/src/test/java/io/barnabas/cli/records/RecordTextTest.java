package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.schema.format.DecodedRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordTextTest {

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void jsonOutputCanBeReadAgain() {
        RecordHeaders headers = new RecordHeaders(List.of(
                new RecordHeader("by", bytes("hand")),
                new RecordHeader("n", null),
                new RecordHeader("n", bytes("base64:aGVsbG8="))));
        ConsumerRecord<byte[], byte[]> tombstone = new ConsumerRecord<>(
                "orders", 1, 5, 77, TimestampType.CREATE_TIME, 1, 0, bytes("Zürich"), null, headers, Optional.of(1));

        ProducerRecord<byte[], byte[]> read = RecordText.read(
                        "copy", RecordText.of(tombstone, DecodedRecord.NONE, Output.Format.JSON))
                .orElseThrow();

        assertThat(read.topic()).isEqualTo("copy");
        assertThat(read.timestamp()).isEqualTo(77);
        assertThat(read.key()).isEqualTo(bytes("Zürich"));
        assertThat(read.value()).isNull();
        assertThat(read.headers()).isEqualTo(headers);
    }

    @Test
    void jsonInPlaceOfTextIsStoredWithItsNumbersAsWritten() {
        ProducerRecord<byte[], byte[]> read = RecordText.read(
                        "copy", "{\"key\":12.50,\"value\":{\"n\":1e-8},\"headers\":{\"h\":-0.0},\"timestamp\":\"77\"}")
                .orElseThrow();

        assertThat(read.key()).isEqualTo(bytes("12.50"));
        assertThat(read.value()).isEqualTo(bytes("{\"n\":1e-8}"));
        assertThat(read.headers().lastHeader("h").value()).isEqualTo(bytes("-0.0"));
        assertThat(read.timestamp()).isEqualTo(77);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"timestamp\":\"2026-01-02\"",
                "\"timestamp\":1766400000.5",
                "\"timestamp\":1e30",
                "\"timestamp\":-5",
                "\"key\":\"cut \\ud83d\"",
                "\"headers\":{\"\\ud83d\":\"v\"}",
                "\"headers\":[\"a\",\"1\"]",
                "\"headers\":{\"a\":\"1\",\"a\":\"2\"}",
                "\"value\":\"w\""
            })
    void aPartThatWouldBeStoredAsSomethingElseIsRefused(String part) {
        assertThatThrownBy(() -> RecordText.read("copy", "{\"value\":\"v\"," + part + "}"))
                .isInstanceOf(CommandFailedException.class);
    }

    @Test
    void incompleteRecordsAreRefusedOrSkipped() {
        assertThat(RecordText.read("copy", "{\"scanned\":12}")).isEmpty();
        for (String line : List.of("{\"order\":1}", "{\"value\":\"be\",\"cut\":true}", "hello")) {
            assertThatThrownBy(() -> RecordText.read("copy", line)).isInstanceOf(CommandFailedException.class);
        }
    }
}
