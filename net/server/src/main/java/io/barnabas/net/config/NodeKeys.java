package io.barnabas.net.config;

import static io.barnabas.net.config.ValueType.bool;
import static io.barnabas.net.config.ValueType.decimal;
import static io.barnabas.net.config.ValueType.hostPort;
import static io.barnabas.net.config.ValueType.integer;
import static io.barnabas.net.config.ValueType.items;
import static io.barnabas.net.config.ValueType.list;
import static io.barnabas.net.config.ValueType.listOf;
import static io.barnabas.net.config.ValueType.longInteger;
import static io.barnabas.net.config.ValueType.text;
import static io.barnabas.net.config.ValueType.word;

import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;

/** The settings in {@code node.properties}. Defaults are Kafka's unless the description says otherwise. */
public final class NodeKeys {

    private static final int DAY_MS = 86_400_000;
    private static final String RACK_AWARE = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    private static final SettingTable NODE = new SettingTable("The node", "");

    public static final Setting<Integer> NODE_ID = NODE.required("node.id", integer(0, 999_999_999), "1", """
            Number of the node, unique in the cluster and never given to another node.""");
    public static final Setting<String> BROKER_RACK = NODE.optional("broker.rack", text(), "rack-1", """
            Rack or zone of the node. The replicas of a partition are spread over racks.""");
    public static final Setting<String> REPLICA_SELECTOR = NODE.add(
            "replica.selector.class", text("nothing, or " + RACK_AWARE, List.of("", RACK_AWARE)::contains), "", """
            Choice of the replica that a consumer reads from. Empty: the leader. With the name of Kafka's class: a replica of
            the ISR whose broker.rack is the consumer's client.rack, if there is one.""");
    public static final Setting<List<String>> LOG_DIRS =
            NODE.optional("log.dirs", listOf("a directory", item -> !item.isEmpty()), "../data", """
            Data directories, over which replicas are spread, best each on a disk of its own. Relative paths begin at the
            directory of the settings file. One of log.dirs and log.dir is required. 'barnabas quorum format' prepares the
            directories once.""");
    public static final Setting<String> LOG_DIR = NODE.optional("log.dir", directory(), "../data", """
            Data directory, when log.dirs is not set.""");
    public static final Setting<String> METADATA_LOG_DIR =
            NODE.optional("metadata.log.dir", directory(), "../metadata", """
            Directory of the metadata quorum's storage, one of log.dirs or another. Not set: the first of log.dirs. The node
            stops when this directory fails.""");
    public static final Setting<Long> MOVE_BYTES_PER_SECOND =
            NODE.add("replica.alter.log.dirs.io.max.bytes.per.second", longInteger(1), Long.MAX_VALUE, """
            Limit for copying a replica that moves to another of log.dirs.""");

    private static final SettingTable QUORUM = new SettingTable("The metadata quorum", "");

    public static final Setting<List<Voter>> QUORUM_VOTERS = QUORUM.required(
            "quorum.voters",
            list(
                    "ID@host:port",
                    item -> Voter.parse(item).filter(voter -> voter.address().isConnectable())),
            "1@127.0.0.1:9192",
            """
            Voters of the metadata quorum of a new cluster with the addresses of their metadata Raft servers, the same on
            every node: 1@node1:9192,2@node2:9192,3@node3:9192. A node that is not among them follows. Once the cluster
            exists, the entries only say where to look for nodes, and need not be kept up to date; a node's own entry is the
            address that it announces.""");
    public static final Setting<HostPort> RAFT_LISTENER =
            QUORUM.optional("raft.listener", hostPort(), "127.0.0.1:9192", """
            Address where the metadata Raft server listens. Not set: the node's address in quorum.voters. Set 0.0.0.0:PORT to
            listen on every interface where /etc/hosts gives the machine's own name an address that other machines do not
            reach, as on Debian.""");
    public static final Setting<HostPort> PARTITION_RAFT_LISTENER =
            QUORUM.optional("partition.raft.listener", hostPort(), "127.0.0.1:9193", """
            Address where the partition Raft server listens. Not set: the next port after that of raft.listener that no other
            listener of the node has.""");
    public static final Setting<Integer> ELECTION_TIMEOUT_MIN_MS =
            QUORUM.add("metadata.election.timeout.min.ms", integer(50, DAY_MS), 500, """
            Shortest election timeout of the metadata quorum. A voter that hears no leader for a random time between the
            shortest and the longest becomes a candidate.""");
    public static final Setting<Integer> ELECTION_TIMEOUT_MAX_MS =
            QUORUM.add("metadata.election.timeout.max.ms", integer(51, DAY_MS), 1000, """
            Longest election timeout of the metadata quorum. When leaders do not last, as on a very busy machine, both limits
            grow by themselves, up to eight times.""");

    private static final SettingTable CLIENTS = new SettingTable("Listeners for clients", "");

    public static final Setting<List<ListenerAddress>> LISTENERS = CLIENTS.add(
            "listeners",
            list(
                    "NAME://host:port",
                    item -> ListenerAddress.parse(item)
                            .filter(listener -> listener.address().port() > 0)),
            "PLAINTEXT://127.0.0.1:9092",
            """
            Addresses where clients connect. Host 0.0.0.0 binds every interface and needs advertised.listeners. The default
            serves this machine only; to serve others, make the cluster secure with 'barnabas quorum format --secure'.""");
    public static final Setting<List<ListenerAddress>> ADVERTISED_LISTENERS = CLIENTS.optional(
            "advertised.listeners",
            list(
                    "NAME://host:port",
                    item -> ListenerAddress.parse(item)
                            .filter(listener -> listener.address().isConnectable())),
            "PLAINTEXT://node1:9092",
            """
            Addresses that clients are told to connect to, for the same names as listeners. Not set: the listeners
            themselves.""");
    public static final Setting<List<String>> LISTENER_SECURITY_PROTOCOL_MAP = CLIENTS.add(
            "listener.security.protocol.map",
            listOf(
                    "NAME:PROTOCOL with PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL",
                    item -> item.matches("[A-Za-z][\\w-]*:(SASL_)?(PLAINTEXT|SSL)")),
            "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
            """
            Security protocol of each listener, by its name: encrypted with SSL, with a login with SASL. A name that is
            missing here must be that of a protocol itself.""");
    public static final Setting<Integer> NUM_NETWORK_THREADS =
            CLIENTS.add("num.network.threads", integer(1, 1024), 3, """
            The most lanes that serve connections of clients. On a machine with many lanes, set it to num.lanes.""");
    public static final Setting<Integer> NUM_LANES = CLIENTS.add("num.lanes", integer(0, 32), 0, """
            Event loops that run the partitions. Each has two connections to each other node. With 0 there is one for every two
            processors, at most 16. Nodes may differ, but equal numbers save a hand-over between threads.""");
    public static final Setting<Integer> MAX_CONNECTIONS = CLIENTS.add("max.connections", integer(1), 10_000, """
            Connections of clients at one time, on all listeners together. Beyond that, those that have not sent a request yet
            are closed for new ones. A low limit of open files allows fewer, which the log says at the start. Kafka's own
            default is no limit.""");
    public static final Setting<Integer> MAX_CONNECTIONS_PER_IP =
            CLIENTS.add("max.connections.per.ip", integer(0), Integer.MAX_VALUE, """
            Connections from one address at one time; further ones are closed. With 0 only the addresses in
            max.connections.per.ip.overrides may connect.""");
    public static final Setting<List<String>> MAX_CONNECTIONS_PER_IP_OVERRIDES = CLIENTS.add(
            "max.connections.per.ip.overrides",
            items(
                    "host:number, or several with commas between",
                    all -> all.stream().allMatch(NodeKeys::isOverride)),
            "",
            """
            Limits of single addresses in place of max.connections.per.ip. Host names are looked up when the setting is read.""");
    public static final Setting<Integer> MAX_CONNECTION_CREATION_RATE =
            CLIENTS.add("max.connection.creation.rate", integer(0), Integer.MAX_VALUE, """
            New connections a second, on all listeners together; further ones wait to be accepted. 0 counts as 1.""");
    public static final Setting<Long> CONNECTIONS_MAX_IDLE_MS =
            CLIENTS.add("connections.max.idle.ms", longInteger(1), 600_000, """
            Idle time after which a connection is closed.""");
    public static final Setting<Integer> SOCKET_REQUEST_MAX_BYTES =
            CLIENTS.add("socket.request.max.bytes", integer(1024), 100 << 20, """
            Size of the largest request. A larger one closes the connection.""");
    public static final Setting<Integer> FETCH_MAX_BYTES = CLIENTS.add("fetch.max.bytes", integer(1024), 55 << 20, """
            Size of the largest fetch response.""");
    public static final Setting<Integer> FETCH_SESSION_SLOTS =
            CLIENTS.add("max.incremental.fetch.session.cache.slots", integer(0), 1000, """
            Fetch sessions that the node keeps.""");

    private static final SettingTable HTTP = new SettingTable("Console and metrics", "");

    public static final Setting<HostPort> HTTP_LISTENER = HTTP.add("http.listener", hostPort(), "127.0.0.1:9090", """
            Address of the console, /metrics, /health/live and /health/ready. It is encrypted when a listener for clients has
            SSL, and asks for a login when one has SASL. When the port is taken, the node goes on without it, and says so.""");
    public static final Setting<HostPort> SCHEMA_REGISTRY_LISTENER =
            HTTP.optional("schema.registry.listener", hostPort(), "127.0.0.1:8081", """
            Address of the schema registry, with the encryption and the logins of http.listener. When the port is taken, the
            node goes on without it, and says so. Set or not, the registry is also at /schema-registry of http.listener.""");
    public static final Setting<List<String>> HTTP_ALLOWED_HOSTS = HTTP.add(
            "http.allowed.hosts",
            items("names with commas between", names -> names.stream().noneMatch(name -> name.contains(":"))),
            "",
            """
            Names under which browsers may ask for the console when nobody logs in, beside addresses, names without a dot,
            private domains and the names in advertised.listeners. Under other names only /health and /metrics are served: a
            foreign web page could have chosen them to read what is here.""");
    public static final Setting<Boolean> METRICS_BY_PARTITION = HTTP.add("metrics.by.partition", bool(), true, """
            Whether metrics have series for each partition. A thousand partitions and ten groups are thousands of them.""");

    private static final SettingTable NEW_TOPICS = new SettingTable("New topics", "");

    public static final Setting<Integer> MUTATION_WINDOWS =
            NEW_TOPICS.add("controller.quota.window.num", integer(1), 11, """
            Number of windows for which a client saves up its unused quota controller_mutation_rate.""");
    public static final Setting<Integer> MUTATION_WINDOW_SECONDS =
            NEW_TOPICS.add("controller.quota.window.size.seconds", integer(1), 1, """
            Length of one of the windows of controller.quota.window.num.""");
    public static final Setting<Boolean> AUTO_CREATE_TOPICS_ENABLE =
            NEW_TOPICS.add("auto.create.topics.enable", bool(), true, """
            Whether a metadata request for an unknown topic creates it, when the client allows that.""");
    public static final Setting<List<ListedTopic>> CREATE_TOPICS = NEW_TOPICS.add(
            "create.topics",
            new ValueType<>(
                    ConfigDef.Type.LIST,
                    "NAME:PARTITIONS:REPLICAS or NAME:PARTITIONS:REPLICAS:POLICY, with commas between topics and each"
                            + " topic once; POLICY is compact, delete or compact,delete",
                    ListedTopic::parseAll,
                    topics -> true),
            "",
            """
            Topics that the node creates at each start if they do not exist, such as orders:3:1,prices:1:1:compact. Existing
            topics are not changed. A topic with more replicas than the cluster has nodes is created when enough have joined.""");
    public static final Setting<Integer> NUM_PARTITIONS = NEW_TOPICS.add("num.partitions", integer(1, 10_000), 1, """
            Partitions of a topic that is created without a number of them.""");
    public static final Setting<Integer> DEFAULT_REPLICATION_FACTOR =
            NEW_TOPICS.add("default.replication.factor", integer(1, Short.MAX_VALUE), 1, """
            Replicas of each partition of a topic that is created without a number of them. With 3, a partition goes on
            without any one of its nodes.""");
    public static final Setting<Boolean> DEFAULT_REPLICATION_FACTOR_AUTO =
            NEW_TOPICS.add("default.replication.factor.auto", bool(), false, """
            Whether default.replication.factor follows the size of the cluster while it is not set: one replica for each node, up
            to 3, or up to min.insync.replicas if that is more. Nodes that are down count, decommissioned ones do not.
            'barnabas start' turns this on.""");

    private static final SettingTable STORAGE = new SettingTable("Storage", "");

    public static final Setting<String> LOG_FLUSH = STORAGE.add("log.flush", word("sync", "async"), "sync", """
            Durability of a record when acks=all is answered. sync: a majority of the replicas has it on disk (fsync). async: a
            majority has it in the page cache, as with Kafka.""");
    public static final Setting<Long> LOG_FLUSH_INTERVAL_MS =
            STORAGE.add("log.flush.interval.ms", longInteger(1, Integer.MAX_VALUE), 1000, """
            Interval at which the page cache's part of the logs is synced to disk with log.flush=async.""");
    public static final Setting<Long> LOG_DISK_RESERVE_BYTES =
            STORAGE.add("log.disk.reserve.bytes", longInteger(-1, 1L << 50), SpaceLimits.AUTOMATIC, """
            Space on the volume of each log directory that is kept for the metadata, elections, transaction markers and
            deletions. Producers are refused when only this is free, until a quarter more is. -1 for an eighth of the volume,
            but at most 512 MiB; 0 for no reserve.""");
    public static final Setting<Long> LOG_JOURNAL_BYTES =
            STORAGE.add("log.journal.bytes", longInteger(0, 1L << 30), JournalConfig.DEFAULT_BYTES, """
            Size to which the journal of each log directory may grow; it begins with 2 MiB, also if the value is less. One
            fsync of the journal makes the small batches of all partitions durable. A larger one needs fewer checkpoints, and
            takes longer to replay after a crash. With 0 no journal is written, and each partition syncs its own segment;
            journal/ may then be deleted after a clean stop.""");
    public static final Setting<Boolean> LOG_FOLLOWER_EVICT =
            STORAGE.add("log.follower.cache.evict", bool(), true, """
            Whether followers remove synced records from the page cache, which leaves it to the leaders' records. They keep the
            last megabyte of each segment, and all records of compacted topics and of replicas that consumers fetch from. After a change of
            the leader, a consumer that is further behind reads from the disk. Only on Linux.""");
    public static final Setting<Long> LOG_INDEX_CACHE_BYTES =
            STORAGE.add("log.index.cache.bytes", longInteger(1 << 20), 32 << 20, """
            Memory for the index of all partitions: blocks that were read, and entries that are not in a file yet.""");
    public static final Setting<Long> LOG_INDEX_WRITE_BUFFER_BYTES =
            STORAGE.add("log.index.write.buffer.bytes", longInteger(256 << 10), 8 << 20, """
            Part of log.index.cache.bytes for entries that are not in a file yet. After a crash these are read from the
            segments again.""");
    public static final Setting<Long> LOG_INDEX_REBUILD_BYTES_PER_SECOND =
            STORAGE.add("log.index.rebuild.bytes.per.second", longInteger(1024), 64 << 20, """
            Rate at which segments are read in the background to restore lost index entries.""");
    public static final Setting<Long> LOG_RETENTION_CHECK_INTERVAL_MS =
            STORAGE.add("log.retention.check.interval.ms", longInteger(1, Integer.MAX_VALUE), 300_000, """
            Interval at which leaders look for segments to delete by retention.ms and retention.bytes.""");
    public static final Setting<Long> LOG_SCRUB_BYTES_PER_SECOND =
            STORAGE.add("log.scrub.bytes.per.second", longInteger(0), 8 << 20, """
            Rate at which segments are read in the background to find damaged data, for all replicas together; 0 to not
            read them.""");
    public static final Setting<Integer> LOG_SCRUB_INTERVAL_HOURS =
            STORAGE.add("log.scrub.interval.hours", integer(1), 168, """
            Time after which undamaged segments are read for damage again.""");
    public static final Setting<Boolean> LOG_CLEANER_ENABLE = STORAGE.add("log.cleaner.enable", bool(), true, """
            Whether topics with cleanup.policy=compact are compacted.""");
    public static final Setting<Long> LOG_CLEANER_BACKOFF_MS =
            STORAGE.add("log.cleaner.backoff.ms", longInteger(1, Integer.MAX_VALUE), 15_000, """
            Pause of compaction when no log is dirty enough.""");
    public static final Setting<Long> LOG_CLEANER_DEDUPE_BUFFER_SIZE =
            STORAGE.add("log.cleaner.dedupe.buffer.size", longInteger(1 << 20), 128 << 20, """
            Memory outside the heap for the keys of the log that is being compacted, 24 bytes for each. With more keys
            compaction takes more passes.""");
    public static final Setting<Double> LOG_CLEANER_IO_MAX_BYTES_PER_SECOND = STORAGE.add(
            "log.cleaner.io.max.bytes.per.second",
            decimal("a number above 0", value -> value > 0),
            Double.MAX_VALUE,
            """
            Limit for what compaction reads and writes in a second.""");

    private static final SettingTable PRODUCERS = new SettingTable("Producers and transactions", "");

    public static final Setting<Integer> PRODUCER_ID_EXPIRATION_MS =
            PRODUCERS.add("producer.id.expiration.ms", integer(1), DAY_MS, """
            Time after which an idle idempotent producer is forgotten.""");
    public static final Setting<Integer> TRANSACTION_MAX_TIMEOUT_MS =
            PRODUCERS.add("transaction.max.timeout.ms", integer(1), TransactionSettings.DEFAULT.maxTimeoutMs(), """
            Longest transaction.timeout.ms that a producer may ask for. A transaction that takes longer than its own timeout is
            aborted.""");
    public static final Setting<Integer> TRANSACTIONAL_ID_EXPIRATION_MS = PRODUCERS.add(
            "transactional.id.expiration.ms", integer(1), TransactionSettings.DEFAULT.idExpirationMs(), """
            Time after which an unused transactional id is forgotten.""");

    private static final SettingTable REPLICATION = new SettingTable("Replication and failure detection", "");

    public static final Setting<Long> REPLICA_LAG_TIME_MAX_MS =
            REPLICATION.add("replica.lag.time.max.ms", longInteger(100), 10_000, """
            Time after which a replica that does not keep up, or whose node is away, leaves the ISR. The partition goes on with
            the others, also when more of them are lost. The replica joins the ISR again when it has all records.""");
    public static final Setting<Long> REPLICA_CATCHUP_BYTES_PER_SECOND =
            REPLICATION.add("replica.catchup.bytes.per.second", longInteger(0), 100 << 20, """
            Rate at which this node sends its logs to replicas that are new or far behind, all together; 0 for no limit.""");
    public static final Setting<Integer> PARTITION_NODE_TIMEOUT_MS =
            REPLICATION.add("partition.node.timeout.ms", integer(100, DAY_MS), 1000, """
            Time without a heartbeat after which the partitions that a node leads elect new leaders. A node whose process has
            ended is noticed at once. A smaller value fails over sooner, and more often without need on a busy machine.
            On a node with more than 20,000 replicas the time grows in proportion to their number.""");
    public static final Setting<Integer> BROKER_HEARTBEAT_INTERVAL_MS =
            REPLICATION.add("broker.heartbeat.interval.ms", integer(10, DAY_MS), 500, """
            Interval of the node's heartbeats to the metadata quorum.""");
    public static final Setting<Integer> BROKER_SESSION_TIMEOUT_MS =
            REPLICATION.add("broker.session.timeout.ms", integer(100, DAY_MS), 3000, """
            Time without a heartbeat after which the metadata quorum fences a node: clients are not sent there any more, and
            its groups get other coordinators. A node whose process has ended is fenced at once. Partitions elect new leaders
            long before, after partition.node.timeout.ms.""");
    public static final Setting<Boolean> AUTO_LEADER_REBALANCE_ENABLE =
            REPLICATION.add("auto.leader.rebalance.enable", bool(), true, """
            Whether leadership returns to the preferred replicas by itself.""");
    public static final Setting<Long> LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS =
            REPLICATION.add("leader.imbalance.check.interval.seconds", longInteger(1, Integer.MAX_VALUE), 300, """
            Interval at which a node looks for partitions that it leads while another replica is preferred.""");

    private static final List<SettingTable> TABLES = List.of(
            NODE,
            QUORUM,
            SecurityKeys.RAFT_TLS,
            CLIENTS,
            SecurityKeys.TLS,
            SecurityKeys.LOGINS,
            SecurityKeys.ACCESS,
            HTTP,
            NEW_TOPICS,
            TopicConfigs.DEFAULTS,
            STORAGE,
            REPLICATION,
            BalanceKeys.BALANCING,
            LinkKeys.LINKS,
            PRODUCERS,
            GroupConfigs.COORDINATOR,
            GroupConfigs.STREAMS_GROUPS,
            GroupConfigs.SHARE_GROUPS);

    private static final Map<String, Setting<?>> ALL = new LinkedHashMap<>();

    static {
        TABLES.forEach(table -> ALL.putAll(table.settings()));
    }

    private NodeKeys() {}

    private static boolean isOverride(String item) {
        int colon = item.lastIndexOf(':');
        return colon > 0 && Integer.parseInt(item.substring(colon + 1).strip()) >= 0;
    }

    /** Returns why no client could connect with these settings; empty when some can. */
    public static Optional<String> lockout(Map<String, String> settings) {
        return MAX_CONNECTIONS_PER_IP.in(settings) == 0
                        && MAX_CONNECTIONS_PER_IP_OVERRIDES.in(settings).isEmpty()
                ? Optional.of(MAX_CONNECTIONS_PER_IP.refused(
                        0, "no client could connect without " + MAX_CONNECTIONS_PER_IP_OVERRIDES.name()))
                : Optional.empty();
    }

    private static ValueType<String> directory() {
        return text("one directory", value -> !value.isEmpty() && value.indexOf(',') < 0);
    }

    /** All settings by subject, in the order in which they are explained to people. */
    static List<SettingTable> tables() {
        return TABLES;
    }

    /** All settings by name. */
    public static Map<String, Setting<?>> all() {
        return Collections.unmodifiableMap(ALL);
    }
}
