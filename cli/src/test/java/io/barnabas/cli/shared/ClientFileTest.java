package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.registry.RegistryLogin;
import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.tls.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ClientFileTest {

    private static final String PASSWORD = "a\\user\"=#b\\";

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path directory;

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("client.conf"), text);
    }

    private Map<String, Object> read(String text) throws IOException {
        return ClientFile.read(file(text), warnings::add);
    }

    private static Object jaas(Map<String, Object> settings, String option) {
        return RegistryLogin.options(settings.get("sasl.jaas.config")).get(option);
    }

    private static Map<String, Object> settings(String... arguments) {
        return CommandLine.populateCommand(new ClusterClient(), arguments).settings();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", " \r\n  "})
    void aPasswordOfLibrdkafkaHasNoEscapes(String lineEnd) throws IOException {
        Map<String, Object> settings = read(String.join(
                lineEnd,
                "[default]",
                "security.protocol = sasl_ssl",
                "sasl.password=" + PASSWORD,
                "#sasl.password=old",
                "sasl.username=$ConnectionString",
                "sasl.mechanisms=PLAIN"));

        assertThat(settings)
                .hasSize(3)
                .containsEntry("security.protocol", "SASL_SSL")
                .containsEntry("sasl.mechanism", "PLAIN");
        assertThat(jaas(settings, "password")).isEqualTo(PASSWORD);
        assertThat(jaas(settings, "username")).isEqualTo("$ConnectionString");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.ca.location=DIR/cert\nssl.certificate.location=DIR/cert\nssl.key.location=DIR/key",
                "ssl.ca.location=DIR\nssl.certificate.pem=CERT\nssl.key.location=DIR/key",
                "ssl.ca.pem=CERT\nssl.certificate.location=DIR/cert\nssl.key.pem=SECRET"
            })
    void keysAndCertificatesInPemBecomeStores(String text) throws Exception {
        Authority.Issued issued = Authority.create("test").issue("app", List.of("localhost"), Duration.ofDays(1));
        Path pem = Files.createDirectory(directory.resolve("pem"));
        Files.writeString(pem.resolve("key"), issued.key());
        List<X509Certificate> chain = PemIdentity.certificates(Files.writeString(pem.resolve("cert"), issued.chain()));

        Map<String, Object> settings = read("metadata.broker.list=h:1\n"
                + text.replace("=DIR", "=" + pem)
                        .replace("=CERT", "=" + issued.chain().replace("\n", "\\n"))
                        .replace("=SECRET", "=" + issued.key().replace("\n", "\\n")));

        try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
            tls.configure(new AdminClientConfig(settings).values());
            assertThat(tls.keystore().getCertificateChain("kafka")).containsExactlyElementsOf(chain);
            assertThat(tls.truststore().getCertificateAlias(chain.getFirst())).isNotNull();
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void oidcBecomesTheClientCredentialsGrant() throws IOException {
        Map<String, Object> settings = read("""
                sasl.mechanisms=OAUTHBEARER
                sasl.oauthbearer.method=OIDC
                sasl.oauthbearer.client.id=app
                sasl.oauthbearer.client.secret=a\\b
                sasl.oauthbearer.scope=kafka
                sasl.oauthbearer.extensions=logicalCluster=c1,identityPoolId=p1
                """);

        assertThat(settings)
                .containsEntry("sasl.oauthbearer.client.credentials.client.secret", "a\\b")
                .containsKey("sasl.login.callback.handler.class");
        assertThat(jaas(settings, "extension_identityPoolId")).isEqualTo("p1");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.crl.location",
                "enable.ssl.certificate.verification",
                "sasl.kerberos.keytab",
                "sasl.password",
                "spring.kafka.security.protocol"
            })
    void aSecuritySettingWithoutEffectIsNamed(String key) throws IOException {
        read(key + "=hunter2\nsecurity.protocol=SSL\nproducer.security.protocol=SSL");

        assertThat(warnings).singleElement().asString().endsWith("ignores " + key);
    }

    @Test
    void anApplicationsTuningAppliesButNotItsIdentity() throws IOException {
        Path file = file(
                "group.id=a\nmain.consumer.group.instance.id=a\ntransactional.id=a\napplication.id=a\nisolation.level=read_committed\nmax.request.size=9");

        assertThat(settings("--client-config", file.toString()))
                .doesNotContainValue("a")
                .containsKeys("isolation.level", "max.request.size");
    }

    @Test
    void theKeysOfRpkReplaceTheLoginOfAFile() throws IOException {
        Path file = file("security.protocol=SSL\nsasl.jaas.config=of.Another required;");

        Map<String, Object> settings = settings(
                "--client-config", file.toString(), "-X", "brokers=a:1", "-Xuser=anna", "-X", "pass=" + PASSWORD);

        assertThat(settings)
                .containsEntry("bootstrap.servers", "a:1")
                .containsEntry("security.protocol", "SASL_SSL")
                .containsEntry("sasl.mechanism", "SCRAM-SHA-256");
        assertThat(jaas(settings, "password")).isEqualTo(PASSWORD);
        assertThatThrownBy(() -> settings("-X", "brokers=a:1", "-X", "user=anna"))
                .hasMessageContaining("needs sasl.username, sasl.password");
        assertThatThrownBy(() -> settings("-X", "brokers=a:1", "--brokers", "b:1"))
                .hasMessageContaining("remove one");
        assertThatThrownBy(() -> settings("-X", "password=hunter2"))
                .hasMessageContaining("'password' is not supported")
                .hasMessageNotContaining("hunter2");
    }
}
