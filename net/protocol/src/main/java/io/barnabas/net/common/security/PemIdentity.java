package io.barnabas.net.common.security;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMException;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;

/**
 * A private key with its certificate chain, read from PEM files in any usual form: keys as PKCS#8, PKCS#1 or SEC 1,
 * encrypted or not, and certificates in any order.
 *
 * @param key the private key
 * @param chain the key's certificate first, each signed by the next
 */
public record PemIdentity(PrivateKey key, List<X509Certificate> chain) {

    private static final String BEGINNING = "-----BEGIN ";
    private static final byte[] ANYTHING = {1, 2, 3};

    /** Whether a file is PEM text with keys or certificates, and no key store. */
    public static boolean isPem(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(BEGINNING);
    }

    /**
     * Reads a key and its chain; both may be in the same file.
     *
     * @param password decrypts the key, when it is encrypted
     * @throws IOException with a message that names the file, and what to do
     */
    public static PemIdentity read(Path certificates, Path key, Optional<char[]> password) throws IOException {
        PrivateKey own = null;
        for (Object found : objects(key)) {
            Optional<PrivateKeyInfo> info = keyIn(found, key, password);
            if (info.isPresent()) {
                own = new JcaPEMKeyConverter().getPrivateKey(info.get());
                break;
            }
        }
        if (own == null) {
            throw new IOException(key + " has no private key");
        }
        return new PemIdentity(own, chain(certificates, key, own));
    }

    /** Returns the first private key of a store, with its chain. */
    public static PemIdentity of(KeyStore store, Optional<char[]> password)
            throws GeneralSecurityException, IOException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                return new PemIdentity(
                        (PrivateKey) store.getKey(alias, password.orElse(null)),
                        Stream.of(store.getCertificateChain(alias))
                                .map(X509Certificate.class::cast)
                                .toList());
            }
        }
        throw new IOException("ssl.keystore.location has no private key");
    }

    /** Returns the certificates of a PEM file, which may have other blocks too. */
    public static List<X509Certificate> certificates(Path file) throws IOException, GeneralSecurityException {
        return certificatesIn(objects(file));
    }

    /** Returns the certificates of a PEM text, which must have at least one. Messages name its origin. */
    public static List<X509Certificate> certificates(String text, String origin) throws IOException {
        try {
            List<X509Certificate> found = certificatesIn(objects(text, origin));
            if (found.isEmpty()) {
                throw new IOException(origin + " has no certificate");
            }
            return found;
        } catch (GeneralSecurityException e) {
            throw new IOException(origin + " has a certificate that cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<X509Certificate> certificatesIn(List<Object> objects) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Object found : objects) {
            if (found instanceof X509CertificateHolder holder) {
                certificates.add(new JcaX509CertificateConverter().getCertificate(holder));
            }
        }
        return certificates;
    }

    private static List<Object> objects(Path file) throws IOException {
        // Latin-1 decodes every byte; text around the PEM blocks does not matter.
        return objects(Files.readString(file, StandardCharsets.ISO_8859_1), file.toString());
    }

    private static List<Object> objects(String text, String origin) throws IOException {
        List<Object> objects = new ArrayList<>();
        try (PEMParser parser = new PEMParser(new StringReader(text.substring(Math.max(0, text.indexOf(BEGINNING)))))) {
            for (Object next = parser.readObject(); next != null; next = parser.readObject()) {
                objects.add(next);
            }
        } catch (IOException e) {
            throw new IOException(origin + " is damaged: " + e.getMessage(), e);
        }
        return objects;
    }

    private static Optional<PrivateKeyInfo> keyIn(Object found, Path file, Optional<char[]> password)
            throws IOException {
        boolean isEncrypted = found instanceof PKCS8EncryptedPrivateKeyInfo || found instanceof PEMEncryptedKeyPair;
        if (isEncrypted && password.isEmpty()) {
            throw new IOException("the key in " + file + " is encrypted: decrypt it with 'openssl pkey -in " + file
                    + "', or, for client listeners, set ssl.key.password");
        }
        try {
            return switch (found) {
                case PrivateKeyInfo info -> Optional.of(info);
                case PEMKeyPair pair -> Optional.of(pair.getPrivateKeyInfo());
                case PKCS8EncryptedPrivateKeyInfo info ->
                    Optional.of(info.decryptPrivateKeyInfo(new JceOpenSSLPKCS8DecryptorProviderBuilder()
                            .setProvider(new BouncyCastleProvider())
                            .build(password.get())));
                case PEMEncryptedKeyPair pair ->
                    Optional.of(pair.decryptKeyPair(new JcePEMDecryptorProviderBuilder()
                                    .setProvider(new BouncyCastleProvider())
                                    .build(password.get()))
                            .getPrivateKeyInfo());
                default -> Optional.empty();
            };
        } catch (PKCSException | OperatorCreationException | PEMException e) {
            throw new IOException("the password does not decrypt the key in " + file, e);
        }
    }

    private static List<X509Certificate> chain(Path file, Path keyFile, PrivateKey key) throws IOException {
        try {
            List<X509Certificate> others = certificates(file);
            if (others.isEmpty()) {
                throw new IOException(file + " has no certificate");
            }
            List<X509Certificate> chain = new ArrayList<>();
            for (X509Certificate certificate : others) {
                if (belongTogether(key, certificate.getPublicKey())) {
                    chain.add(certificate);
                    break;
                }
            }
            if (chain.isEmpty()) {
                throw new IOException("no certificate in " + file + " belongs to the private key in " + keyFile);
            }
            others.remove(chain.getFirst());
            Optional<X509Certificate> next = Optional.of(chain.getFirst());
            while (next.isPresent()) {
                X509Certificate below = next.get();
                next = others.stream()
                        .filter(above -> above.getSubjectX500Principal().equals(below.getIssuerX500Principal()))
                        .findFirst();
                next.ifPresent(above -> {
                    chain.add(above);
                    others.remove(above);
                });
            }
            return List.copyOf(chain);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " has a certificate that cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the name of the algorithm with which a key signs. */
    public static String signatureAlgorithm(PrivateKey key) {
        if (key instanceof EdECPrivateKey edwards) {
            return edwards.getParams().getName();
        }
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "DSA" -> "SHA256withDSA";
            default -> key.getAlgorithm();
        };
    }

    private static boolean belongTogether(PrivateKey own, PublicKey other) throws GeneralSecurityException {
        if (!own.getAlgorithm().equals(other.getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(signatureAlgorithm(own));
        signature.initSign(own);
        signature.update(ANYTHING);
        byte[] signed = signature.sign();
        signature.initVerify(other);
        signature.update(ANYTHING);
        try {
            return signature.verify(signed);
        } catch (SignatureException e) {
            // The keys differ in size.
            return false;
        }
    }
}
