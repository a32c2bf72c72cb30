package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.schema.format.DecodedRecord;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.TypeConversionException;

class RecordFormatTest {

    private static String text(String format) {
        ConsumerRecord<byte[], byte[]> record =
                new ConsumerRecord<>("orders", 2, 17, null, "two coffees".getBytes(StandardCharsets.UTF_8));
        record.headers().add("from", "web".getBytes(StandardCharsets.UTF_8));
        StringWriter text = new StringWriter();
        new RecordFormat.Converter().convert(format).print(new PrintWriter(text, true), record, DecodedRecord.NONE);
        return text.toString();
    }

    @Test
    void partsStandForThemselvesAndLettersForPartsOfTheRecord() {
        assertThat(text("%t:%p:%o %k=%v %h 100%%\\n")).isEqualTo("orders:2:17 =two coffees from=web 100%\n");
        assertThat(text("%s\\t\\\\ %")).isEqualTo("two coffees\t\\ %");
    }

    @Test
    void aLetterThatStandsForNothingIsNamed() {
        assertThatThrownBy(() -> text("%x"))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("%x");
    }
}
