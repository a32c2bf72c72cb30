package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.TimePattern;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class RecordSourceTest {

    private static final String FLIGHT = "{\"date\":\"2001/01/10 18:20\",\"origin\":\"MIA\",\"delay\":25}";

    private static RecordSource plain() {
        return new RecordSource("t", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    private static RecordSource separated(String separator) {
        return new RecordSource(
                "t", Optional.of(separator), Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    private static RecordSource json(String keyField, String timestampField, String format) {
        return new RecordSource(
                "t",
                Optional.empty(),
                Optional.ofNullable(keyField),
                Optional.ofNullable(timestampField),
                Optional.ofNullable(format).map(pattern -> TimePattern.of(pattern, Locale.ROOT)),
                false);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void aLineIsAValue() {
        ProducerRecord<byte[], byte[]> record = plain().record(bytes("Zürich → 10:30"));

        assertThat(record.topic()).isEqualTo("t");
        assertThat(record.key()).isNull();
        assertThat(record.timestamp()).isNull();
        assertThat(text(record.value())).isEqualTo("Zürich → 10:30");
    }

    @Test
    void theFirstSeparatorPartsKeyFromValue() {
        ProducerRecord<byte[], byte[]> record = separated("::").record(bytes("a::b::c"));

        assertThat(text(record.key())).isEqualTo("a");
        assertThat(text(record.value())).isEqualTo("b::c");
    }

    @Test
    void keyAndValueMayBeEmpty() {
        ProducerRecord<byte[], byte[]> record = separated(":").record(bytes(":"));

        assertThat(record.key()).isEmpty();
        assertThat(record.value()).isEmpty();
    }

    @Test
    void aLineWithoutSeparatorIsRefused() {
        assertThatThrownBy(() -> separated(":").record(bytes("plain")))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("no key separator ':' in the line: plain");
    }

    @Test
    void aLongLineIsQuotedInPart() {
        assertThatThrownBy(() -> separated(":").record(bytes("x".repeat(500))))
                .hasMessageEndingWith("x".repeat(80) + "...");
    }

    @Test
    void fieldsOfAJsonLineAreKeyAndTime() {
        ProducerRecord<byte[], byte[]> record =
                json("origin", "date", "yyyy/MM/dd HH:mm").record(bytes(FLIGHT));

        assertThat(text(record.key())).isEqualTo("MIA");
        assertThat(record.timestamp())
                .isEqualTo(Instant.parse("2001-01-10T18:20:00Z").toEpochMilli());
        assertThat(text(record.value())).isEqualTo(FLIGHT);
    }

    @Test
    void aKeyIsTheFieldAsItIsWrittenOrIsRefused() {
        for (String number : new String[] {"12345678.0", "12.50", "1e3", "123456789012345678901234567890.10"}) {
            assertThat(text(json("id", null, null)
                            .record(bytes("{\"id\":" + number + "}"))
                            .key()))
                    .isEqualTo(number);
        }
        assertThatThrownBy(() -> json("id", null, null).record(bytes("{\"id\":\"cut \\ud83d\"}")))
                .hasMessageContaining("surrogate");
        assertThatThrownBy(() -> json("id", null, null).record(bytes("{\"id\":1,\"id\":2}")))
                .hasMessageContaining("two different values");
        assertThatThrownBy(() -> json(null, "t", null).record(bytes("{\"t\":\"1969-12-31\"}")))
                .hasMessageContaining("before 1970");
    }

    @Test
    void timesAreEpochMillisecondsOrIso() {
        assertThat(json(null, "t", null).record(bytes("{\"t\":1000}")).timestamp())
                .isEqualTo(1000);
        assertThat(json(null, "t", null)
                        .record(bytes("{\"t\":\"1970-01-01T00:00:02\"}"))
                        .timestamp())
                .isEqualTo(2000);
        assertThat(json(null, "t", null)
                        .record(bytes("{\"t\":\"1970-01-01T01:00:03+01:00\"}"))
                        .timestamp())
                .isEqualTo(3000);
    }

    @Test
    void wrongTimesAreRefusedWithWhatToDo() {
        for (String line : new String[] {"{\"t\":\"soon\"}", "{\"t\":\"beginning\"}", "{\"t\":\"-10m\"}"}) {
            assertThatThrownBy(() -> json(null, "t", null).record(bytes(line)))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("--timestamp-format");
        }
    }

    @Test
    void aNumberBeyondAllTimesIsRefused() {
        assertThatThrownBy(() -> json(null, "t", null).record(bytes("{\"t\":\"99999999999999999999\"}")))
                .isInstanceOf(CommandFailedException.class);
    }

    @Test
    void linesThatAreNotSuchObjectsAreRefused() {
        assertThatThrownBy(() -> json("k", null, null).record(bytes("{\"k\":")))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageStartingWith("not a JSON line");
        for (String line :
                new String[] {"{\"other\":1}", "{\"k\":null}", "{\"k\":{}}", "[1]", "7", "", "{\"k\":1}\r{\"k\":2}"}) {
            assertThatThrownBy(() -> json("k", null, null).record(bytes(line)))
                    .as(line)
                    .isInstanceOf(CommandFailedException.class);
        }
    }

    @Test
    void numbersAreWhatTheyAreMostLikely() {
        for (String time :
                new String[] {"1766400000", "1766400000000", "1766400000000000", "1766400000.0", "\"2025-12-22 10:40\""
                }) {
            assertThat(json(null, "t", null)
                            .record(bytes("{\"t\":" + time + "}"))
                            .timestamp())
                    .as(time)
                    .isEqualTo(1766400000000L);
        }
        assertThat(json(null, "t", null).record(bytes("{\"t\":20251122}")).timestamp())
                .isEqualTo(Instant.parse("2025-11-22T00:00:00Z").toEpochMilli());
    }

    @Test
    void bytesThatAreNoTextStay() {
        byte[] line = {'k', (byte) 0xE9, ':', (byte) 0xFF, 0};

        assertThat(plain().record(line).value()).isEqualTo(line);
        assertThat(separated(":").record(line).key()).containsExactly('k', (byte) 0xE9);
        assertThat(separated(":").record(line).value()).containsExactly((byte) 0xFF, 0);
        assertThatThrownBy(() -> json("k", null, null).record(line))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("UTF-8");
    }
}
