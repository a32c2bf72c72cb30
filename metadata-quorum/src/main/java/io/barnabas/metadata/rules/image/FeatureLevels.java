package io.barnabas.metadata.rules.image;

/**
 * The feature levels that this release can run at. {@link MetadataImage#featureLevel} is the one that a cluster has
 * agreed on: until it is raised, nodes write nothing that a release of the level before cannot read.
 */
public final class FeatureLevels {

    /** The feature's name in Kafka's feature list (KIP-584). */
    public static final String NAME = "barnabas.metadata.version";

    public static final int OLDEST = 1;
    public static final int NEWEST = 11;

    /**
     * The level of the previous release, beside which this one runs. Data of a lower level opens, but is neither served nor changed
     * until the level is raised. So only the replay of the metadata log, and the readers of stored data, know the lower levels.
     */
    public static final int PREVIOUS = 10;

    private FeatureLevels() {}

    /** A feature that a cluster has from a certain level on. */
    public enum Feature {
        /** A failed replica may go on with what is left of its files, when its partition has no other. */
        RECOVERY_OF_FAILED_REPLICAS(2, "recovery of partitions whose replicas have all failed"),
        /**
         * A replica whose log lacks records that it held durably does not run. Earlier releases do not keep track of
         * such records.
         */
        RECOVERY_POINTS(2, "detection of log files that are missing from a replica"),
        /** Settings of one node or of all, and subscriptions to client metrics, are kept in the metadata. */
        DYNAMIC_SETTINGS(3, "settings that change while nodes run"),
        /** Leaders send consumers to followers (KIP-392), which earlier releases would send back. */
        FOLLOWER_FETCHING(3, "consumers that read in their own rack"),
        /** Groups of Kafka Streams' own protocol (KIP-1071). */
        STREAMS_GROUPS(3, "Streams groups"),
        /** Delegation tokens are kept in the metadata. */
        DELEGATION_TOKENS(3, "delegation tokens"),
        /** Local logs may begin after their partition does, which earlier releases would take for deleted records. */
        TIERED_STORAGE(4, "tiered storage and backups"),
        /**
         * The metadata has the log start offset of each tiered partition, so that missing objects are noticed, and a
         * recovered partition takes its records back from the bucket. Manifests list earlier log start offsets.
         */
        TIERED_LOG_STATE(5, "detection of missing objects, and recovery of partitions from remote storage"),
        /** After a crash, acknowledged batches may be only in the journal, which earlier releases do not replay. */
        JOURNAL(6, "one fsync for the small batches of all partitions on a disk"),
        /** One frame between nodes carries the messages of many partitions. */
        ROUND_FRAMES(6, "one frame between nodes for many partitions"),
        /** The reply to the creation of a large topic does not list its partitions, which earlier releases expect. */
        LARGE_TOPICS(6, "faster creation of topics with many partitions"),
        /** A replica without batches may have no files, which earlier releases would take for lost ones. */
        FILES_ON_FIRST_WRITE(6, "partitions that have no files until they are written"),
        /** The metadata has the highest node id that was reserved or unregistered. */
        NODE_IDS(7, "automatic ids for nodes that join with one command"),
        /** Earlier releases read {@code default.replication.factor} from their file only. */
        DYNAMIC_REPLICATION_FACTOR(7, "a default replication factor that changes while nodes run"),
        /** The metadata has the balancer's requests, the partitions that were moved by hand, and the history of moves. */
        BALANCING(7, "balancing and healing"),
        /** Nodes connect only within one recovery epoch, which earlier releases would ignore. */
        QUORUM_RECOVERY(7, "recovery of the metadata quorum by one command"),
        /** Values in the group store begin with their offset in that topic, which earlier releases cannot read. */
        OFFSETS_TOPIC(7, "the topic __consumer_offsets"),
        /** A command that changes a topic with {@code delay.enable} also changes its schedule topic. */
        DELAYED_DELIVERY(8, "delayed delivery"),
        /** Remote segments may have key filters before their index, which earlier releases would not find then. */
        KEY_FILTERS(8, "key filters"),
        /** The metadata has links, and their mirror topics. */
        LINKS(8, "links that mirror another cluster"),
        /** The metadata lists the topics that were deleted last. */
        DELETED_TOPICS(9, "erasure of topics that were deleted while a node was down"),
        /** A registration gives a lost member back to its partition, which earlier releases would replace. */
        RETURNING_DISKS(9, "replicas that resume when a missing disk returns"),
        /** Producer snapshots have each producer's last batches under former leaders. */
        FORMER_BATCHES(9, "detection of duplicates across a leader change followed by a restart"),
        /** Recovery points have the high watermark, which earlier releases would not lower when they truncate a log. */
        STORED_HIGH_WATERMARKS(9, "high watermarks that survive a crash"),
        /** Producer snapshots leave out the producers that were evicted from the heap to files of their own. */
        EVICTED_PRODUCERS(9, "fast snapshots and restarts of partitions with very many producers"),
        /** A move of the balancer can change its target, where earlier releases can only revert all of it. */
        PARTIAL_MOVES(9, "moves that continue when one of their new replicas fails"),
        /** Earlier releases would skip a stored record whose delay has a fraction of a millisecond. */
        FRACTIONAL_DELAYS(9, "delays with fractions of a millisecond"),
        /** A schedule topic may have several open intents for a partition. Earlier releases would see only the first. */
        QUEUED_INTENTS(9, "faster delivery of records that are scheduled in transactions"),
        /** The stored delivery counts of share groups mark rejected records that wait for their dead letters. */
        REJECTED_RECORDS(9, "dead letters of rejected records that are retried after a change of leader"),
        /** Recovery epochs have ancestors, and the metadata has commands that begin a new history. */
        HISTORIES(9, "precautions after a recovery, a failover or a restore"),
        /** Nodes probe each other's ports, which earlier releases do not answer. */
        NETWORK_PROBES(9, "detection of failed routes between nodes"),
        /** A leader stores when it last compared the replicas of its partition. */
        COMPARISON_TIMES(10, "comparisons of replicas that are not repeated after each restart"),
        /** Topics store their {@link OffsetMarks#GIVEN_UP} offsets, and links the position of their source's metadata. */
        SOURCE_LOSSES(10, "standbys that keep what their source has lost"),
        /** The manifest of a tiered partition keeps its older segments in separate objects. */
        MANIFEST_PAGES(10, "manifests in pages"),
        /** Only the cluster that renews the owner object of a directory in the remote storage changes anything there. */
        STORAGE_OWNERSHIP(10, "protection of the remote storage from clones"),
        /** Probes say whether the sender's metadata disk has stalled. */
        STALL_REPORTS(10, "reports of other nodes' hung metadata disks"),
        /** Delegation tokens store their owner's groups, and all nodes apply deny ACLs to groups that are only possible. */
        POSSIBLE_GROUPS(10, "delegation tokens that know their owner's groups"),
        /** Replicas store and compare how far compaction has removed tombstones and transaction markers. */
        REMOVED_OFFSETS(10, "removal of tombstones while a replica is away"),
        /** {@code storage.url} may have schemes that earlier releases cannot parse. */
        AZURE_AND_GOOGLE_STORAGE(10, "remote storage in Azure Blob Storage and Google Cloud Storage"),
        /** Leaders obey {@code share.order}, store changes of a large progress, and get a new state epoch when they read it. */
        ORDERED_QUEUES(10, "queues that keep the order of each key"),
        /** Earlier releases do not know the settings of tables, and would let compaction overtake one. */
        TABLES(10, "topics as Iceberg tables"),

        /** Commands that would make {@code _schemas} unfit or delete it are refused, and its deletion makes ids skip. */
        PROTECTED_SCHEMAS(11, "protection of the topic _schemas"),

        /** The metadata has the {@link ClusterDefaults}, and with them new defaults for replicas begin. */
        STORED_DEFAULTS(11, "two copies by default, and retention settings that no single node can change"),
        /** The metadata has the {@link DiskMarks}, and data directories have a file with theirs. */
        DISK_MARKS(11, "detection of nodes that start on an old copy of a disk"),

        /** Earlier releases take a metadata backup of more than 64 MB for damaged. */
        LARGE_BACKUPS(11, "metadata backups of more than 64 MB"),

        /** The {@link SafetyState} has commands and a stored form of its own, instead of settings. */
        TYPED_STATE(11, "commands for the state that protects records"),
        /** A follower may refuse to trim a tiered log. A leader of an earlier release would wait for that before it serves. */
        WITHHELD_TRIMS(11, "replicas that erase only the uploads that their own node has seen"),

        /** Shards of groups number their proposals, and the quorum's leader moves them by command. */
        COORDINATION_AT_LEADER(11, "commits that wait for one round trip"),
        /** The state of a transaction that is ending may name a group with offsets in the next one. */
        OVERLAPPING_TRANSACTIONS(11, "offsets that do not wait for the markers of the previous transaction"),
        /** Earlier releases would not replay a round of the journal that is larger than 1 MiB. */
        LARGE_ROUNDS(11, "more small batches for each fsync of a slow disk"),
        /** The deletion of a topic with {@code deletion.protection} is refused. */
        DELETION_PROTECTION(11, "protection of topics from deletion"),
        /** The metadata has the {@link KeptTopics}, and the group store their groups' positions. */
        UNDELETE(11, "deletions of topics that can be undone"),
        /** The metadata has the {@link Spaces}. */
        SPACES(11, "spaces, which limit teams"),
        /** The group store has the audit trail, and a node a file with the entries that it has yet to add. */
        AUDIT_TRAIL(11, "the audit trail"),
        /** Earlier releases would convert erased, expired and trimmed records, and cannot read position deletes. */
        FORGETTING_TABLES(11, "tables that keep the latest row of each key, drop old rows and erase keys");

        private final int level;
        private final String words;

        Feature(int level, String words) {
            this.level = level;
            this.words = words;
        }

        /** The first level with the feature. */
        public int level() {
            return level;
        }

        /** The feature's description for operators. */
        public String words() {
            return words;
        }
    }
}
