package io.barnabas.net.common.config;

import static io.barnabas.net.common.config.ValueType.bool;
import static io.barnabas.net.common.config.ValueType.decimal;
import static io.barnabas.net.common.config.ValueType.hostPort;
import static io.barnabas.net.common.config.ValueType.integer;
import static io.barnabas.net.common.config.ValueType.items;
import static io.barnabas.net.common.config.ValueType.list;
import static io.barnabas.net.common.config.ValueType.listOf;
import static io.barnabas.net.common.config.ValueType.longInteger;
import static io.barnabas.net.common.config.ValueType.text;
import static io.barnabas.net.common.config.ValueType.word;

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

    private static final SettingTable NODE = new SettingTable("Node", "");

    public static final Setting<Integer> NODE_ID = NODE.required("node.id", integer(0, 999_999_999), "1", """
            ID of the node. It must be unique in the cluster, and must never be reused for another node.""");
    public static final Setting<String> BROKER_RACK = NODE.optional("broker.rack", text(), "rack-1", """
            Rack or zone of the node. The replicas of a partition are spread across racks.""");
    public static final Setting<String> REPLICA_SELECTOR = NODE.add(
            "replica.selector.class",
            text("an empty value or " + RACK_AWARE, List.of("", RACK_AWARE)::contains),
            "",
            """
            Selects the replica that a consumer fetches from. If empty, consumers fetch from the leader. With Kafka's
            rack-aware selector, a consumer fetches from an in-sync replica whose broker.rack equals its client.rack,
            if there is one.""");
    public static final Setting<List<String>> LOG_DIRS =
            NODE.optional("log.dirs", listOf("a directory", item -> !item.isEmpty()), "../data", """
            Data directories across which replicas are spread, ideally one per disk. Relative paths are resolved
            against the directory of the settings file. Either log.dirs or log.dir is required. Run 'barnabas quorum
            format' once to prepare the directories.""");
    public static final Setting<String> LOG_DIR = NODE.optional("log.dir", directory(), "../data", """
            Data directory, used if log.dirs is not set.""");
    public static final Setting<String> METADATA_LOG_DIR =
            NODE.optional("metadata.log.dir", directory(), "../metadata", """
            Directory in which the metadata quorum stores its data. It can be one of log.dirs or a separate
            directory. If not set, the first of log.dirs is used. The node stops when this directory fails.""");
    public static final Setting<Long> MOVE_BYTES_PER_SECOND =
            NODE.add("replica.alter.log.dirs.io.max.bytes.per.second", longInteger(1), Long.MAX_VALUE, """
            Maximum rate at which a replica is copied when it moves between the log directories of a node. A move
            exceeds it to catch up with producers that write at more than half this rate.""");

    private static final SettingTable QUORUM = new SettingTable("Metadata quorum", "");

    public static final Setting<List<Voter>> QUORUM_VOTERS = QUORUM.required(
            "quorum.voters",
            list(
                    "ID@host:port",
                    item -> Voter.parse(item).filter(voter -> voter.address().isConnectable())),
            "1@127.0.0.1:9192",
            """
            Initial voters of the metadata quorum with the addresses of their metadata Raft servers, such as
            1@node1:9192,2@node2:9192,3@node3:9192. Use the same value on every node of a new cluster. A node that is
            not listed replicates the metadata without voting. Once the cluster exists, the entries only help a node
            to find the others, and do not have to be kept up to date. A node's own entry is the address that the
            node advertises.""");
    public static final Setting<HostPort> RAFT_LISTENER =
            QUORUM.optional("raft.listener", hostPort(), "127.0.0.1:9192", """
            Address on which the metadata Raft server listens. If not set, the node's address in quorum.voters is
            used. Set 0.0.0.0:PORT to listen on all interfaces if /etc/hosts maps the machine's own name to an
            address that other machines cannot reach, as on Debian.""");
    public static final Setting<HostPort> PARTITION_RAFT_LISTENER =
            QUORUM.optional("partition.raft.listener", hostPort(), "127.0.0.1:9193", """
            Address on which the partition Raft server listens. If not set, the node uses the first port after that
            of raft.listener that none of its other listeners uses.""");
    public static final Setting<Integer> ELECTION_TIMEOUT_MIN_MS =
            QUORUM.add("metadata.election.timeout.min.ms", integer(50, DAY_MS), 500, """
            Minimum election timeout of the metadata quorum. A voter becomes a candidate when it has not heard from a
            leader for a random time between the minimum and the maximum.""");
    public static final Setting<Integer> ELECTION_TIMEOUT_MAX_MS =
            QUORUM.add("metadata.election.timeout.max.ms", integer(51, DAY_MS), 1000, """
            Maximum election timeout of the metadata quorum. If the leader changes often, as on an overloaded
            machine, or if round trips are long, the minimum and the maximum increase automatically by a factor of up to eight.""");

    private static final SettingTable CLIENTS = new SettingTable("Client listeners", "");

    public static final Setting<List<ListenerAddress>> LISTENERS = CLIENTS.add(
            "listeners",
            list(
                    "NAME://host:port",
                    item -> ListenerAddress.parse(item)
                            .filter(listener -> listener.address().port() > 0)),
            "PLAINTEXT://127.0.0.1:9092",
            """
            Addresses on which the node accepts clients. The host 0.0.0.0 binds all interfaces and requires
            advertised.listeners. The default serves only this machine. To serve other machines, secure the cluster
            with 'barnabas quorum format --secure'.""");
    public static final Setting<List<ListenerAddress>> ADVERTISED_LISTENERS = CLIENTS.optional(
            "advertised.listeners",
            list(
                    "NAME://host:port",
                    item -> ListenerAddress.parse(item)
                            .filter(listener -> listener.address().isConnectable())),
            "PLAINTEXT://node1:9092",
            """
            Addresses that clients are told to connect to, with the same listener names as in 'listeners'.
            If not set, the node advertises the addresses on which it listens.""");
    public static final Setting<List<String>> LISTENER_SECURITY_PROTOCOL_MAP = CLIENTS.add(
            "listener.security.protocol.map",
            listOf(
                    "NAME:PROTOCOL with PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL",
                    item -> item.matches("[A-Za-z][\\w-]*:(SASL_)?(PLAINTEXT|SSL)")),
            "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
            """
            Security protocol of each listener, by listener name. SSL means TLS encryption, and SASL means
            authentication. A listener that is not listed here must be named after its protocol.""");
    public static final Setting<Integer> NUM_NETWORK_THREADS =
            CLIENTS.add("num.network.threads", integer(1, 1024), 3, """
            Maximum number of lanes (event loops) that serve client connections. If it is not set, a node with more
            lanes raises it to their number.""");
    public static final int MOST_LANES = 32;
    public static final Setting<Integer> NUM_LANES = CLIENTS.add("num.lanes", integer(0, MOST_LANES), 0, """
            Number of lanes, which are the event loops that run the partitions. Each lane has two connections to
            every other node. 0 means one lane for every two CPUs, up to 16. Nodes can have different numbers, but
            equal numbers avoid a handoff between threads.""");
    public static final Setting<Integer> MAX_CONNECTIONS = CLIENTS.add("max.connections", integer(1), 10_000, """
            Maximum number of client connections on all listeners together. At the limit, connections that have not
            sent a request yet are closed to make room for new ones. A low open-file limit reduces the maximum, which
            the node logs at startup. Kafka's default is no limit.""");
    public static final Setting<Integer> MAX_CONNECTIONS_PER_IP =
            CLIENTS.add("max.connections.per.ip", integer(0), Integer.MAX_VALUE, """
            Maximum number of connections from one IP address. Further connections are closed. With 0, only the
            addresses in max.connections.per.ip.overrides can connect.""");
    public static final Setting<List<String>> MAX_CONNECTIONS_PER_IP_OVERRIDES = CLIENTS.add(
            "max.connections.per.ip.overrides",
            items("a comma-separated list of host:number", all -> all.stream().allMatch(NodeKeys::isOverride)),
            "",
            """
            Connection limits for individual addresses, which override max.connections.per.ip. Host names are
            resolved when the setting is read.""");
    public static final Setting<Integer> MAX_CONNECTION_CREATION_RATE =
            CLIENTS.add("max.connection.creation.rate", integer(0), Integer.MAX_VALUE, """
            Maximum number of new connections per second on all listeners together. Further connections wait to be
            accepted. 0 is treated as 1.""");
    public static final Setting<Long> CONNECTIONS_MAX_IDLE_MS =
            CLIENTS.add("connections.max.idle.ms", longInteger(1), 600_000, """
            Idle time after which a connection is closed.""");
    public static final Setting<Integer> SOCKET_REQUEST_MAX_BYTES =
            CLIENTS.add("socket.request.max.bytes", integer(1024), 100 << 20, """
            Maximum size of a request. The node closes a connection that sends a larger request.""");
    public static final Setting<Integer> FETCH_MAX_BYTES = CLIENTS.add("fetch.max.bytes", integer(1024), 55 << 20, """
            Maximum size of a fetch response.""");
    public static final Setting<Integer> FETCH_SESSION_SLOTS =
            CLIENTS.add("max.incremental.fetch.session.cache.slots", integer(0), 1000, """
            Maximum number of incremental fetch sessions that the node keeps.""");

    private static final SettingTable HTTP = new SettingTable("Console and metrics", "");

    public static final Setting<HostPort> HTTP_LISTENER = HTTP.add("http.listener", hostPort(), "127.0.0.1:9090", """
            Address of the console, the HTTP API, /metrics and the health checks. It uses HTTPS if a client listener
            uses SSL, and requires authentication if a client listener uses SASL. If the port is in use, the node
            logs that and runs without HTTP.""");
    public static final Setting<HostPort> SCHEMA_REGISTRY_LISTENER =
            HTTP.optional("schema.registry.listener", hostPort(), "127.0.0.1:8081", """
            Address of the schema registry, with the same encryption and authentication as http.listener. If the port
            is in use, the node logs that and runs without this listener. The registry is always available at
            /schema-registry on http.listener as well.""");
    public static final Setting<List<String>> HTTP_ALLOWED_HOSTS = HTTP.add(
            "http.allowed.hosts",
            items(
                    "a comma-separated list of host names",
                    names -> names.stream().noneMatch(name -> name.contains(":"))),
            "",
            """
            Additional host names under which browsers can open the console when authentication is off. IP addresses,
            names without a dot, private domains and the names in advertised.listeners are always allowed. Under any
            other name, only /health and /metrics are served, which protects against DNS rebinding by other websites.""");
    public static final Setting<Boolean> METRICS_BY_PARTITION = HTTP.add("metrics.by.partition", bool(), true, """
            Whether metrics include series for individual partitions. With many partitions and groups, these can be
            many thousands of series.""");

    private static final SettingTable NEW_TOPICS = new SettingTable("New topics", "");

    public static final Setting<Integer> MUTATION_WINDOWS =
            NEW_TOPICS.add("controller.quota.window.num", integer(1), 11, """
            Number of windows over which a client can accumulate its unused controller_mutation_rate quota.""");
    public static final Setting<Integer> MUTATION_WINDOW_SECONDS =
            NEW_TOPICS.add("controller.quota.window.size.seconds", integer(1), 1, """
            Length of each of the windows that controller.quota.window.num counts.""");
    public static final Setting<Boolean> AUTO_CREATE_TOPICS_ENABLE =
            NEW_TOPICS.add("auto.create.topics.enable", bool(), true, """
            Whether a metadata request for an unknown topic creates the topic, if the client allows it.""");
    public static final Setting<Boolean> DELETE_TOPIC_ENABLE = NEW_TOPICS.add("delete.topic.enable", bool(), true, """
            Whether topics can be deleted. If one node has false, no node deletes a topic. Below feature level 11,
            each node follows only its own file.""");
    public static final Setting<List<ListedTopic>> CREATE_TOPICS = NEW_TOPICS.add(
            "create.topics",
            new ValueType<>(
                    ConfigDef.Type.LIST,
                    "a comma-separated list of NAME:PARTITIONS:REPLICAS or NAME:PARTITIONS:REPLICAS:POLICY, with each"
                            + " topic once; POLICY is compact, delete or compact,delete",
                    ListedTopic::parseAll,
                    topics -> true),
            "",
            """
            Topics that the node creates at each start if they do not exist, such as orders:3:1,prices:1:1:compact.
            Existing topics are not changed. A topic with more replicas than the cluster has nodes is created when
            enough nodes have joined.""");
    public static final Setting<Integer> NUM_PARTITIONS = NEW_TOPICS.add("num.partitions", integer(1, 10_000), 1, """
            Default number of partitions of a new topic.""");
    public static final Setting<Integer> DEFAULT_REPLICATION_FACTOR =
            NEW_TOPICS.add("default.replication.factor", integer(1, Short.MAX_VALUE), 1, """
            Default replication factor of a new topic. With 3, a partition stays available when any one of its nodes
            is down. The default of 1 applies only with default.replication.factor.auto=false.""");
    public static final Setting<Boolean> DEFAULT_REPLICATION_FACTOR_AUTO =
            NEW_TOPICS.add("default.replication.factor.auto", bool(), true, """
            Whether the default replication factor follows the size of the cluster if default.replication.factor is
            not set: one replica per node, up to 3 or up to min.insync.replicas, whichever is greater. Nodes that are
            down are counted, and so are the voters of a new cluster that have not started yet; decommissioned nodes
            are not.""");

    private static final SettingTable STORAGE = new SettingTable("Storage", "");

    public static final Setting<String> LOG_FLUSH = STORAGE.add("log.flush", word("sync", "async"), "sync", """
            Durability of a record when a write with acks=all is acknowledged. With 'sync', a majority of the replicas
            has written the record to disk (fsync). With 'async', a majority has the record in the page cache, as in
            Kafka. A node uses 'async' only if all nodes have agreed on it since that node started.""");
    public static final Setting<Long> LOG_FLUSH_INTERVAL_MS =
            STORAGE.add("log.flush.interval.ms", longInteger(1, Integer.MAX_VALUE), 1000, """
            Interval at which logs are synced to disk with log.flush=async.""");
    public static final Setting<Long> LOG_DISK_RESERVE_BYTES =
            STORAGE.add("log.disk.reserve.bytes", longInteger(-1, 1L << 50), SpaceLimits.AUTOMATIC, """
            Space on the volume of each log directory that is reserved for metadata, elections, transaction markers
            and deletions. Produce requests are rejected when only the reserve is free, until the free space exceeds
            the reserve by a quarter. -1 means an eighth of the volume, but at most 512 MiB. 0 means no reserve.""");
    public static final Setting<Long> LOG_JOURNAL_BYTES =
            STORAGE.add("log.journal.bytes", longInteger(0, JournalConfig.MAX_BYTES), JournalConfig.DEFAULT_BYTES, """
            Maximum size of the journal of each log directory. If it is not set, the journal may have 128 MiB for each
            lane, up to a quarter of the heap, and grows further when checkpoints do not end in time, to 1 GiB at most.
            Any value that you set, also the default, prevents that. A journal starts at 2 MiB, even if this value is
            smaller. One fsync of the journal makes the small batches of all partitions durable. A larger journal
            needs fewer checkpoints, but takes longer to replay after a crash. With 0, no journal is written and each
            partition syncs its own segment; once the node has started with 0 and all its replicas work, you can
            delete the journal directory. A larger journal shrinks with the first small write after a restart.""");
    public static final Setting<Boolean> LOG_FOLLOWER_EVICT =
            STORAGE.add("log.follower.cache.evict", bool(), true, """
            Whether followers evict synced records from the page cache, which leaves more of the cache to leaders.
            Followers keep the last megabyte of each segment, and all records of compacted topics and of replicas
            that consumers fetch from. After a leader change, a consumer that is further behind reads from disk.
            Applies only on Linux.""");
    public static final Setting<Long> LOG_INDEX_CACHE_BYTES =
            STORAGE.add("log.index.cache.bytes", longInteger(1 << 20), 32 << 20, """
            Memory for the index of all partitions. It holds cached blocks, and entries that have not been written to
            a file yet.""");
    public static final Setting<Long> LOG_INDEX_WRITE_BUFFER_BYTES =
            STORAGE.add("log.index.write.buffer.bytes", longInteger(256 << 10), 8 << 20, """
            Part of log.index.cache.bytes for entries that have not been written to a file yet. After a crash, these
            entries are rebuilt from the segments.""");
    public static final Setting<Long> LOG_INDEX_REBUILD_BYTES_PER_SECOND =
            STORAGE.add("log.index.rebuild.bytes.per.second", longInteger(1024), 64 << 20, """
            Rate at which segments are read in the background to rebuild lost index entries.""");
    public static final Setting<Long> LOG_RETENTION_CHECK_INTERVAL_MS =
            STORAGE.add("log.retention.check.interval.ms", longInteger(1, Integer.MAX_VALUE), 300_000, """
            Interval at which leaders check for segments to delete according to retention.ms and retention.bytes.""");
    public static final Setting<Long> LOG_SCRUB_BYTES_PER_SECOND =
            STORAGE.add("log.scrub.bytes.per.second", longInteger(0), 8 << 20, """
            Rate at which segments are read in the background to detect corruption and to compare replicas,
            for all replicas together. 0 disables this scrubbing.""");
    public static final Setting<Integer> LOG_SCRUB_INTERVAL_HOURS =
            STORAGE.add("log.scrub.interval.hours", integer(1), 168, """
            Time after which an intact segment is checked for corruption again, and replicas are compared again.""");
    public static final Setting<Boolean> LOG_CLEANER_ENABLE = STORAGE.add("log.cleaner.enable", bool(), true, """
            Whether topics with cleanup.policy=compact are compacted.""");
    public static final Setting<Long> LOG_CLEANER_BACKOFF_MS =
            STORAGE.add("log.cleaner.backoff.ms", longInteger(1, Integer.MAX_VALUE), 15_000, """
            Time that compaction waits when no log needs to be compacted.""");
    public static final Setting<Long> LOG_CLEANER_DEDUPE_BUFFER_SIZE =
            STORAGE.add("log.cleaner.dedupe.buffer.size", longInteger(1 << 20), 128 << 20, """
            Off-heap memory, in bytes, for the keys of each log that is being compacted. Each key takes 24 bytes. If
            the keys do not fit, compaction takes several passes. A node compacts one log at a time for every four
            processors and each GiB of heap, and at most four. It compacts as many in the remote storage.""");
    public static final Setting<Double> LOG_CLEANER_IO_MAX_BYTES_PER_SECOND = STORAGE.add(
            "log.cleaner.io.max.bytes.per.second",
            decimal("a number above 0", value -> value > 0),
            Double.MAX_VALUE,
            """
            Maximum rate at which compaction reads and writes.""");

    public static final Setting<Long> REMOTE_COPY_BYTES_PER_SECOND =
            STORAGE.add("remote.log.manager.copy.max.bytes.per.second", longInteger(1), Long.MAX_VALUE, """
            Maximum rate at which the node uploads to remote storage, averaged over whole segments.""");

    private static final SettingTable PRODUCERS = new SettingTable("Producers and transactions", "");

    public static final Setting<Integer> PRODUCER_ID_EXPIRATION_MS =
            PRODUCERS.add("producer.id.expiration.ms", integer(1), DAY_MS, """
            Time after which the state of an idle idempotent producer expires.""");
    public static final Setting<Integer> TRANSACTION_MAX_TIMEOUT_MS =
            PRODUCERS.add("transaction.max.timeout.ms", integer(1), TransactionSettings.DEFAULT.maxTimeoutMs(), """
            Maximum transaction.timeout.ms that a producer can request. A transaction that exceeds its own timeout is
            aborted.""");
    public static final Setting<Integer> TRANSACTIONAL_ID_EXPIRATION_MS = PRODUCERS.add(
            "transactional.id.expiration.ms", integer(1), TransactionSettings.DEFAULT.idExpirationMs(), """
            Time after which an unused transactional ID expires.""");

    private static final SettingTable REPLICATION = new SettingTable("Replication and failure detection", "");

    public static final Setting<Long> REPLICA_LAG_TIME_MAX_MS =
            REPLICATION.add("replica.lag.time.max.ms", longInteger(100), 10_000, """
            Time after which a replica that lags, or whose node is down, is removed from the ISR. The replica
            rejoins the ISR when it has caught up. Lag never removes the last second copy. A leader that all of several
            followers lag behind transfers its leadership.""");
    public static final Setting<Long> REPLICA_CATCHUP_BYTES_PER_SECOND =
            REPLICATION.add("replica.catchup.bytes.per.second", longInteger(0), 100 << 20, """
            Maximum total rate at which this node sends their backlog to replicas that are new or far behind. The
            records that producers write meanwhile come on top of it. 0 means no limit.""");
    public static final Setting<Integer> PARTITION_NODE_TIMEOUT_MS =
            REPLICATION.add("partition.node.timeout.ms", integer(100, DAY_MS), 1000, """
            Time without a heartbeat from a node after which the partitions that it leads elect new leaders. A node
            whose process has exited is detected immediately. A smaller value makes failover faster, but causes more
            unnecessary elections on a busy machine. On a node with more than 20,000 replicas, the timeout grows in
            proportion to their number. Six round-trip times are added. A leader that commits nothing steps down
            after five times this value, but not before 5 s.""");
    public static final Setting<Integer> BROKER_HEARTBEAT_INTERVAL_MS =
            REPLICATION.add("broker.heartbeat.interval.ms", integer(10, DAY_MS), 500, """
            Interval at which the node sends heartbeats to the metadata quorum.""");
    public static final Setting<Integer> BROKER_SESSION_TIMEOUT_MS =
            REPLICATION.add("broker.session.timeout.ms", integer(100, DAY_MS), 3000, """
            Time without a heartbeat after which the metadata quorum fences a node. Clients are no longer directed to
            a fenced node, and its groups and leaderships move to other nodes. A node whose process has exited is fenced
            immediately. Partitions elect new leaders earlier, after partition.node.timeout.ms.""");
    public static final Setting<Boolean> AUTO_LEADER_REBALANCE_ENABLE =
            REPLICATION.add("auto.leader.rebalance.enable", bool(), true, """
            Whether leadership returns to the preferred replicas automatically.""");
    public static final Setting<Long> LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS =
            REPLICATION.add("leader.imbalance.check.interval.seconds", longInteger(1, Integer.MAX_VALUE), 300, """
            Interval at which a node checks whether it leads partitions for which it is not the preferred replica. \
            It returns them over a tenth of this time, at most 30 s, and not to a node that has run for less than that.""");

    private static final List<SettingTable> TABLES = List.of(
            NODE,
            QUORUM,
            SecurityKeys.RAFT_TLS,
            CLIENTS,
            SecurityKeys.TLS,
            SecurityKeys.LOGINS,
            SecurityKeys.SIGN_IN,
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
    public static List<SettingTable> tables() {
        return TABLES;
    }

    /** All settings by name. */
    public static Map<String, Setting<?>> all() {
        return Collections.unmodifiableMap(ALL);
    }
}
