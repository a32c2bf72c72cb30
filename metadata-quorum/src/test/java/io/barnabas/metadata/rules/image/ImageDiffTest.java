package io.barnabas.metadata.rules.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageDiffTest {

    private static final UUID A = new UUID(1, -1);
    private static final UUID B = new UUID(1, 7);
    private static final UUID C = new UUID(-1, Long.MIN_VALUE);
    private static final PartitionInfo FIRST = new PartitionInfo(0, List.of(1, 2, 3), 1, 0);

    private static TopicInfo topic(UUID id, String name, int partitions) {
        return new TopicInfo(
                id,
                name,
                IntStream.range(0, partitions).mapToObj(FIRST::withNumber).toList(),
                Map.of());
    }

    private static MetadataImage image(TopicInfo... topics) {
        MetadataImage image = MetadataImage.EMPTY;
        for (TopicInfo topic : topics) {
            image = image.withTopic(topic);
        }
        return image;
    }

    private static List<UUID> diff(MetadataImage before, MetadataImage after) {
        return ImageDiff.partitions(before, after, PartitionInfo::equals);
    }

    private static UUID id(UUID topic, int partition) {
        return PartitionIds.of(topic, partition);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 63, 64, 65, 4096, 4097})
    void findsEachChangedPartitionAtEveryDepthOfTheTree(int size) {
        MetadataImage image = image(topic(A, "a", size));
        List<PartitionInfo> expected =
                new ArrayList<>(image.topic(A).orElseThrow().partitions());
        for (int number = 0; number < size; number++) {
            expected.set(number, FIRST.withNumber(number).withLeader(2, number + 1));
            MetadataImage next = image.withPartition(A, expected.get(number));

            assertThat(diff(image, next)).containsExactly(id(A, number));
            image = next;
        }
        assertThat(image.topic(A).orElseThrow().partitions()).isEqualTo(expected);
        assertThatThrownBy(() -> topic(A, "a", size).withPartition(FIRST.withNumber(size)))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void findsTopicsThatAreCreatedDeletedReplacedOrGrown() {
        TopicInfo b = topic(B, "b", 1);
        MetadataImage three = image(topic(A, "a", 1), b, topic(C, "c", 2));

        assertThat(diff(image(b), three)).containsExactly(id(A, 0), id(C, 0), id(C, 1));
        assertThat(diff(three, image(b))).containsExactly(id(A, 0), id(C, 0), id(C, 1));
        assertThat(diff(image(b), image(topic(A, "b", 1)))).containsExactly(id(B, 0), id(A, 0));
        assertThat(diff(image(topic(B, "b", 63)), image(topic(B, "b", 65)))).containsExactly(id(B, 63), id(B, 64));
    }

    @Test
    void changedSettingsConcernAllPartitionsOfTheirTopic() {
        TopicInfo a = topic(A, "a", 2);
        MetadataImage before = image(a, topic(B, "b", 1));

        assertThat(diff(before, before.withTopic(new TopicInfo(A, "a", a.partitions(), Map.of("retention.ms", "1")))))
                .containsExactly(id(A, 0), id(A, 1));
    }

    @Test
    void anEqualImageThatSharesNothingHasNoDifferences() {
        assertThat(diff(image(topic(A, "a", 100)), image(topic(A, "a", 100)))).isEmpty();
    }

    @Test
    void findsTheTopicOfAPartitionId() {
        MetadataImage image = image(topic(A, "a", 2), topic(B, "b", 2), topic(C, "c", 2));

        for (UUID topic : List.of(A, B, C)) {
            assertThat(image.topicOf(id(topic, 9)).map(TopicInfo::id)).contains(topic);
            assertThat(image.partitionOf(id(topic, 1))).contains(FIRST.withNumber(1));
            assertThat(image.partitionOf(id(topic, 2))).isEmpty();
        }
        assertThat(image.topicOf(id(new UUID(0, 0), 0))).isEmpty();
        assertThat(image.topicOf(id(new UUID(2, 0), 0))).isEmpty();
    }

    @Test
    void oneChangeAmongManyPartitionsCopiesAndComparesLittle() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        MetadataImage before = image(topic(A, "a", 100_000));
        PartitionInfo elected = FIRST.withNumber(77_777).withLeader(2, 1);
        before.withPartition(A, elected);

        long allocated = threads.getCurrentThreadAllocatedBytes();
        MetadataImage after = before.withPartition(A, elected);
        allocated = threads.getCurrentThreadAllocatedBytes() - allocated;
        List<PartitionInfo> compared = new ArrayList<>();
        ImageDiff.partitions(before, after, (old, now) -> compared.add(now));

        assertThat(allocated).isLessThan(10_000);
        assertThat(compared).containsExactly(elected);
        assertThat(after.topicNames()).isSameAs(before.topicNames());
    }
}
