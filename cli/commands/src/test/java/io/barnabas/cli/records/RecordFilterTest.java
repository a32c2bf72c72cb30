package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.schema.format.DecodedRecord;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class RecordFilterTest {

    private static boolean finds(String option, String wanted, ConsumerRecord<byte[], byte[]> record) {
        return CommandLine.populateCommand(new RecordFilter(), option, wanted).test(record, () -> DecodedRecord.NONE);
    }

    private static ConsumerRecord<byte[], byte[]> record(String value) {
        return new ConsumerRecord<>(
                "t", 0, 0, "the key".getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aTextIsFoundInKeyValueAndHeaders() {
        ConsumerRecord<byte[], byte[]> record = record("Zürich");
        record.headers().add("trace", new byte[] {(byte) 0xff, 'i', 'd'}).add("none", null);
        for (String there : new String[] {"key", "ür", "race", "id"}) {
            assertThat(finds("--contains", there, record)).as(there).isTrue();
        }
        assertThat(finds("--contains", "Rome", record)).isFalse();
        assertThat(finds("--contains", "key", new ConsumerRecord<>("t", 0, 0, null, null)))
                .isFalse();
    }

    @Test
    void aFieldIsComparedWhole() {
        assertThat(finds("--where", "customer.city=Rome", record("{\"customer\":{\"city\":\"Rome\"}}")))
                .isTrue();
        assertThat(finds("--where", "city=Rom", record("{\"city\":\"Rome\"}"))).isFalse();
        assertThat(finds("--where", "city=Rome", record("no JSON"))).isFalse();
        assertThat(finds("--where", "city=Rome", new ConsumerRecord<>("t", 0, 0, null, null)))
                .isFalse();
        assertThatThrownBy(() -> finds("--where", "city", record("{}")))
                .isInstanceOf(ParameterException.class)
                .hasMessageContaining("city=Rome");
    }

    @Test
    void repeatedFiltersAllHaveToMatchAndAMissingFieldIsReportedOnce() {
        RecordFilter filter =
                CommandLine.populateCommand(new RecordFilter(), "--where", "a=1 or typo=1", "--where", "b=x,y");

        assertThat(Stream.of("{\"a\":1,\"b\":\"x,y\"}", "{\"a\":1}", "{\"b\":\"x,y\"}")
                        .map(json -> filter.test(record(json), () -> DecodedRecord.NONE)))
                .containsExactly(true, false, false);
        StringWriter err = new StringWriter();
        filter.report(new PrintWriter(err));
        filter.report(new PrintWriter(err));
        assertThat(err.toString().lines())
                .containsExactly("--where: no scanned record has a JSON value with the field 'typo'");
    }
}
