package io.barnabas.net.common.security;

import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.SslConfigs;

/** Writes keys and certificates in the PEM format. */
public final class PemText {

    private PemText() {}

    /** Returns the settings {@code ssl.keystore.*} that hold a key and its chain. */
    public static Map<String, String> settings(PemIdentity identity) {
        return Map.of(
                SslConfigs.SSL_KEYSTORE_KEY_CONFIG, of(identity.key()),
                SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG, of(identity.chain()));
    }

    public static String of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    public static String of(List<? extends Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        try {
            for (Certificate certificate : certificates) {
                text.append(block("CERTIFICATE", certificate.getEncoded()));
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was parsed or signed has an encoding", e);
        }
        return text.toString();
    }

    public static String block(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }
}
