package io.barnabas.net.common.security;

import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.SslConfigs;

/** Writes keys and certificates as the values of client settings. */
public final class PemText {

    private PemText() {}

    /** Returns the settings {@code ssl.keystore.*} that hold a key and its chain. */
    public static Map<String, String> settings(PemIdentity identity) throws GeneralSecurityException {
        return Map.of(
                SslConfigs.SSL_KEYSTORE_KEY_CONFIG,
                        block("PRIVATE KEY", identity.key().getEncoded()),
                SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG, of(identity.chain()));
    }

    public static String of(List<? extends Certificate> certificates) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (Certificate certificate : certificates) {
            text.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    private static String block(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }
}
