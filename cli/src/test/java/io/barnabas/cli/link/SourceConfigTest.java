package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.feature.copy.link.source.SourceSettings;
import io.barnabas.net.tls.Authority;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The way of a client's file into a link: what the command makes of it, and what the nodes accept. */
class SourceConfigTest {

    private static final String LOGIN = """
            security.protocol=SASL_SSL
            sasl.mechanism=PLAIN
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="hunter2";
            """;

    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"PEM", "JKS", "PKCS12"})
    void storesAreReplacedByTheirContent(String type) throws Exception {
        Authority.Issued issued = Authority.create("test").issue("link", List.of("localhost"), Duration.ofDays(1));
        Path file = Files.writeString(directory.resolve("store"), issued.key() + issued.chain());
        PemIdentity identity = PemIdentity.read(file, file, Optional.empty());
        if (!type.equals("PEM")) {
            KeyStore store = KeyStore.getInstance(type);
            store.load(null, null);
            store.setKeyEntry(
                    "own",
                    identity.key(),
                    "of-key".toCharArray(),
                    identity.chain().toArray(Certificate[]::new));
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, "of-store".toCharArray());
            }
        }

        Map<String, String> settings = read("security.protocol=SSL\nssl.key.password=of-key\n"
                + "ssl.keystore.location=%1$s\nssl.keystore.password=of-store\nssl.keystore.type=%2$s\n"
                        .concat("ssl.truststore.location=%1$s\nssl.truststore.password=of-store\n")
                        .formatted(file, type));

        assertThat(SourceSettings.validationError(settings)).isEmpty();
        Map<String, Object> client = new HashMap<>(settings);
        client.putAll(Map.of("bootstrap.servers", "h:1", "ssl.keystore.type", "PEM", "ssl.truststore.type", "PEM"));
        try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
            tls.configure(new AdminClientConfig(client).values());
            assertThat(tls.keystore().getCertificateChain("kafka")).containsExactlyElementsOf(identity.chain());
            assertThat(tls.truststore().getCertificateAlias(identity.chain().getFirst()))
                    .isNotNull();
        }
    }

    @Test
    void otherSettingsAreLeftOutAndAMissingStoreIsNamed() throws IOException {
        Map<String, String> settings = read(LOGIN + "bootstrap.servers=h:1\ninterceptor.classes=a.B\n");
        assertThat(settings).hasSize(3);
        assertThat(SourceSettings.validationError(settings)).isEmpty();
        assertThat(err.toString()).contains("uses only the settings");
        assertThatThrownBy(() -> read("ssl.truststore.location=" + directory.resolve("absent")))
                .hasMessageContainingAll("there is no file", "absent");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl.truststore.location           | ca.pem      | cannot use the client setting ssl.truststore.location
            config.providers                  | file        | cannot use the client setting config.providers
            sasl.login.callback.handler.class | a.Handler   | load classes
            metric.reporters                  | a.Reporter  | load classes
            security.protocol                 | TLS         | must be one of
            security.protocol                 | SSL         | needs security.protocol=SASL_SSL
            sasl.mechanism                    | OAUTHBEARER | must be one of PLAIN
            sasl.jaas.config                  | ''          | must have the form
            sasl.jaas.config                  | hunter2     | must have the form
            sasl.jaas.config | a.Module required username="a" password="hunter2"; | must have the form
            sasl.jaas.config | org.apache.kafka.common.security.plain.PlainLoginModule required hunter2; | must have the form
            sasl.jaas.config | org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b"; a.Module required; | must have the form
            """)
    void nodesAcceptOnlyKnownKeysAndLoginModules(String key, String value, String message) throws IOException {
        Map<String, String> settings = read(LOGIN);
        settings.put(key, value);
        assertThat(SourceSettings.validationError(settings).orElseThrow())
                .contains(message)
                .doesNotContain("hunter2");
    }

    private Map<String, String> read(String text) throws IOException {
        return SourceConfig.read(Files.writeString(directory.resolve("client.properties"), text), new PrintWriter(err));
    }
}
