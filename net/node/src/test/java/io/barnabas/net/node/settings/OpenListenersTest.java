package io.barnabas.net.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpenListenersTest {

    private static List<String> openWith(String host, Map<String, String> more) throws InvalidNodeConfigException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "node.id", "1",
                "log.dirs", "data",
                "quorum.voters", "1@" + host + ":9192",
                "listeners", "PLAINTEXT://" + host + ":9092",
                "insecure.listeners", "true"));
        settings.putAll(more);
        return OpenListeners.of(NodeConfig.of(Path.of("/srv/barnabas"), settings));
    }

    @Test
    void onlyPortsThatOtherMachinesCanReachAreOpen() throws Exception {
        assertThat(openWith("127.0.0.1", Map.of())).isEmpty();
        assertThat(String.join("; ", openWith("10.0.0.1", Map.of())))
                .contains("without authentication", "ACLs are not enforced", "the ports for other nodes");
    }

    @Test
    void aclsThatAllowEverythingByDefaultAreAnObjection() throws Exception {
        String authorizer = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
        assertThat(openWith("10.0.0.1", Map.of("authorizer.class.name", authorizer)))
                .noneMatch(clause -> clause.contains("ACL"));
        assertThat(openWith(
                        "10.0.0.1",
                        Map.of("authorizer.class.name", authorizer, "allow.everyone.if.no.acl.found", "true")))
                .anyMatch(clause -> clause.contains("allow.everyone.if.no.acl.found"));
    }
}
