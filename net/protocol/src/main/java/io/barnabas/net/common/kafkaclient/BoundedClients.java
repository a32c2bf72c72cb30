package io.barnabas.net.common.kafkaclient;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.MetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.network.SaslChannelBuilder;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * Creates Kafka clients that a node can run. Kafka's own allocate whatever size the first four bytes of a response say: 1.2 GB
 * for {@code HTTP}, and 350 MB for a TLS alert. So a wrong port would end the node for lack of memory. These close the
 * connection instead.
 */
public final class BoundedClients {

    /** Above the largest request that a broker accepts by default, and below any four bytes of text or TLS. */
    private static final int MAX_RESPONSE_BYTES = 128 << 20;

    private static final int ADMIN_REQUEST_TIMEOUT_MS = 3_600_000;

    private BoundedClients() {}

    /**
     * Returns a copy of the settings in which the system sizes the socket's buffers, unless they name a size. Those grow with the
     * delay. Kafka's default would allow 1 MB/s at a delay of 50 ms.
     */
    public static Map<String, Object> withSystemBuffers(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putIfAbsent(AdminClientConfig.RECEIVE_BUFFER_CONFIG, -1);
        all.putIfAbsent(AdminClientConfig.SEND_BUFFER_CONFIG, -1);
        return all;
    }

    /** The same as {@link Admin#create(Map)}, for settings with {@code bootstrap.servers}. */
    public static Admin admin(Map<String, Object> settings) {
        AdminClientConfig config = new AdminClientConfig(withSystemBuffers(settings));
        AdminMetadataManager metadata = new AdminMetadataManager(
                new LogContext(),
                config.getLong(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG),
                config.getLong(AdminClientConfig.METADATA_MAX_AGE_CONFIG),
                false);
        List<String> addresses = config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
        metadata.update(
                Cluster.bootstrap(ClientUtils.parseAndValidateAddresses(
                        addresses, config.getString(AdminClientConfig.CLIENT_DNS_LOOKUP_CONFIG))),
                MonotonicTime.INSTANCE.milliseconds());
        NetworkClient client = network(config, metadata.updater(), new Metrics(), ADMIN_REQUEST_TIMEOUT_MS);
        try {
            // No public factory takes a network client.
            Method create = KafkaAdminClient.class.getDeclaredMethod(
                    "createInternal",
                    AdminClientConfig.class,
                    AdminMetadataManager.class,
                    KafkaClient.class,
                    Time.class);
            create.setAccessible(true);
            return (Admin) create.invoke(null, config, metadata, client, MonotonicTime.INSTANCE);
        } catch (ReflectiveOperationException e) {
            client.close();
            throw new KafkaException("cannot create an admin client", e);
        }
    }

    static NetworkClient network(AdminClientConfig config, MetadataUpdater updater, Metrics metrics, int timeoutMs) {
        LogContext log = new LogContext();
        ChannelBuilder channels;
        try {
            channels = channels(config, log);
        } catch (IllegalArgumentException e) {
            throw new KafkaException("the client's settings are invalid", e);
        }
        Selector selector = new Selector(
                MAX_RESPONSE_BYTES,
                config.getLong(AdminClientConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG),
                metrics,
                MonotonicTime.INSTANCE,
                "connection",
                Map.of(),
                false,
                channels,
                log);
        return new NetworkClient(
                updater,
                null,
                selector,
                config.getString(AdminClientConfig.CLIENT_ID_CONFIG),
                1,
                config.getLong(AdminClientConfig.RECONNECT_BACKOFF_MS_CONFIG),
                config.getLong(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG),
                config.getInt(AdminClientConfig.SEND_BUFFER_CONFIG),
                config.getInt(AdminClientConfig.RECEIVE_BUFFER_CONFIG),
                timeoutMs,
                config.getLong(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG),
                config.getLong(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG),
                MonotonicTime.INSTANCE,
                true,
                new ApiVersions(),
                null,
                log,
                new DefaultHostResolver(),
                null,
                config.getLong(AdminClientConfig.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS_CONFIG),
                MetadataRecoveryStrategy.forName(config.getString(AdminClientConfig.METADATA_RECOVERY_STRATEGY_CONFIG)),
                BootstrapConfiguration.DISABLED,
                config.getBoolean(AdminClientConfig.METADATA_CLUSTER_CHECK_ENABLE_CONFIG));
    }

    /** The selector's limit does not apply to a SASL login, which reads from the connection by itself. */
    private static ChannelBuilder channels(AdminClientConfig config, LogContext log) {
        SecurityProtocol protocol =
                SecurityProtocol.forName(config.getString(AdminClientConfig.SECURITY_PROTOCOL_CONFIG));
        if (protocol == SecurityProtocol.PLAINTEXT || protocol == SecurityProtocol.SSL) {
            return ClientUtils.createChannelBuilder(config, MonotonicTime.INSTANCE, log);
        }
        // Login handlers may have settings of their own.
        Map<String, Object> values = config.originals();
        values.putAll(config.values());
        String mechanism = config.getString(SaslConfigs.SASL_MECHANISM);
        Map<String, JaasContext> logins = Map.of(mechanism, JaasContext.loadClientContext(values));
        ChannelBuilder builder =
                new SaslChannelBuilder(
                        ConnectionMode.CLIENT,
                        logins,
                        protocol,
                        null,
                        false,
                        mechanism,
                        null,
                        null,
                        null,
                        MonotonicTime.INSTANCE,
                        log,
                        null) {
                    @Override
                    protected TransportLayer buildTransportLayer(
                            String id, SelectionKey key, SocketChannel socket, ChannelMetadataRegistry registry)
                            throws IOException {
                        return (TransportLayer) Proxy.newProxyInstance(
                                TransportLayer.class.getClassLoader(),
                                new Class<?>[] {TransportLayer.class},
                                new FirstSizeCheck(super.buildTransportLayer(id, key, socket, registry)));
                    }
                };
        builder.configure(values);
        return builder;
    }

    /** Passes every call on, and fails the read that completes the size of the first response if that is too large. */
    private static final class FirstSizeCheck implements InvocationHandler {

        private final TransportLayer transport;
        private boolean isChecked;

        FirstSizeCheck(TransportLayer transport) {
            this.transport = transport;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            Object result;
            try {
                result = method.invoke(transport, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (!isChecked
                    && method.getName().equals("read")
                    && arguments != null
                    && arguments[0] instanceof ByteBuffer size
                    && size.position() >= Integer.BYTES) {
                isChecked = true;
                if (size.getInt(0) > MAX_RESPONSE_BYTES) {
                    throw new IOException("the response is not in the Kafka protocol");
                }
            }
            return result;
        }
    }
}
