package io.barnabas.net.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HiddenListenerTest {

    private static final String THREE = "1@node1:9192,2@node2:9192,3@node3:9192";

    @Test
    void isFoundWhereTheMachineTakesItsNameForItself() throws Exception {
        assertThat(validationError(Map.of("quorum.voters", THREE)))
                .hasValueSatisfying(validationError ->
                        assertThat(validationError).contains("node1:9192").contains("raft.listener=0.0.0.0:9192"));
    }

    @Test
    void isNoneWhereOthersReachItOrThereAreNone() throws Exception {
        assertThat(validationError(Map.of("quorum.voters", THREE, "raft.listener", "0.0.0.0:9192")))
                .isEmpty();
        assertThat(validationError(Map.of("quorum.voters", "1@node1:9192"))).isEmpty();
        assertThat(validationError(Map.of("quorum.voters", "1@node1:9192,2@node1:9292")))
                .isEmpty();
        assertThat(validationError(Map.of("quorum.voters", "1@10.0.0.1:9192,2@10.0.0.2:9192")))
                .isEmpty();
    }

    /** On the machine node1 of Debian. */
    private static Optional<String> validationError(Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "node.id",
                "1",
                "log.dirs",
                "data",
                "listeners",
                "PLAINTEXT://127.0.0.1:9092",
                "insecure.listeners",
                "true"));
        settings.putAll(more);
        return HiddenListener.validationError(
                NodeConfig.of(Path.of("/nowhere"), settings).raft(), Set.of("node1", "localhost")::contains);
    }
}
