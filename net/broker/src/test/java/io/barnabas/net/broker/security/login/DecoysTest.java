package io.barnabas.net.broker.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

/** The answers for an unknown name cannot be distinguished from those for a user. */
class DecoysTest {

    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    private static Map<String, String> proofs(int iterations) throws Exception {
        return Map.of(
                MECHANISM.mechanismName(),
                ScramCredentialUtils.credentialToString(
                        new ScramFormatter(MECHANISM).generateCredential("secret", iterations)));
    }

    @Test
    void itHasTheShapeOfAUsers() throws Exception {
        Decoys decoys = new Decoys(Map.of("anna", proofs(8_192), "ben", proofs(8_192), "carla", proofs(4_096)));

        for (int i = 0; i < 200; i++) {
            ScramCredential decoy = decoys.of("nobody-" + i, MECHANISM);
            assertThat(new String(decoy.salt(), StandardCharsets.UTF_8)).matches("[0-9a-z]{22,26}");
            assertThat(decoy.iterations()).isEqualTo(8_192);
        }
    }

    @Test
    void itIsTheSameOnEveryNodeAndAnotherForEachMechanism() throws Exception {
        Map<String, String> anna = proofs(4_096);

        byte[] salt = new Decoys(Map.of("anna", anna)).of("nobody", MECHANISM).salt();

        assertThat(new Decoys(Map.of("ben", proofs(4_096), "anna", anna))
                        .of("nobody", MECHANISM)
                        .salt())
                .isEqualTo(salt);
        assertThat(new Decoys(Map.of("anna", anna))
                        .of("nobody", ScramMechanism.SCRAM_SHA_512)
                        .salt())
                .isNotEqualTo(salt);
        assertThat(new Decoys(Map.of("anna", proofs(4_096)))
                        .of("nobody", MECHANISM)
                        .salt())
                .as("nobody who does not know the users' proofs can tell it")
                .isNotEqualTo(salt);
    }
}
