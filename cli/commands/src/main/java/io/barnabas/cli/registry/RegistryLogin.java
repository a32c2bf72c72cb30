package io.barnabas.cli.registry;

import io.barnabas.cli.shared.HttpTls;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** The login and the trusted certificates for a registry, from the settings of a Kafka client. */
public final class RegistryLogin implements AutoCloseable {
    private static final String PREFIX = "schema.registry.";
    private static final String USER_INFO = "basic.auth.user.info";

    private final Map<String, Object> settings;
    private final ClientToken token;

    RegistryLogin(Map<String, Object> settings) {
        this.settings = settings;
        this.token = new ClientToken(settings);
    }

    /** Returns the {@code Authorization} that is meant for the registry: from its URL, or as serializers are given it. */
    Optional<String> own(URI url) {
        return Stream.of(url.getUserInfo(), settings.get(PREFIX + USER_INFO), settings.get(USER_INFO))
                .filter(Objects::nonNull)
                .findFirst()
                .map(pair -> basic(pair.toString()));
    }

    /**
     * Returns the {@code Authorization} of the cluster's user. Its password or token is only for a node that asks for it, and is not
     * sent in the clear when the cluster is encrypted.
     *
     * @param challenge the {@code WWW-Authenticate} of the refusal
     */
    Optional<String> ofCluster(URI url, String challenge) {
        if (!challenge.toLowerCase(Locale.ROOT).contains("realm=\"barnabas\"")
                || (HttpTls.isUsed(settings) && !url.getScheme().equalsIgnoreCase("https"))) {
            return Optional.empty();
        }
        if (token.isConfigured()) {
            return Optional.of("Bearer " + token.current());
        }
        Object jaas = settings.get(SaslConfigs.SASL_JAAS_CONFIG);
        Map<String, ?> options = jaas == null ? Map.of() : options(jaas);
        return Optional.ofNullable(options.get("password"))
                .map(password -> basic(options.get("username") + ":" + password));
    }

    /** Returns the options of a client's {@code sasl.jaas.config}, such as {@code username}. */
    public static Map<String, ?> options(Object jaas) {
        return JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaas.toString())))
                .configurationEntries()
                .getFirst()
                .getOptions();
    }

    private static String basic(String pair) {
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the context of {@code schema.registry.ssl.*}, else of {@code ssl.*}; empty for the defaults of Java. */
    Optional<SSLContext> tls() {
        return HttpTls.context(
                settings, settings.keySet().stream().anyMatch(key -> key.startsWith(PREFIX + "ssl.")) ? PREFIX : "");
    }

    @Override
    public void close() {
        token.close();
    }
}
