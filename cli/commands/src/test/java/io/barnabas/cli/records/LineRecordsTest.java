package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineRecordsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"false | v", "true | {\"value\":\"v\"}"})
    void theCommandLineAddsToLinesAndToWholeRecords(boolean whole, String line) throws IOException {
        RecordSource source =
                new RecordSource("t", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
        try (LineRecords records = new LineRecords(
                new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8)),
                whole,
                source,
                record -> new ProducerRecord<>("t", 3, null, record.key(), record.value()))) {
            ProducerRecord<byte[], byte[]> record = records.next().record();

            assertThat(record.partition()).isEqualTo(3);
            assertThat(record.value()).asString().isEqualTo("v");
            assertThat(records.next()).isNull();
        }
    }
}
