package io.barnabas.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.OpenListeners;
import io.barnabas.net.node.settings.Safeguards;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings after the first and the last step of {@code quorum secure}, for nodes that enforce different things already. */
class SecuringSettingsTest {

    private static final String BASE = "node.id=1;log.dirs=data;quorum.voters=1@node1:9192;insecure.listeners=true;";
    private static final String OWN_RAFT =
            "raft.ssl.certificate.chain.location=own.crt;raft.ssl.private.key.location=own.key;raft.ssl.trust.certificates.location=own-ca.crt;";
    private static final String ACLS = "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER + ";";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners=PLAINTEXT://node1:9092",
                "listeners=PLAINTEXT://0.0.0.0:9092;advertised.listeners=PLAINTEXT://[fd00::1]:19092;super.users=User:ANONYMOUS",
                "listeners=SASL_PLAINTEXT://node1:9092;" + ACLS + "super.users=User:ops",
                "listeners=PLAINTEXT://node1:9092;" + ACLS + "super.users=User:ANONYMOUS",
                "listeners=PLAINTEXT://node1:9092;" + OWN_RAFT,
                "listeners=PLAINTEXT://node1:9092,SSL://node1:9093;ssl.keystore.location=own.pem",
                "listeners=IN://node1:9092,OUT://node1:9093;listener.security.protocol.map=IN:PLAINTEXT,OUT:SASL_SSL;ssl.keystore.location=own.pem"
            })
    void theFirstStepChangesNothingThatIsEnforcedAndTheLastLeavesNothingOpen(String lines) throws Exception {
        Map<String, String> settings = Stream.of((BASE + lines).split(";"))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        NodeConfig before = NodeConfig.of(directory, settings);

        settings.putAll(
                SecureSettings.beside(settings, Safeguards.missing(before), 9094, "tls/node.pem", "tls/ca.pem"));
        NodeConfig prepared = NodeConfig.of(directory, settings);

        assertThat(Safeguards.isPrepared(prepared)).isTrue();
        assertThat(Safeguards.missing(prepared)).isEqualTo(Safeguards.missing(before));
        assertThat(prepared.listeners()).containsAll(before.listeners());
        before.raft()
                .tls()
                .ifPresent(own -> assertThat(prepared.raft().tls().orElseThrow().trusted())
                        .isEqualTo(own.trusted()));
        assertThat(prepared.clients().access().superUsers().contains(SecureSettings.ANONYMOUS))
                .as("anonymous clients keep their permissions only where these were enforced")
                .isEqualTo(lines.contains(ACLS) && lines.contains(SecureSettings.ANONYMOUS));

        SecureSettings.Edit last = SecureSettings.finished(settings, Safeguards.openListeners(prepared));
        settings.putAll(last.changed());
        settings.keySet().removeAll(last.removed());
        NodeConfig finished = NodeConfig.of(directory, settings);

        assertThat(Safeguards.missing(finished)).isEmpty();
        assertThat(OpenListeners.of(finished)).isEmpty();
        assertThat(finished.clients().access().superUsers())
                .contains("User:admin")
                .doesNotContain(SecureSettings.ANONYMOUS);
        assertThat(SecureSettings.finished(settings, Safeguards.openListeners(finished))
                        .isEmpty())
                .isTrue();
    }
}
