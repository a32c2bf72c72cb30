package io.barnabas.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Barnabas;
import io.barnabas.net.admin.message.find.KeyFormat;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.text.Controls;
import io.barnabas.seeds.Seeds;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that a key or header, copied from a terminal into a command line, selects the same bytes. */
class PrintedKeysTest {
    private static final List<String> PIECES = List.of(
            "a",
            "ü",
            "😀",
            " ",
            "-",
            "@",
            "=",
            "\\x00",
            "\0",
            "\n",
            "\r",
            "\t",
            "\u0085",
            Character.toString(0x202E),
            "base64:",
            "aGk=",
            "${user.name}",
            "\"");

    @Test
    void aPrintedKeyOrHeaderIsReadBack() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        CommandLine commands = Barnabas.commandLine("get");
        for (int i = 0; i < 1_000; i++) {
            byte[] bytes = random.nextInt(4) == 0
                    ? ByteBuffer.allocate(Long.BYTES)
                            .putLong(random.nextLong(100_000))
                            .array()
                    : random.ints(random.nextInt(4), 0, PIECES.size())
                            .mapToObj(PIECES::get)
                            .collect(Collectors.joining())
                            .getBytes(UTF_8);
            String line = Controls.shown(RecordText.line(new ConsumerRecord<>("t", 0, 0, bytes, new byte[] {'v'})));
            String column = line.split(" {2,}|[\n\t]", -1)[2];

            assertThat(column).as("the sign for no key").isNotEqualTo("-");
            for (String printed : List.of(column, Controls.shown(BytesText.ofKey(bytes)))) {
                String argument = commands.parseArgs("get", "t", "--", printed)
                        .subcommand()
                        .matchedPositionalValue(1, "");
                assertThat(KeyFormat.AUTO.bytes(argument)).as(line).contains(bytes);
            }
            assertThat(new HeaderConverter()
                            .convert("h=" + Controls.shown(BytesText.ofHeader(bytes)))
                            .value())
                    .isEqualTo(bytes);
        }
    }

    @Test
    void ordinaryTextStaysReadable() {
        assertThat(BytesText.ofKeyInTable("São Paulo".getBytes(UTF_8))).isEqualTo("São Paulo");
        assertThat(BytesText.ofHeader("Error\n\tat main".getBytes(UTF_8))).isEqualTo("Error\n\tat main");
    }
}
