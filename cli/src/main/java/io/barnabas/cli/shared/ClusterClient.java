package io.barnabas.cli.shared;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.shared.PortProbe.Answer;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.feature.copy.compare.ClusterAccess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientDnsLookup;
import org.apache.kafka.clients.ClientUtils;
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
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a command's cluster, and the Kafka clients for it. */
public final class ClusterClient implements ClusterAccess {

    private static final int TIMEOUT_MS = 15_000;

    /** How long the leaders of partitions have for an answer; a new one is elected in a fraction of that. */
    private static final int LEADER_MS = 5_000;

    private static final int USUAL_PORT = 9092;
    private static final long SILENCE_MS = 3_000;
    private static final List<String> MECHANISMS =
            List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI");

    @Option(
            names = {"--brokers", "--bootstrap-server"},
            paramLabel = "HOST[:PORT][,HOST[:PORT]...]",
            description = "The nodes to connect to first (default: the nodes in --client-config, otherwise"
                    + " $BARNABAS_BOOTSTRAP, otherwise the profile in use, otherwise 127.0.0.1:9092).")
    private @Nullable String bootstrap;

    @Option(
            names = "--client-config",
            paramLabel = "FILE",
            description = "A properties file with TLS and authentication settings, as for Kafka's tools"
                    + " (default: the file that was written when the cluster was secured on this machine, if"
                    + " there is one).")
    private @Nullable Path clientConfig;

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "Connect with this profile instead of the one in use. See 'barnabas profile'.")
    private @Nullable String profile;

    /** Chosen once, so that a command stays with its cluster when another terminal changes the profile in use. */
    private @Nullable ChosenCluster chosen;

    /** Whether the cluster should be up, so that a closed port is an answer. */
    private final boolean expectedUp;

    /** Whether the cluster has answered this client before, so that its address is right. */
    private volatile boolean hasAnswered;

    /** Creates a client whose options a command line fills in. */
    ClusterClient() {
        this.expectedUp = true;
    }

    /** Creates a client for a cluster that may still be starting: its Kafka clients keep trying. */
    public ClusterClient(String bootstrap) {
        this.bootstrap = bootstrap;
        this.expectedUp = false;
    }

    /**
     * Creates a client for another cluster than the command's own.
     *
     * @param clientConfig the file with the login; null when that is known or not needed
     */
    public ClusterClient(String bootstrap, @Nullable Path clientConfig) {
        this.bootstrap = bootstrap;
        this.clientConfig = clientConfig;
        this.expectedUp = true;
    }

    /** Returns a client with the same login that asks several nodes first, and so outlasts the loss of any one. */
    public ClusterClient atSeveralNodes() {
        try (Admin admin = admin()) {
            return new ClusterClient(severalNodes(admin), loginFile().orElse(null));
        }
    }

    /** Returns {@link BootstrapServers} of the cluster, as its nodes advertise them on this client's listener. */
    public String severalNodes(Admin admin) {
        return BootstrapServers.of(get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()));
    }

    @Override
    public String bootstrap() {
        // Parsed as in Kafka's clients: a blank beside a comma is no part of a name.
        return Arrays.stream(givenServers().orElse("127.0.0.1").split(","))
                .map(String::strip)
                .filter(server -> !server.isEmpty())
                .map(server -> server.matches(".*:\\d+") ? server : server + ":" + USUAL_PORT)
                .collect(Collectors.joining(","));
    }

    private Optional<String> givenServers() {
        return chosen().servers();
    }

    private synchronized ChosenCluster chosen() {
        if (chosen == null) {
            chosen = ChosenCluster.of(
                    new ChosenCluster.Given(bootstrap, clientConfig, profile), System.getenv(), new Profiles());
        }
        return chosen;
    }

    /** The profile that this client connects with. */
    public Optional<Profile> profile() {
        return chosen().profile();
    }

    /** Names the cluster for people: its addresses, and its profile if it has one. */
    public String name() {
        return bootstrap()
                + profile().map(used -> " (profile " + used.name() + ")").orElse("");
    }

    /** Whether the command line itself has the cluster's address. */
    boolean isAddressGiven() {
        return bootstrap != null;
    }

    /** Returns the login settings; none for a cluster without authentication. */
    private Map<String, Object> login() {
        return loginFile().map(ClusterClient::readLogin).orElse(Map.of());
    }

    /** Returns the file with the login: the one that was given, or the one that is known for the address. */
    public Optional<Path> loginFile() {
        return chosen().loginFile().or(() -> KnownClusters.find(bootstrap()));
    }

    /** Refuses a misspelt mechanism, which Kafka's clients would try until their timeout. */
    private static Map<String, Object> readLogin(Path file) {
        Map<String, Object> settings = read(file);
        Object mechanism = settings.getOrDefault(SaslConfigs.SASL_MECHANISM, SaslConfigs.DEFAULT_SASL_MECHANISM);
        if (!MECHANISMS.contains(mechanism.toString().strip())) {
            throw new CommandFailedException(file + ": " + SaslConfigs.SASL_MECHANISM + "=" + mechanism
                    + " is not supported; expected one of " + String.join(", ", MECHANISMS));
        }
        return settings;
    }

    /** Reads the settings of a client. */
    public static Map<String, Object> read(Path file) {
        try {
            Map<String, Object> read = new HashMap<>();
            PropertiesText.read(file).forEach((key, value) -> read.put((String) key, value));
            return read;
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + file + ": " + Failures.line(e), e);
        }
    }

    /** Returns the file of the certificates that vouch for the cluster's nodes, from this client's settings. */
    public Path trustedCertificates() {
        Object file = login().get("ssl.truststore.location");
        if (file == null) {
            throw new CommandFailedException(
                    "this cluster is not secure, or its client.properties does not specify any certificates");
        }
        return Path.of(file.toString());
    }

    /** Connects to one node, for requests that {@link #admin} has no method for. */
    @Override
    public KafkaConnection connect(Node node, Duration timeout) throws IOException {
        return new KafkaConnection(node, common(), timeout);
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
        Map<String, Object> config = common();
        config.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, (int) requestTimeout.toMillis());
        config.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) callTimeout.toMillis());
        return create(config, Admin::create);
    }

    public Producer<byte[], byte[]> producer(Map<String, Object> overrides) {
        Map<String, Object> config = common();
        config.putAll(overrides);
        return create(config, all -> new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    public Consumer<byte[], byte[]> consumer() {
        return consumer(Map.of());
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> overrides) {
        Map<String, Object> config = common();
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        config.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        config.putAll(overrides);
        return create(
                config, all -> new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    /** Returns a member of a share group (KIP-932). */
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> config) {
        return create(
                shareConsumerSettings(config),
                all -> new KafkaShareConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    /** Returns the settings that every client of this cluster needs, for clients that are created elsewhere. */
    public Map<String, Object> settings() {
        return common();
    }

    /** Returns the settings of {@link #shareConsumer}, for a member in another process. */
    public Map<String, Object> shareConsumerSettings(Map<String, Object> config) {
        Map<String, Object> all = common();
        all.putAll(config);
        return all;
    }

    /** Returns the common settings. Backoffs are short: after a failover a command should go on at once. */
    private Map<String, Object> common() {
        Map<String, Object> config = new HashMap<>(login());
        config.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap());
        config.put(CommonClientConfigs.CLIENT_ID_CONFIG, "barnabas-cli");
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
                config.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, responsiveServers());
            }
            return creation.apply(config);
        } catch (KafkaException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new CommandFailedException(
                    "cannot connect to " + bootstrap()
                            + loginFile()
                                    .map(file -> " with the settings in " + file)
                                    .orElse("") + ": " + Failures.line(cause),
                    e);
        }
    }

    /**
     * Returns the bootstrap servers without those that are silent while another accepts connections, and fails when all refuse
     * them. Kafka's clients would try both kinds until their timeouts, and a person should not have to wait for that.
     */
    String responsiveServers() {
        List<InetSocketAddress> addresses = addresses();
        List<Answer> answers = PortProbe.askAll(addresses);
        if (answers.stream().allMatch(Answer.REFUSED::equals)) {
            throw refused(null);
        }
        if (!answers.contains(Answer.ACCEPTED) || !answers.contains(Answer.NONE)) {
            return bootstrap();
        }
        return IntStream.range(0, addresses.size())
                .filter(i -> answers.get(i) != Answer.NONE)
                .mapToObj(addresses::get)
                .map(address -> Utils.formatAddress(address.getHostString(), address.getPort()))
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Returns the bootstrap servers that may be up, for requests that need no metadata. Their ids are not known. */
    public List<Node> bootstrapNodes() {
        return create(
                common(),
                config -> Stream.of(String.valueOf(config.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG))
                                .split(","))
                        .map(server -> new Node(-1, Utils.getHost(server), Utils.getPort(server)))
                        .toList());
    }

    private List<InetSocketAddress> addresses() {
        return ClientUtils.parseAndValidateAddresses(
                List.of(bootstrap().split(",")), ClientDnsLookup.USE_ALL_DNS_IPS.toString());
    }

    private boolean tls() {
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
                continue;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailedException("interrupted", e);
            }
        }
        return offsets;
    }

    /** Describes all topics, in the order of their names. Those that are deleted meanwhile are left out. */
    public Map<String, TopicDescription> allTopics(Admin admin) {
        Map<String, TopicDescription> topics = new TreeMap<>();
        admin.describeTopics(get(admin.listTopics().names())).topicNameValues().forEach((name, topic) -> {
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
            hasAnswered = true;
            return answer;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof org.apache.kafka.common.errors.TimeoutException) {
                throw noAnswer(e);
            }
            throw new CommandFailedException(Failures.line(e), e);
        } catch (TimeoutException e) {
            throw noAnswer(e);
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

    private CommandFailedException noAnswer(Exception cause) {
        Optional<String> other = tls() ? Optional.empty() : ListenerProbe.otherProtocol(addresses());
        if (other.isPresent()) {
            return new CommandFailedException(other.get(), cause);
        }
        List<InetSocketAddress> refusing = addresses().stream()
                .filter(address -> PortProbe.ask(address) == Answer.REFUSED)
                .toList();
        if (refusing.size() == addresses().size()) {
            return refused(cause);
        }
        return new CommandFailedException(
                "the request to " + bootstrap() + " timed out"
                        + (refusing.isEmpty()
                                ? ": the cluster is busy, or a majority of its nodes is down"
                                : ", and no node accepts clients at "
                                        + refusing.stream()
                                                .map(address -> address.getHostString() + ":" + address.getPort())
                                                .collect(Collectors.joining(" and "))
                                        + ": a majority of the nodes is down, or the cluster is busy")
                        + ". It may still be carried out",
                cause);
    }

    private CommandFailedException refused(@Nullable Exception cause) {
        if (hasAnswered) {
            return new CommandFailedException(
                    "the cluster at " + bootstrap()
                            + " has stopped responding; start its nodes, and run the command again",
                    cause);
        }
        return new CommandFailedException(
                "no cluster answers at " + name()
                        + "; check that its nodes have started, or specify another address with --bootstrap-server"
                        + (givenServers().isPresent() ? "" : ". If you have no cluster yet, run 'barnabas start'"),
                cause);
    }
}
