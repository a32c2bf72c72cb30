package io.barnabas.cli.shared;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** TLS for HTTP requests, from the settings of a Kafka client. */
public final class HttpTls {

    private HttpTls() {}

    public static boolean isUsed(Map<String, Object> settings) {
        return String.valueOf(settings.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG))
                .strip()
                .toUpperCase(Locale.ROOT)
                .endsWith("SSL");
    }

    /** Returns the context of the settings {@code ssl.*} after a prefix; empty if there are none. */
    public static Optional<SSLContext> context(Map<String, Object> settings, String prefix) {
        Map<String, Object> ssl = new HashMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(prefix + "ssl.")) {
                ssl.put(key.substring(prefix.length()), value);
            }
        });
        if (ssl.isEmpty()) {
            return Optional.empty();
        }
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new AbstractConfig(new ConfigDef().withClientSslSupport(), ssl, false).values());
            return Optional.of(factory.sslContext());
        } catch (KafkaException e) {
            throw new CommandFailedException("cannot use the settings " + prefix + "ssl.*: " + Failures.line(e), e);
        }
    }
}
