package io.barnabas.net.feature.copy.link.source;

import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;
import static org.apache.kafka.common.config.SaslConfigs.SASL_JAAS_CONFIG;
import static org.apache.kafka.common.config.SaslConfigs.SASL_MECHANISM;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * The client settings that a link may have. They arrive over the network, and Kafka's clients can be configured to read any file,
 * load any class and call any URL. So only these keys and two login modules are accepted. No message quotes a secret value.
 */
public final class SourceSettings {

    public static final Set<String> KEYS = Set.of(
            SECURITY_PROTOCOL_CONFIG,
            SASL_MECHANISM,
            SASL_JAAS_CONFIG,
            SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG,
            SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG,
            SslConfigs.SSL_KEYSTORE_KEY_CONFIG,
            SslConfigs.SSL_KEY_PASSWORD_CONFIG,
            SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG,
            SslConfigs.SSL_PROTOCOL_CONFIG,
            SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG,
            SslConfigs.SSL_CIPHER_SUITES_CONFIG);

    /** Enough for a bundle of all public authorities. */
    private static final int MOST_CHARACTERS = 1 << 19;

    private static final List<String> PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");
    private static final Set<String> MODULES =
            Set.of(PlainLoginModule.class.getName(), ScramLoginModule.class.getName());
    private static final Set<String> LOGIN_OPTIONS = Set.of("username", "password", "tokenauth");

    private SourceSettings() {}

    public static Optional<String> validationError(Map<String, String> settings) {
        List<String> unknown = settings.keySet().stream()
                .filter(key -> !KEYS.contains(key))
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            return Optional.of("a link cannot use the client setting " + String.join(", ", unknown)
                    + ": nodes do not read files or load classes for a link. A link supports TLS, and"
                    + " authentication with " + String.join(", ", MECHANISMS) + " or a certificate");
        }
        if (settings.values().stream().mapToLong(String::length).sum() > MOST_CHARACTERS) {
            return Optional.of("the client settings are too large; include only the source's CA in the trust store");
        }
        if (!PROTOCOLS.contains(protocol(settings))) {
            return Optional.of(SECURITY_PROTOCOL_CONFIG + " must be one of " + String.join(", ", PROTOCOLS));
        }
        if (!hasLogin(settings)) {
            return Optional.ofNullable(settings.get(SASL_JAAS_CONFIG))
                    .map(_ -> SASL_JAAS_CONFIG + " needs " + SECURITY_PROTOCOL_CONFIG + "=SASL_SSL or SASL_PLAINTEXT");
        }
        if (!MECHANISMS.contains(mechanism(settings))) {
            return Optional.of(SASL_MECHANISM + " of a link must be one of " + String.join(", ", MECHANISMS));
        }
        return isPasswordLogin(settings.getOrDefault(SASL_JAAS_CONFIG, ""))
                ? Optional.empty()
                : Optional.of(SASL_JAAS_CONFIG + " of a link must have the form '" + ScramLoginModule.class.getName()
                        + " required username=\"...\" password=\"...\";', or the same with "
                        + PlainLoginModule.class.getName());
    }

    /** Uses the parser that the clients use, which loads no class. */
    private static boolean isPasswordLogin(String jaas) {
        try {
            AppConfigurationEntry entry = JaasContext.loadClientContext(Map.of(SASL_JAAS_CONFIG, new Password(jaas)))
                    .configurationEntries()
                    .getFirst();
            Set<String> options = entry.getOptions().keySet();
            return MODULES.contains(entry.getLoginModuleName())
                    && LOGIN_OPTIONS.containsAll(options)
                    && options.containsAll(List.of("username", "password"));
        } catch (IllegalArgumentException | KafkaException _) {
            return false;
        }
    }

    public static boolean hasLogin(Map<String, String> settings) {
        return protocol(settings).startsWith("SASL_");
    }

    /** Returns the protocol and the mechanism, which are not secret. */
    public static String summary(Map<String, String> settings) {
        return protocol(settings) + (hasLogin(settings) ? " " + mechanism(settings) : "");
    }

    private static String protocol(Map<String, String> settings) {
        return settings.getOrDefault(SECURITY_PROTOCOL_CONFIG, "PLAINTEXT")
                .trim()
                .toUpperCase(Locale.ROOT);
    }

    private static String mechanism(Map<String, String> settings) {
        return settings.getOrDefault(SASL_MECHANISM, "").trim();
    }
}
