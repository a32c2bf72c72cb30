package io.barnabas.net.tls;

import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.common.security.PemText;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority (CA) that issues the certificates of a cluster's nodes and users. */
public final class Authority {

    private static final String CURVE = "secp256r1";
    private static final Duration OWN_LIFE = Duration.ofDays(3_650);

    /** Certificates are backdated, because TLS checks them by the system clock of a node or client, which may be behind. */
    private static final Duration CLOCKS_DIFFER = Duration.ofDays(30);

    private static final int SERIAL_BITS = 128;

    private final X509Certificate certificate;
    private final PrivateKey key;

    private Authority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /**
     * A certificate with its private key, both as PEM.
     *
     * @param chain the certificate
     * @param key the private key in PKCS#8, not encrypted
     */
    public record Issued(String chain, String key) {}

    /** Creates a new authority of that name. */
    public static Authority create(String name) {
        KeyPair pair = newPair();
        return certified(new X500Name("CN=" + name), pair, identifierOf(pair.getPublic()));
    }

    private static Authority certified(X500Name name, KeyPair pair, byte[] keyIdentifier) {
        try {
            JcaX509v3CertificateBuilder builder = builder(name, name, pair.getPublic(), OWN_LIFE);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            addKeyIdentifiers(builder, keyIdentifier, keyIdentifier);
            return new Authority(signed(builder, pair.getPrivate()), pair.getPrivate());
        } catch (GeneralSecurityException | CertIOException | OperatorCreationException e) {
            throw new IllegalStateException("this Java runtime cannot create certificates", e);
        }
    }

    /**
     * Returns this authority with a new certificate of its own. Name and key stay, so certificates that it has issued are
     * valid under both the old and the new one, and nodes and clients can receive the new one at any time.
     */
    public Authority renewed() {
        return certified(name(), new KeyPair(certificate.getPublicKey(), key), keyIdentifier());
    }

    /**
     * Whether the authority's own certificate has to be renewed: it expires earlier than a certificate that is issued now,
     * or some clients refuse it.
     */
    public boolean isOld(Duration life) {
        return certificate.getNotAfter().toInstant().isBefore(Instant.now().plus(life))
                || !Certificates.hasKeyIdentifiers(certificate);
    }

    private X500Name name() {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    /** The identifier in the authority's certificate. Clients compare it, and other programs compute it in other ways. */
    private byte[] keyIdentifier() {
        byte[] extension = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return extension == null
                ? identifierOf(certificate.getPublicKey())
                : SubjectKeyIdentifier.getInstance(
                                ASN1OctetString.getInstance(extension).getOctets())
                        .getKeyIdentifier();
    }

    static byte[] identifierOf(PublicKey key) {
        return new BcX509ExtensionUtils()
                .createSubjectKeyIdentifier(SubjectPublicKeyInfo.getInstance(key.getEncoded()))
                .getKeyIdentifier();
    }

    /** Adds the key identifiers that RFC 5280 requires; Python refuses certificates without them. */
    private static void addKeyIdentifiers(JcaX509v3CertificateBuilder builder, byte[] own, byte[] issuer)
            throws CertIOException {
        builder.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(own));
        // The issuer is identified by its key alone: its serial number changes when its certificate is renewed.
        builder.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(issuer));
    }

    /** Reads an authority's certificate and private key from PEM files, which another program may have made. */
    public static Authority read(Path certificate, Path key) throws IOException {
        PemIdentity own = PemIdentity.read(certificate, key, Optional.empty());
        if (own.chain().getFirst().getBasicConstraints() < 0) {
            throw new IOException(
                    certificate + " is not a CA certificate: its basic constraints do not include CA:TRUE");
        }
        return new Authority(own.chain().getFirst(), own.key());
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** The authority's own certificate and key. */
    public Issued own() {
        return new Issued(PemText.of(List.of(certificate)), PemText.of(key));
    }

    /**
     * Issues a certificate for a node or a user.
     *
     * @param hosts the names and addresses under which clients connect to the node
     */
    public Issued issue(String name, Collection<String> hosts, Duration life) {
        KeyPair pair = newPair();
        return new Issued(
                issue(new CertificateRequest(new X500Name("CN=" + name), List.copyOf(hosts), pair.getPublic()), life),
                PemText.of(pair.getPrivate()));
    }

    /** Issues a certificate for a key that its owner has kept, and returns it as PEM. */
    public String issue(CertificateRequest request, Duration life) {
        try {
            JcaX509v3CertificateBuilder builder = builder(name(), request.subject(), request.key(), life);
            addKeyIdentifiers(builder, identifierOf(request.key()), keyIdentifier());
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            // A node is both server and client to the other nodes.
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            if (!request.hosts().isEmpty()) {
                builder.addExtension(Extension.subjectAlternativeName, false, request.names());
            }
            return PemText.of(List.of(signed(builder, key)));
        } catch (GeneralSecurityException | CertIOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create a certificate for " + request.subject(), e);
        }
    }

    static KeyPair newPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot generate keys", e);
        }
    }

    private static JcaX509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, PublicKey publicKey, Duration life) {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(SERIAL_BITS, new SecureRandom()),
                Date.from(now.minus(CLOCKS_DIFFER)),
                Date.from(now.plus(life)),
                subject,
                publicKey);
    }

    private static X509Certificate signed(JcaX509v3CertificateBuilder builder, PrivateKey by)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(new JcaContentSignerBuilder(PemIdentity.signatureAlgorithm(by)).build(by)));
    }
}
