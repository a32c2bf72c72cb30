package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleaseCheckTest {

    private static Hello hello(Map<Byte, String> fields) {
        return new Hello(
                Hello.VERSION, "cluster", "2", "1", ServerKind.METADATA, ChannelKind.CONTROL, Hello.NO_LANE, fields);
    }

    @Test
    void aReleaseThatAnnouncesNoLevelIsAcceptedUpToLevel10() {
        assertThat(new ReleaseCheck(() -> 10).refusal(hello(Map.of()))).isEmpty();
        assertThat(new ReleaseCheck(() -> 10).refusal("2", Welcome.EMPTY.newestLevel()))
                .isEmpty();
        assertThat(new ReleaseCheck(() -> 11).refusal(hello(Map.of())))
                .get()
                .asString()
                .startsWith("node 2 runs a release that does not support feature level 11");
        assertThat(new ReleaseCheck(() -> 11).refusal(hello(Map.of(Hello.LEVEL, "eleven"))))
                .isPresent();
        assertThat(new ReleaseCheck(() -> 11).refusal("2", Welcome.EMPTY.newestLevel()))
                .isPresent();
    }

    @Test
    void thisReleaseIsAcceptedUpToItsNewestLevel() {
        Hello own = hello(ReleaseCheck.withLevel(Map.of()));
        assertThat(new ReleaseCheck(() -> FeatureLevels.NEWEST).refusal(own)).isEmpty();
        assertThat(new ReleaseCheck(() -> FeatureLevels.NEWEST + 1).refusal(own))
                .isPresent();
    }
}
