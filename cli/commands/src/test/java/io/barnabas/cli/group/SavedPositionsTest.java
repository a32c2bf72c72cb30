package io.barnabas.cli.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.shared.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedPositionsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders,0,5\norders,12,7\n",
                "\"orders\",0,5\n\"orders\",12,7",
                "orders,0,5\norders,12,7\norders,0,5",
                "[{\"topic\":\"orders\",\"partition\":0,\"committed\":\"5\"},{\"topic\":\"orders\",\"partition\":12,\"committed\":7.0}]",
                "orders 0 5\n\norders\t12 7",
                "\uFEFFTopic;Partition;Offset\r\norders;0;5\r\n\" orders \";12;7;\r\n;;\r\n",
                "\"billing\",\"orders\",0,5\n\"other\",\"orders\",0,99\n\"billing\",\"orders\",12,7\n",
                """
                [{"topic": "orders", "partition": 0, "committed": 5},
                 {"topic": "orders", "partition": 12, "committed": 7},
                 {"topic": "orders", "partition": 3, "committed": null}]
                """
            })
    void readsWhatToolsWrite(String text) throws IOException {
        assertThat(read(text))
                .isEqualTo(Map.of(new TopicPartition("orders", 0), 5L, new TopicPartition("orders", 12), 7L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders,0",
                "orders,0,-5",
                "orders,zero,5",
                "[{\"topic\": \"orders\", \"partition\": 0}]",
                "[1",
                "[{\"topic\": \"orders\", \"partition\": 0, \"committed\": \"1,045\"}]",
                "[{\"topic\": \"orders\", \"partition\": 0, \"committed\": 1.045}]",
                "[{\"topic\": \"orders\", \"partition\": 0, \"committed\": -1}]",
                "[{\"topic\": \"orders\", \"partition\": 0, \"committed\": true}]",
                "[{\"topic\": \"orders\", \"partition\": 0, \"committed\": 18446744073709551621}]",
                "[{\"topic\": \"orders\", \"partition\": 0, \"committed\": 5, \"committed\": 6}]",
                "[{\"topic\": \"orders\", \"partition\": 0, \"committed\": 5}] []",
                "orders,0,5\norders,0,6",
                "other,orders,0,5",
                "orders,0,5\npayments,0,1,200",
                "payments,0,\"1,200\""
            })
    void saysWhatItCannotRead(String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("cannot read offsets from");
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> SavedPositions.read(directory.resolve("none"), "billing"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("none");
    }

    private Map<TopicPartition, Long> read(String text) throws IOException {
        return SavedPositions.read(Files.writeString(directory.resolve("positions"), text), "billing");
    }
}
