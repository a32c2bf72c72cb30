package io.barnabas.cli.shared;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.shared.PortProbe.Answer;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.common.compare.ClusterAccess;
import io.barnabas.net.common.kafkaclient.BoundedClients;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** The Kafka clients for a command's cluster. As a mixin, it gives the command the {@link ConnectionOptions}. */
public final class ClusterClient implements ClusterAccess {

    public static final String CLIENT_ID = "barnabas-cli";

    private static final int TIMEOUT_MS = 15_000;

    /** How long the leaders of partitions have for an answer; a new one is elected in a fraction of that. */
    private static final int LEADER_MS = 5_000;

    private static final long SILENCE_MS = 3_000;

    /** The time for a TLS handshake and a login, which include loading their classes on a busy machine. */
    private static final long HANDSHAKE_MS = 10_000;

    @Mixin
    private ConnectionOptions options = new ConnectionOptions(null, null);

    private final ProfileCheck profileCheck = new ProfileCheck(this);
    private final Reachability reachability = new Reachability(this);

    /** Whether the cluster should be up, so that a closed port is an answer. */
    private final boolean expectedUp;

    private boolean isOfCommand;

    /** Creates a client whose options a command line fills in. */
    ClusterClient() {
        this.isOfCommand = true;
        this.expectedUp = true;
    }

    /** Creates a client for a cluster that may still be starting: its Kafka clients keep trying. */
    public ClusterClient(String bootstrap) {
        this.options = new ConnectionOptions(bootstrap, null);
        this.expectedUp = false;
    }

    /**
     * Creates a client for another cluster than the command's own.
     *
     * @param clientConfig the file with the login; null when that is known or not needed
     */
    public ClusterClient(String bootstrap, @Nullable Path clientConfig) {
        this(new ConnectionOptions(bootstrap, clientConfig));
    }

    private ClusterClient(ConnectionOptions options) {
        this.options = options;
        this.expectedUp = true;
    }

    /** Returns a client with the same login that asks several nodes first, and so outlasts the loss of any one. */
    public ClusterClient atSeveralNodes() {
        try (Admin admin = admin()) {
            return new ClusterClient(options.at(severalNodes(admin)));
        }
    }

    /** Returns {@link BootstrapServers} of the cluster, as its nodes advertise them on this client's listener. */
    public String severalNodes(Admin admin) {
        return BootstrapServers.of(get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()));
    }

    @Override
    public String bootstrap() {
        return options.bootstrap();
    }

    public ConnectionOptions options() {
        return options;
    }

    /** Returns a command's cluster; empty for a command that works on the files of this machine. */
    static Optional<ClusterClient> of(CommandSpec command) {
        return command.mixins().values().stream()
                .map(CommandSpec::userObject)
                .filter(ClusterClient.class::isInstance)
                .map(ClusterClient.class::cast)
                .findFirst();
    }

    /** Adds the options of a command's second cluster to the advice in a text. {@link AdviceWriter} adds those of its own. */
    public String advise(String text) {
        return isOfCommand ? text : Advice.complete(text, _ -> options.shownArguments());
    }

    /** The profile that this client connects with. */
    public Optional<Profile> profile() {
        return options.chosen().profile();
    }

    /** Names the cluster for people: its addresses, and its profile if it has one. */
    public String name() {
        return bootstrap()
                + profile().map(used -> " (profile " + used.name() + ")").orElse("");
    }

    /** Returns the file with the login: the one that was given, or the one that is known for the address. */
    public Optional<Path> loginFile() {
        return options.loginFile();
    }

    /** Returns the file of the certificates that vouch for the cluster's nodes, from this client's settings. */
    public Path trustedCertificates() {
        Object file = options.login().get("ssl.truststore.location");
        if (file == null) {
            throw new CommandFailedException(
                    "this cluster is not secure, or its client.properties does not specify any certificates");
        }
        return Path.of(file.toString());
    }

    /** Connects to one node, for requests that {@link #admin} has no method for. */
    @Override
    public KafkaConnection connect(Node node, Duration timeout) throws IOException {
        Map<String, Object> config = common();
        if (!config.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT")
                .equals("PLAINTEXT")) {
            // Kafka has one timeout for the connection and its handshakes, but a machine that is off should not take
            // that long.
            if (PortProbe.ask(new InetSocketAddress(node.host(), node.port())) == Answer.NONE) {
                throw new IOException(node.host() + ":" + node.port() + " does not respond");
            }
            config.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, HANDSHAKE_MS);
        }
        return new KafkaConnection(node, config, timeout);
    }

    public Admin admin() {
        return admin(Duration.ofMillis(TIMEOUT_MS / 2), Duration.ofMillis(TIMEOUT_MS));
    }

    /**
     * Returns a client for requests that may take long, such as creating a thousand partitions: they are not sent a second
     * time.
     */
    public Admin adminWithTimeout(Duration maxWait) {
        return admin(maxWait, maxWait);
    }

    private Admin admin(Duration requestTimeout, Duration callTimeout) {
        Map<String, Object> config = BoundedClients.withSystemBuffers(common());
        config.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, (int) requestTimeout.toMillis());
        config.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) callTimeout.toMillis());
        return create(config, Admin::create);
    }

    public Producer<byte[], byte[]> producer(Map<String, Object> overrides) {
        Map<String, Object> config = ApplicationSettings.forProducer(common(), overrides, System.err::println);
        return create(config, profileCheck.guard()::producer);
    }

    /** Returns a consumer that sees every record, whatever the client file says. */
    public Consumer<byte[], byte[]> consumer() {
        return consumer(Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted"));
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> overrides) {
        Map<String, Object> config = common();
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        config.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        return create(ApplicationSettings.forConsumer(config, overrides), profileCheck.guard()::consumer);
    }

    /** Returns a member of a share group (KIP-932). */
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> config) {
        return create(shareConsumerSettings(config), profileCheck.guard()::shareConsumer);
    }

    /** Returns the settings that every client of this cluster needs, for clients that are created elsewhere. */
    public Map<String, Object> settings() {
        return common();
    }

    /** Returns the settings of {@link #shareConsumer}, for a member in another process. */
    public Map<String, Object> shareConsumerSettings(Map<String, Object> config) {
        return ApplicationSettings.forShareConsumer(common(), config);
    }

    /** Returns the common settings. Backoffs are short: after a failover a command should go on at once. */
    private Map<String, Object> common() {
        Map<String, Object> config = new HashMap<>(options.login());
        config.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap());
        config.put(CommonClientConfigs.CLIENT_ID_CONFIG, CLIENT_ID);
        config.put(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, 20);
        config.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, 500);
        config.put(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, 20);
        config.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, 200);
        config.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, PortProbe.TIMEOUT_MS);
        return config;
    }

    private <T> T create(Map<String, Object> config, Function<Map<String, Object>, T> creation) {
        try {
            if (expectedUp) {
                config.put(
                        CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapNodes().stream()
                                .map(node -> Utils.formatAddress(node.host(), node.port()))
                                .collect(Collectors.joining(",")));
            }
            return creation.apply(config);
        } catch (KafkaException e) {
            throw cannotConnect(e);
        }
    }

    private CommandFailedException cannotConnect(KafkaException failure) {
        // The message of a failed login module includes its stack trace.
        String reason = Failures.line(Causes.root(failure)).lines().findFirst().orElse("");
        return new CommandFailedException(
                "cannot connect to " + bootstrap()
                        + loginFile()
                                .map(file -> " with the settings in " + file)
                                .orElse("") + ": " + reason,
                failure);
    }

    /**
     * Returns the bootstrap servers that may be up, with unknown ids. Every client starts from these, so none reaches another
     * cluster than the profile's.
     */
    public List<Node> bootstrapNodes() {
        try {
            return profileCheck.confirm(
                    Stream.of(reachability.responsiveServers().split(","))
                            .map(server -> new Node(-1, Utils.getHost(server), Utils.getPort(server)))
                            .toList());
        } catch (KafkaException e) {
            throw cannotConnect(e);
        }
    }

    /** Fails unless the profile's cluster answers, before a change that no new Kafka client makes. */
    public void checkProfile() {
        if (profile().flatMap(Profile::clusterId).isPresent()) {
            bootstrapNodes();
        }
    }

    boolean tls() {
        return String.valueOf(settings().get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG))
                .endsWith("SSL");
    }

    /** Returns the nodes that accept no connection at the address that they give clients. */
    public List<Node> unreachable(Collection<Node> nodes) {
        return nodes.parallelStream()
                .filter(node -> PortProbe.ask(new InetSocketAddress(node.host(), node.port())) != Answer.ACCEPTED)
                .toList();
    }

    /** Names nodes with their addresses, for messages. */
    public static String places(Collection<Node> nodes) {
        return nodes.stream()
                .map(node -> "node " + node.id() + " at " + node.host() + ":" + node.port())
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns a warning when nodes accept no connections that count as live. What a node tells of the cluster may be old then:
     * without a majority the nodes cannot agree on who is down.
     */
    public Optional<String> doubt(Admin admin) {
        List<Node> down = unreachable(get(admin.describeCluster().nodes()));
        return down.isEmpty()
                ? Optional.empty()
                : Optional.of("cannot connect to " + places(down)
                        + ", so this output may be out of date; run 'barnabas status'");
    }

    /**
     * Returns the value of a key on one of the nodes; empty when the node does not have it, or does not show it to this
     * user.
     */
    public Optional<String> nodeSetting(Admin admin, String key) {
        Node node = get(admin.describeCluster().nodes()).iterator().next();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, node.idString());
        try {
            return Optional.ofNullable(config(admin, resource).get(key)).map(ConfigEntry::value);
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Returns one offset of each partition; -1 for a time after the last record. Fails early, with the cause, when the answer
     * waits for a remote storage that is away.
     */
    @Override
    public Map<TopicPartition, Long> offsets(Admin admin, Collection<TopicPartition> partitions, OffsetSpec which) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, which));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Optional<Map<TopicPartition, ListOffsetsResultInfo>> found =
                which instanceof OffsetSpec.LatestSpec ? Optional.empty() : quickOffsets(admin, wanted);
        found.orElseGet(() -> get(admin.listOffsets(wanted).all()))
                .forEach((partition, one) -> offsets.put(partition, one.offset()));
        return offsets;
    }

    /** Returns the offsets if they come soon; empty when they are late for another cause than the remote storage. */
    private Optional<Map<TopicPartition, ListOffsetsResultInfo>> quickOffsets(
            Admin admin, Map<TopicPartition, OffsetSpec> wanted) {
        try {
            return Optional.of(admin.listOffsets(wanted, new ListOffsetsOptions().timeoutMs((int) SILENCE_MS))
                    .all()
                    .get());
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof org.apache.kafka.common.errors.TimeoutException)) {
                throw new CommandFailedException(Failures.line(e), e);
            }
            ReplicaConditions.remoteTrouble(this, admin, wanted.keySet(), RemoteCondition::readTrouble)
                    .ifPresent(cause -> {
                        throw new CommandFailedException(cause, e);
                    });
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    /**
     * Returns one offset of each partition that has a working leader. The metadata name the last leader until there is a new
     * one: it does not answer while a majority of the copies is missing.
     */
    public Map<TopicPartition, ListOffsetsResultInfo> offsetsOfLed(
            Admin admin, Collection<TopicPartition> partitions, OffsetSpec which, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, which));
        ListOffsetsResult asked = admin.listOffsets(wanted, new ListOffsetsOptions(isolation).timeoutMs(LEADER_MS));
        Map<TopicPartition, ListOffsetsResultInfo> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                offsets.put(partition, await(asked.partitionResult(partition), TIMEOUT_MS));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof org.apache.kafka.common.errors.TimeoutException)) {
                    throw new CommandFailedException(Failures.line(e), e);
                }
            } catch (TimeoutException e) {
                // The same, as the client tells it.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailedException("interrupted", e);
            }
        }
        return offsets;
    }

    /** Describes all topics, in the order of their names. Those that are deleted meanwhile are left out. */
    public Map<String, TopicDescription> allTopics(Admin admin) {
        return new TreeMap<>(ofExistingTopics(
                admin.describeTopics(get(admin.listTopics().names())).topicNameValues()));
    }

    /** Waits for an answer about each of some topics, and leaves out those that were deleted meanwhile. */
    public <K, V> Map<K, V> ofExistingTopics(Map<K, KafkaFuture<V>> answers) {
        Map<K, V> topics = new HashMap<>();
        answers.forEach((name, topic) -> {
            try {
                topics.put(name, get(topic));
            } catch (CommandFailedException e) {
                if (!e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                    throw e;
                }
            }
        });
        return topics;
    }

    public TopicDescription topic(Admin admin, String name) {
        try {
            return get(requireNonNull(
                    admin.describeTopics(List.of(name)).topicNameValues().get(name)));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                throw new CommandFailedException(
                        UnknownNames.topic(name, () -> get(admin.listTopics().names())), e);
            }
            throw e;
        }
    }

    @Override
    public CommandFailedException failure(String message, @Nullable Throwable cause) {
        return new CommandFailedException(message, cause);
    }

    @Override
    public String describe(Throwable failure) {
        return Failures.line(failure);
    }

    public ConsumerGroupDescription consumerGroup(Admin admin, String group) {
        return get(requireNonNull(
                admin.describeConsumerGroups(List.of(group)).describedGroups().get(group)));
    }

    public ClassicGroupDescription classicGroup(Admin admin, String group) {
        return get(requireNonNull(
                admin.describeClassicGroups(List.of(group)).describedGroups().get(group)));
    }

    public StreamsGroupDescription streamsGroup(Admin admin, String group) {
        return get(requireNonNull(
                admin.describeStreamsGroups(List.of(group)).describedGroups().get(group)));
    }

    public ShareGroupDescription shareGroup(Admin admin, String group) {
        return get(requireNonNull(
                admin.describeShareGroups(List.of(group)).describedGroups().get(group)));
    }

    /** Waits for an answer; when the cluster cannot be reached, the failure names it and says what to do. */
    @Override
    public <T> T get(KafkaFuture<T> future) {
        return get(future, Duration.ofMillis(2L * TIMEOUT_MS));
    }

    /** Waits for an answer with another timeout. */
    public <T> T get(KafkaFuture<T> future, Duration maxWait) {
        try {
            T answer = await(future, maxWait.toMillis());
            reachability.noteAnswer();
            return answer;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof org.apache.kafka.common.errors.TimeoutException) {
                throw reachability.noAnswer(e);
            }
            throw new CommandFailedException(advise(Failures.line(e)), e);
        } catch (TimeoutException e) {
            throw reachability.noAnswer(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    /** Waits, and tells people after a while what takes so long. */
    private <T> T await(KafkaFuture<T> future, long maxWaitMs)
            throws ExecutionException, TimeoutException, InterruptedException {
        if (maxWaitMs > SILENCE_MS && StandardOutput.isErrorOnTerminal()) {
            try {
                return future.get(SILENCE_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                System.err.println("waiting for " + bootstrap() + " ...");
                return future.get(maxWaitMs - SILENCE_MS, TimeUnit.MILLISECONDS);
            }
        }
        return future.get(maxWaitMs, TimeUnit.MILLISECONDS);
    }

    /** Returns a setting of a group; empty when the user may not see it, or the cluster has no such setting. */
    public Optional<String> groupSetting(Admin admin, String group, String name) {
        try {
            return Optional.ofNullable(config(admin, new ConfigResource(ConfigResource.Type.GROUP, group))
                            .get(name))
                    .map(ConfigEntry::value);
        } catch (CommandFailedException e) {
            return Optional.empty();
        }
    }
}
