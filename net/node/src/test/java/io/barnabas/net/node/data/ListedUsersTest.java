package io.barnabas.net.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.security.auth.login.Configuration;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListedUsersTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String KEY = "listener.name.sasl.ssl.plain.sasl.jaas.config";

    @TempDir
    private Path directory;

    private void leave(Map<String, String> given, String jaas, String... listeners) throws Exception {
        Properties settings = new Properties();
        settings.putAll(given);
        Path file = Files.writeString(directory.resolve("jaas"), jaas);
        ListedUsers.of(
                        settings,
                        Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri())),
                        List.of(listeners))
                .leaveIn(directory);
    }

    private boolean logsIn(String user, String password) throws Exception {
        Properties left = new Properties();
        try (Reader reader = Files.newBufferedReader(directory.resolve(FirstUsers.FILE))) {
            left.load(reader);
        }
        ScramCredential credential =
                ScramCredentialUtils.credentialFromString(left.getProperty("SCRAM-SHA-256:" + user));
        ScramFormatter scram = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
        return Arrays.equals(
                credential.serverKey(),
                scram.serverKey(scram.saltedPassword(password, credential.salt(), credential.iterations())));
    }

    @Test
    void aListenersEntryWinsOverTheFile() throws Exception {
        leave(Map.of(KEY, PLAIN + "user_anna=\"a ü\";"), "KafkaServer { " + PLAIN + "user_anna=\"b\"; };", "SASL_SSL");

        assertThat(logsIn("anna", "a ü")).isTrue();
    }

    @Test
    void aUserWhoIsNoLongerListedCannotLogIn() throws Exception {
        leave(Map.of("client.users", "anna,ben", "client.passwords", "a;b"), "", "A");
        assertThat(logsIn("anna", "a")).isTrue();
        assertThat(logsIn("ben", "b")).isTrue();

        leave(Map.of(), "KafkaServer { " + PLAIN + "user_anna=\"c\"; };", "A");

        assertThat(logsIn("anna", "c")).isTrue();
        assertThat(logsIn("ben", "b")).isFalse();
    }

    @Test
    void listsThatWouldLetOthersInAreRefused() {
        assertThatThrownBy(() -> leave(Map.of(KEY, PLAIN + "user_anna=\"a\";"), "", "SASL_SSL", "INSIDE"))
                .hasMessageContaining("SASL_SSL and INSIDE the same users");
        assertThatThrownBy(() -> leave(Map.of("client.users", "anna"), "", "A")).hasMessageContaining("0 for 1");
        assertThatThrownBy(() -> leave(Map.of(KEY, PLAIN + "user_anna=hidden words;"), "", "SASL_SSL"))
                .hasMessageContaining("is not a valid JAAS entry")
                .hasMessageNotContaining("words");
    }
}
