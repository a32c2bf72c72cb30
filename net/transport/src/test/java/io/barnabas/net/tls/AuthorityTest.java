package io.barnabas.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.common.security.PemIdentity;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorityTest {

    private static final Duration LIFE = Duration.ofDays(825);

    private static X509Certificate read(String pem) throws Exception {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    private static X509Certificate issue(Authority by) throws Exception {
        return read(by.issue("node-1", List.of("node1.example"), LIFE).chain());
    }

    private static void assertVouchesFor(Authority authority, X509Certificate certificate) throws Exception {
        PKIXParameters trusted =
                new PKIXParameters(Set.of(new TrustAnchor(read(authority.own().chain()), null)));
        trusted.setRevocationEnabled(false);
        assertThatCode(() -> CertPathValidator.getInstance("PKIX")
                        .validate(
                                CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)),
                                trusted))
                .doesNotThrowAnyException();
    }

    @Test
    void certificatesNameTheirKeysAndWhatTheyAreFor() throws Exception {
        Authority authority = Authority.create("cluster");

        X509Certificate node = issue(authority);

        assertThat(Certificates.hasKeyIdentifiers(node)).isTrue();
        assertThat(Certificates.hasKeyIdentifiers(read(authority.own().chain())))
                .isTrue();
        assertThat(node.getExtendedKeyUsage())
                .as("serverAuth and clientAuth")
                .containsExactlyInAnyOrder("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(authority.isOld(LIFE)).isFalse();
        assertThat(authority.isOld(Duration.ofDays(3_651))).isTrue();
    }

    @Test
    void aRenewedAuthorityAndTheOldOneVouchForTheSameNodes() throws Exception {
        Authority old = Authority.create("cluster");
        Authority renewed = old.renewed();

        assertVouchesFor(old, issue(renewed));
        assertVouchesFor(renewed, issue(old));
    }

    /** Writes ca.pem and ca.key as another program would, with a key identifier of its own kind. */
    private static Authority foreign(Path directory, String algorithm, boolean isAuthority) throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        X500Name name = new X500Name("CN=theirs");
        var certificate = new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(Instant.now().minus(LIFE)),
                        Date.from(Instant.now().plus(LIFE)),
                        name,
                        pair.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority))
                .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[] {1, 2, 3}))
                .build(new JcaContentSignerBuilder(PemIdentity.signatureAlgorithm(pair.getPrivate()))
                        .build(pair.getPrivate()));
        try (JcaPEMWriter chain = new JcaPEMWriter(Files.newBufferedWriter(directory.resolve("ca.pem")));
                JcaPEMWriter key = new JcaPEMWriter(Files.newBufferedWriter(directory.resolve("ca.key")))) {
            chain.writeObject(certificate);
            key.writeObject(new JcaPKCS8Generator(pair.getPrivate(), null));
        }
        return Authority.read(directory.resolve("ca.pem"), directory.resolve("ca.key"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    @Tag("cluster")
    void anAuthorityOfAnotherProgramIssuesCertificates(String algorithm, @TempDir Path directory) throws Exception {
        Authority theirs = foreign(directory, algorithm, true);

        assertVouchesFor(theirs, issue(theirs));
        assertVouchesFor(theirs, issue(theirs.renewed()));
        assertThat(issue(theirs).getExtensionValue(Extension.authorityKeyIdentifier.getId()))
                .endsWith(1, 2, 3);
    }

    @Test
    void theCertificateOfAServerIsNoAuthority(@TempDir Path directory) {
        assertThatThrownBy(() -> foreign(directory, "EC", false)).hasMessageContaining("CA:TRUE");
    }

    @Test
    void itIsSaidWhenACertificateEndsSoon() throws Exception {
        X509Certificate node = issue(Authority.create("cluster"));
        Instant end = node.getNotAfter().toInstant();

        assertThat(Certificates.complaint(node, end.minus(Duration.ofDays(31)))).isEmpty();
        assertThat(Certificates.complaint(node, end.minus(Duration.ofDays(29))))
                .hasValueSatisfying(line -> assertThat(line).contains("CN=node-1 expires on", "renew-certificate"));
        assertThat(Certificates.complaint(node, end.plusSeconds(1)))
                .hasValueSatisfying(line -> assertThat(line).contains("expired on"));
    }
}
