package io.barnabas.net.common.compare.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final CopiedItem BILLING = CopiedItem.group("billing", false);

    private static Description orders() {
        return new Description()
                .topic("orders", 1)
                .topicId("orders", "first")
                .setting("orders", "retention.ms", "-1")
                .offsets(ORDERS, 5, 10)
                .position(BILLING, ORDERS, 7);
    }

    @Test
    void theResultMayHaveMoreThanTheSource() {
        Description result = orders().topic("other", 3).setting("orders", "segment.ms", "1");

        assertThat(Comparison.of(orders(), result).differences()).isEmpty();
        assertThat(Comparison.of(result, orders()).differences()).hasSize(2);
    }

    @Test
    void everyDifferenceIsNamed() {
        Description source = orders().topic("paid", 2).setting("orders", "cleanup.policy", "compact");
        Description result = orders().topicId("orders", "second")
                .setting("orders", "retention.ms", "604800000")
                .offsets(ORDERS, 5, 9)
                .position(BILLING, ORDERS, 8);

        assertThat(Comparison.of(source, result).unexpected())
                .map(Difference::toString)
                .containsExactly(
                        "topic orders: id of the original topic: first in the source, second in the copy",
                        "topic orders: retention.ms: -1 in the source, 604800000 in the copy",
                        "topic orders: cleanup.policy: compact in the source, missing in the copy",
                        "topic paid: missing in the copy; the source has number of partitions 2",
                        "partition orders:0: end offset: 10 in the source, 9 in the copy",
                        "group billing: position in orders:0: 7 in the source, 8 in the copy");
    }

    @Test
    void anUnknownValueEqualsNothing() {
        Description unread = orders().unknown(CopiedItem.partition(ORDERS), Description.END, "no leader");

        assertThat(Comparison.of(unread, unread).isEqual()).isFalse();
        assertThat(Comparison.of(unread, orders()).isEqual()).isFalse();
        assertThat(Comparison.of(orders(), unread).unexpected())
                .singleElement()
                .asString()
                .contains("unknown (no leader) in the copy");
    }

    @Test
    void anExpectedDifferenceIsStillNamed() {
        Comparison ahead = Comparison.of(orders(), orders().position(BILLING, ORDERS, 10))
                .expecting(Difference::isGreaterInResult, "the group has moved");
        Comparison behind = Comparison.of(orders(), orders().position(BILLING, ORDERS, 6))
                .expecting(Difference::isGreaterInResult, "the group has moved");

        assertThat(ahead.isEqual()).isTrue();
        assertThat(ahead.differences()).singleElement().asString().endsWith("10 in the copy; the group has moved");
        assertThat(behind.isEqual()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "compact,delete      | delete, compact     | true",
                "0.50                | 0.5                 | true",
                "1.0E-4              | 0.0001              | true",
                "TRUE                | true                | true",
                "1000                | 100                 | false",
                "compact             | compact,delete      | false",
                "9223372036854775807 | 9223372036854775806 | false"
            })
    void settingsAreComparedByTheirMeaning(String source, String result, boolean equal) {
        assertThat(Comparison.of(orders().setting("orders", "key", source), orders().setting("orders", "key", result))
                        .isEqual())
                .isEqualTo(equal);
    }
}
