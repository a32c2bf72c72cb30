package io.barnabas.net.common.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.tls.Authority;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemObjectGenerator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemIdentityTest {

    @TempDir
    private Path directory;

    private final Authority authority = Authority.create("test");
    private final Authority.Issued issued = authority.issue("node-1", List.of("localhost"), Duration.ofDays(1));
    private Path plain;
    private PrivateKey key;

    @BeforeEach
    void readAsWeWriteIt() throws IOException {
        plain = Files.writeString(directory.resolve("plain.pem"), issued.chain() + issued.key());
        key = PemIdentity.read(plain, plain, Optional.empty()).key();
    }

    private void assertIsTheSame(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("other.pem"), text, StandardCharsets.UTF_8);
        PemIdentity read = PemIdentity.read(file, file, Optional.of("secret".toCharArray()));
        assertThat(((ECPrivateKey) read.key()).getS()).isEqualTo(((ECPrivateKey) key).getS());
        assertThat(read.chain().getFirst().getSubjectX500Principal().getName()).isEqualTo("CN=node-1");
    }

    @Test
    void keysMayHaveTheShapesThatOpensslWrites() throws Exception {
        StringWriter old = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(old)) {
            byte[] sec1 = new org.bouncycastle.asn1.sec.ECPrivateKey(
                            256, ((ECPrivateKey) key).getS(), SECObjectIdentifiers.secp256r1)
                    .getEncoded();
            writer.writeObject((PemObjectGenerator) () -> new PemObject("EC PRIVATE KEY", sec1));
        }
        assertIsTheSame(old + issued.chain());
        assertIsTheSame("\uFEFF" + issued.key().replace("\n", "\r\n") + "subject=CN = nöde\n" + issued.chain());
        assertIsTheSame(encrypted() + issued.chain());
    }

    private String encrypted() throws IOException, OperatorCreationException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(new JcaPKCS8Generator(
                    key,
                    new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
                            .setProvider(new BouncyCastleProvider())
                            .setPassword("secret".toCharArray())
                            .build()));
        }
        return text.toString();
    }

    @Test
    void certificatesMayStandInAnyOrder() throws Exception {
        Path file = Files.writeString(
                directory.resolve("chain.pem"), authority.own().chain() + issued.chain() + issued.key());
        assertThat(PemIdentity.read(file, file, Optional.empty()).chain())
                .extracting(X509Certificate::getSubjectX500Principal)
                .extracting(Object::toString)
                .containsExactly("CN=node-1", "CN=test");
    }

    @Test
    void aMissingPartIsNamedWithItsFile() throws Exception {
        Path locked = Files.writeString(directory.resolve("locked.pem"), encrypted() + issued.chain());
        assertThatThrownBy(() -> PemIdentity.read(locked, locked, Optional.empty()))
                .hasMessageContainingAll("locked.pem", "ssl.key.password", "openssl pkey");
        assertThatThrownBy(() -> PemIdentity.read(locked, locked, Optional.of("wrong".toCharArray())))
                .hasMessageContainingAll("locked.pem", "does not decrypt");
        Path alone = Files.writeString(directory.resolve("alone.pem"), issued.key());
        assertThatThrownBy(() -> PemIdentity.read(alone, alone, Optional.empty()))
                .hasMessage(alone + " has no certificate");
        Path others = Files.writeString(
                directory.resolve("others.pem"), authority.own().chain());
        assertThatThrownBy(() -> PemIdentity.read(others, alone, Optional.empty()))
                .hasMessageContainingAll("no certificate in " + others, "alone.pem");
        assertThatThrownBy(() -> PemIdentity.read(others, others, Optional.empty()))
                .hasMessage(others + " has no private key");
    }
}
