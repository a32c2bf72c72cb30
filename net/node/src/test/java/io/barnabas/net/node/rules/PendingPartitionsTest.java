package io.barnabas.net.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.node.rules.PendingPartitions.State;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingPartitionsTest {

    private final PendingPartitions pending = new PendingPartitions(partition -> true);
    private int checks;

    private static TopicInfo topic(int id, String name, int partitions) {
        return new TopicInfo(
                new UUID(id, 0),
                name,
                IntStream.range(0, partitions)
                        .mapToObj(number -> new PartitionInfo(number, List.of(1), 1, 0))
                        .toList(),
                Map.of());
    }

    /** Only the first partition of each topic is late. */
    private List<String> awaited(MetadataImage image) {
        checks = 0;
        return pending.awaited(image, (_, partition) -> {
            checks++;
            return partition.partition() == 0 ? State.AWAITED : State.DONE;
        });
    }

    @Test
    void checksOnlyWhatIsLeftOrNew() {
        TopicInfo orders = topic(1, "orders", 1_000);
        MetadataImage image = MetadataImage.EMPTY.withTopic(orders);
        assertThat(awaited(image)).containsExactly("orders-0");

        image = image.withTopic(topic(2, "bills", 2));
        assertThat(awaited(image)).containsExactly("orders-0", "bills-0");
        assertThat(checks).isEqualTo(3);

        assertThat(awaited(image.withoutTopic(orders))).containsExactly("bills-0");
        assertThat(checks).isEqualTo(1);
    }
}
