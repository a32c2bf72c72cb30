package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The stored forms of {@code follows}, which earlier releases have written. */
class FollowsTest {

    @ParameterizedTest
    @MethodSource("marks")
    void aMarkIsReadAndWrittenInItsReleasedForm(String stored, Follows mark) {
        assertThat(Follows.of(Map.of("follows", stored))).isEqualTo(mark).hasToString(stored);
        assertThat(mark.isSet()).isTrue();
    }

    static Stream<Arguments> marks() {
        return Stream.of(
                Arguments.of("paris/drained:17", new DrainMark("paris", "17")),
                Arguments.of("lost:orders", new Follows.Lost("orders")),
                Arguments.of("restore:s1/topics/t@5", new RestoreMark("s1", "topics/t", OptionalLong.of(5))));
    }

    @Test
    void anyOtherTextClosesATopicAndNoTextLeavesItOpen() {
        assertThat(Follows.parse("paris/Ab3")).isEqualTo(new Follows.Source("paris/Ab3"));
        assertThat(Follows.parse("restore:").isSet()).isTrue();
        assertThat(Follows.of(Map.of("follows", "")).isSet()).isFalse();
        assertThat(Follows.of(Map.of()).isSet()).isFalse();
    }
}
