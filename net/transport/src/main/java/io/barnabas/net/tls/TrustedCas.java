package io.barnabas.net.tls;

import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.common.security.PemText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The certificates of a trust store. A CA is identified by its name and key, which stay when its certificate is renewed. */
public record TrustedCas(List<X509Certificate> certificates) {

    private static final int ID_BYTES = 8;

    /** Reads the certificates of a PEM file, which must have at least one. */
    public static TrustedCas read(Path file) throws IOException {
        return parse(Files.readString(file, StandardCharsets.ISO_8859_1), file.toString());
    }

    /** @param origin where the text is from, for messages */
    public static TrustedCas parse(String pem, String origin) throws IOException {
        return new TrustedCas(PemIdentity.certificates(pem, origin));
    }

    /** Returns the name of a CA with a digest of its key. */
    public static String idOf(X509Certificate ca) {
        return ca.getSubjectX500Principal() + " (key "
                + HexFormat.of().formatHex(Authority.identifierOf(ca.getPublicKey()), 0, ID_BYTES) + ")";
    }

    /** The ids of the CAs, in the order of the file. */
    public List<String> ids() {
        return certificates.stream().map(TrustedCas::idOf).distinct().toList();
    }

    /** Returns these CAs, followed by those of the added ones that are new. */
    public TrustedCas with(TrustedCas added) {
        return new TrustedCas(Stream.concat(
                        certificates.stream(), added.certificates.stream().filter(ca -> !ids().contains(idOf(ca))))
                .toList());
    }

    /** Returns the CAs that have signed a node's own chain, directly or through each other. Dates are not checked. */
    public TrustedCas issuersOf(List<X509Certificate> chain) {
        List<X509Certificate> path = new ArrayList<>(chain);
        for (int index = 0; index < path.size(); index++) {
            for (X509Certificate ca : certificates) {
                if (!path.contains(ca) && hasSigned(ca, path.get(index))) {
                    path.add(ca);
                }
            }
        }
        return new TrustedCas(certificates.stream()
                .filter(path.subList(1, path.size())::contains)
                .toList());
    }

    private static boolean hasSigned(X509Certificate ca, X509Certificate certificate) {
        try {
            certificate.verify(ca.getPublicKey());
            return ca.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the check of a handshake. Without certificates it trusts Java's CAs, as a listener without a trust store does. */
    public X509TrustManager manager() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (X509Certificate ca : certificates) {
            store.setCertificateEntry(Integer.toString(store.size()), ca);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(certificates.isEmpty() ? null : store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    public String pem() {
        return PemText.of(certificates);
    }
}
