package io.barnabas.net.feature.copy.link.source;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.common.kafkaclient.BoundedClients;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Creates Kafka clients for the source of a link. A client must be replaced when the link's source changes. */
public final class SourceClients {

    /** The longest time that a call of an {@link #admin} takes. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private SourceClients() {}

    /** Returns the settings for any Kafka client. They have passwords, and must not be logged. */
    public static Map<String, Object> settings(Link link) {
        return settings(link.name(), link.source());
    }

    public static Map<String, Object> settings(String link, LinkSource source) {
        Map<String, Object> settings = new HashMap<>(source.secretSettings());
        if (settings.containsKey(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG)) {
            settings.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, DefaultSslEngineFactory.PEM_TYPE);
        }
        if (settings.containsKey(SslConfigs.SSL_KEYSTORE_KEY_CONFIG)) {
            settings.put(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, DefaultSslEngineFactory.PEM_TYPE);
        }
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, String.join(",", source.addresses()));
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, ClientMessages.ID_OF_LINKS + link);
        // Several clients have the same id, which their JMX names cannot share.
        settings.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis() / 2);
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, 3_000);
        settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 5_000);
        return settings;
    }

    /**
     * Returns a client, which the caller should close with {@code close(Duration.ZERO)}.
     *
     * @throws KafkaException when no address can be resolved, or a certificate cannot be read
     */
    public static Admin admin(Link link) {
        return BoundedClients.admin(settings(link));
    }

    /** Connects to one broker of the source. */
    public static KafkaConnection connect(Link link, Node broker, Duration timeout) throws IOException {
        try {
            return new KafkaConnection(broker, settings(link), timeout);
        } catch (KafkaException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
