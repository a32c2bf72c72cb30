package io.barnabas.net.common.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupPagesTest {

    @ParameterizedTest
    @CsvSource({"0, 200", "100000, 41", "5000000, 4"})
    void everyGroupIsReadOnceInPagesThatFollowItsSize(int metadataBytes, int largestPage) {
        List<CopiedItem> groups = IntStream.range(0, 500)
                .mapToObj(i -> CopiedItem.group("g" + i, false))
                .toList();
        var offsets = Map.of(new TopicPartition("t", 0), new GroupPosition(1, "m".repeat(metadataBytes)));
        List<List<CopiedItem>> asked = new ArrayList<>();
        GroupPages pages = new GroupPages(groups, page -> {
            asked.add(page);
            return page.stream().collect(Collectors.toMap(group -> group, _ -> offsets));
        });
        while (pages.hasNext()) {
            pages.next();
        }
        assertThat(asked.stream().flatMap(List::stream)).containsExactlyElementsOf(groups);
        assertThat(asked.stream().mapToInt(List::size).max()).hasValue(largestPage);
    }
}
