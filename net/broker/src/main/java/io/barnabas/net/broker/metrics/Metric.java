package io.barnabas.net.broker.metrics;

import java.util.List;

/** The metrics of a node, except those of the JVM. {@code docs/reference/metrics.md} is generated from this list. */
public enum Metric {
    BROKERS(Subject.CLUSTER, Type.GAUGE, "kafka_brokers", "Number of live nodes."),
    ACTIVE_BROKERS(
            Subject.CLUSTER, Type.GAUGE, "kafka_controller_kafkacontroller_activebrokercount", "Number of live nodes."),
    FENCED_BROKERS(
            Subject.CLUSTER,
            Type.GAUGE,
            "kafka_controller_kafkacontroller_fencedbrokercount",
            "Number of fenced nodes."),
    ACTIVE_CONTROLLER(
            Subject.CLUSTER,
            Type.GAUGE,
            "kafka_controller_kafkacontroller_activecontrollercount",
            "1 on the leader of the metadata quorum, otherwise 0."),
    OFFLINE_PARTITIONS(
            Subject.CLUSTER,
            Type.GAUGE,
            "kafka_controller_kafkacontroller_offlinepartitionscount",
            "Number of partitions that cannot commit records."),
    HEALTH_PARTITIONS(
            Subject.CLUSTER,
            Type.GAUGE,
            "barnabas_health_partitions",
            "Number of partitions that are online, offline or unknown. The state under_replicated is a subset of "
                    + "online.",
            "state"),
    HEALTH_FINDINGS(
            Subject.CLUSTER, Type.GAUGE, "barnabas_health_findings", "Number of health findings of each kind.", "kind"),

    BROKER_INFO(
            Subject.NODE,
            Type.GAUGE,
            "kafka_broker_info",
            "Always 1, with this node's id and the advertised address of its first listener.",
            "id",
            "address"),
    RAFT_STATE(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_raftmetrics_current_state",
            "Always 1, with this node's role in the metadata quorum: leader, follower, observer, or unattached while it knows no leader.",
            "current_state"),
    RAFT_LEADER(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_raftmetrics_current_leader",
            "Node ID of the quorum's leader, or -1 if this node knows none."),
    RAFT_EPOCH(
            Subject.NODE, Type.GAUGE, "kafka_server_raftmetrics_current_epoch", "The same as barnabas_metadata_term."),
    RAFT_HIGH_WATERMARK(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_raftmetrics_high_watermark",
            "Index of the last metadata log entry that this node knows to be committed."),
    RAFT_LOG_END(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_raftmetrics_log_end_offset",
            "Index of the last metadata log entry on this node's disk."),
    METADATA_TERM(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_metadata_term",
            "Term of the metadata quorum, which increases with each election."),
    METADATA_APPLIED_INDEX(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_metadata_applied_index",
            "Index of the last metadata log entry that this node has applied."),
    INTERNAL_ERRORS(
            Subject.NODE,
            Type.COUNTER,
            "barnabas_internal_errors",
            "Unexpected exceptions, which indicate a bug. The log has their stack traces."),
    FEATURE_LEVEL(Subject.NODE, Type.GAUGE, "barnabas_feature_level", "Feature level of the cluster."),
    FEATURE_LEVEL_NEWEST(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_feature_level_newest",
            "Highest feature level that this node's release supports. If it is above the cluster's level, an "
                    + "upgrade has not been finished."),
    PEER_REACHABLE(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_peer_reachable",
            "0 if the metadata or replication port of another node has not answered this node for two seconds, otherwise 1.",
            "peer",
            "port"),
    PEER_LARGE_PACKETS_LOST(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_peer_large_packets_lost",
            "1 if small packets of this node reach another node and large ones do not, as with a wrong MTU.",
            "peer"),
    PEER_ROUND_TRIP(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_peer_round_trip_seconds",
            "Shortest round-trip time to another node in the last eight seconds.",
            "peer"),
    PEER_CLOCK_OFFSET(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_peer_clock_offset_seconds",
            "System clock of another node minus that of this node.",
            "peer"),
    FAILOVERS(
            Subject.NODE,
            Type.COUNTER,
            "barnabas_partition_failovers",
            "Number of times that this node has replaced the lost leader of a partition. The causes are process_ended, "
                    + "no_heartbeats, connection_lost and stepped_down.",
            "cause"),
    LEADER_COUNT(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_replicamanager_leadercount",
            "Number of partitions that this node leads."),
    PARTITION_COUNT(
            Subject.NODE, Type.GAUGE, "kafka_server_replicamanager_partitioncount", "Number of replicas on this node."),
    UNDER_REPLICATED_COUNT(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_replicamanager_underreplicatedpartitions",
            "Number of under-replicated partitions that this node leads."),
    UNDER_MIN_ISR_COUNT(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_replicamanager_underminisrpartitioncount",
            "Number of partitions led by this node whose ISR is smaller than min.insync.replicas."),
    OFFLINE_REPLICAS(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_replicamanager_offlinereplicacount",
            "Number of replicas on this node that have stopped, or are missing while a log directory is offline."),
    FAILED_REPLICAS(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_failed_replicas",
            "Number of replicas on this node that have stopped because of a full disk or damaged files."),
    OUT_OF_SPACE_REPLICAS(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_out_of_space_replicas",
            "Number of replicas on this node that have stopped because of a full disk."),
    INCOMPLETE(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_metrics_incomplete",
            "1 for each metric that has reached a limit, so that this scrape omits its further series.",
            "metric"),
    CONNECTIONS(
            Subject.NODE,
            Type.GAUGE,
            "kafka_server_socket_server_metrics_connection_count",
            "Number of client connections.",
            "listener"),
    CERTIFICATE_END(
            Subject.NODE,
            Type.GAUGE,
            "barnabas_certificate_end_timestamp_seconds",
            "Expiry time of a certificate that the node uses.",
            "certificate"),

    OFFLINE_DIRECTORIES(
            Subject.DISKS,
            Type.GAUGE,
            "kafka_log_logmanager_offlinelogdirectorycount",
            "Number of offline log directories."),
    DISK_READ_BYTES(
            Subject.DISKS,
            Type.GAUGE,
            "kafka_server_kafkaserver_linux_disk_read_bytes",
            "Bytes that the process has read from disks. Only on Linux."),
    DISK_WRITE_BYTES(
            Subject.DISKS,
            Type.GAUGE,
            "kafka_server_kafkaserver_linux_disk_write_bytes",
            "Bytes that the process has written to disks. Only on Linux."),
    DIRECTORY_SIZE(
            Subject.DISKS,
            Type.GAUGE,
            "barnabas_log_directory_size_bytes",
            "Size of the log directory's volume.",
            "directory"),
    DIRECTORY_USABLE(
            Subject.DISKS,
            Type.GAUGE,
            "barnabas_log_directory_usable_bytes",
            "Free space on the log directory's volume.",
            "directory"),
    DIRECTORY_RESERVE(
            Subject.DISKS,
            Type.GAUGE,
            "barnabas_log_directory_reserve_bytes",
            "Free space below which produce requests are rejected.",
            "directory"),
    DIRECTORY_SPACE_STAGE(
            Subject.DISKS,
            Type.GAUGE,
            "barnabas_log_directory_space_stage",
            "0 if the volume has space, 1 if it is nearly full, 2 if it is full and rejects produce requests, 3 "
                    + "if half of its reserve is used.",
            "directory"),

    TOPIC_PARTITIONS(
            Subject.TOPICS, Type.GAUGE, "kafka_topic_partitions", "Number of partitions of the topic.", "topic"),
    BYTES_IN(
            Subject.TOPICS,
            Type.COUNTER,
            "kafka_server_brokertopicmetrics_bytesin",
            "Bytes received from producers.",
            "topic"),
    BYTES_OUT(
            Subject.TOPICS,
            Type.COUNTER,
            "kafka_server_brokertopicmetrics_bytesout",
            "Bytes sent to consumers.",
            "topic"),
    MESSAGES_IN(
            Subject.TOPICS,
            Type.COUNTER,
            "kafka_server_brokertopicmetrics_messagesin",
            "Records received from producers.",
            "topic"),
    PRODUCE_REQUESTS(
            Subject.TOPICS,
            Type.COUNTER,
            "kafka_server_brokertopicmetrics_totalproducerequests",
            "Batches received from producers.",
            "topic"),
    FAILED_PRODUCE_REQUESTS(
            Subject.TOPICS,
            Type.COUNTER,
            "kafka_server_brokertopicmetrics_failedproducerequests",
            "Batches that were rejected.",
            "topic"),
    FETCH_REQUESTS(
            Subject.TOPICS,
            Type.COUNTER,
            "kafka_server_brokertopicmetrics_totalfetchrequests",
            "Fetches that were answered.",
            "topic"),
    FAILED_FETCH_REQUESTS(
            Subject.TOPICS,
            Type.COUNTER,
            "kafka_server_brokertopicmetrics_failedfetchrequests",
            "Fetches that were rejected.",
            "topic"),

    HIGH_WATERMARK(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_topic_partition_current_offset",
            "High watermark.",
            "topic",
            "partition"),
    LOG_START_OFFSET(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_topic_partition_oldest_offset",
            "Log start offset.",
            "topic",
            "partition"),
    REPLICAS(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_topic_partition_replicas",
            "Number of replicas.",
            "topic",
            "partition"),
    REPLICAS_COUNT(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_cluster_partition_replicascount",
            "Number of replicas.",
            "topic",
            "partition"),
    IN_SYNC_REPLICAS(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_topic_partition_in_sync_replica",
            "Number of in-sync replicas.",
            "topic",
            "partition"),
    LEADER(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_topic_partition_leader",
            "Node ID of the leader.",
            "topic",
            "partition"),
    LEADER_IS_PREFERRED(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_topic_partition_leader_is_preferred",
            "1 if the preferred replica is the leader.",
            "topic",
            "partition"),
    UNDER_REPLICATED(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_topic_partition_under_replicated_partition",
            "1 if the partition is under-replicated.",
            "topic",
            "partition"),
    UNDER_MIN_ISR(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_cluster_partition_underminisr",
            "1 if the ISR is smaller than min.insync.replicas.",
            "topic",
            "partition"),
    AT_MIN_ISR(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_cluster_partition_atminisr",
            "1 if the size of the ISR equals min.insync.replicas.",
            "topic",
            "partition"),
    LOG_SIZE(
            Subject.PARTITIONS,
            Type.GAUGE,
            "kafka_log_log_size",
            "Size of the leader's local segment files, in bytes.",
            "topic",
            "partition"),

    GROUP_MEMBERS(
            Subject.GROUPS,
            Type.GAUGE,
            "kafka_consumergroup_members",
            "Number of members of the group.",
            "consumergroup"),
    GROUP_LAG(
            Subject.GROUPS,
            Type.GAUGE,
            "kafka_consumergroup_lag",
            "Lag of the group in the partition, in offsets. It is 0 if only transaction markers are left. As in kafka_exporter, it includes deleted records.",
            "consumergroup",
            "topic",
            "partition"),
    GROUP_LAG_SECONDS(
            Subject.GROUPS,
            Type.GAUGE,
            "barnabas_group_lag_seconds",
            "The least time for which the group's oldest unread record in the topic has waited. It is measured between scrapes, and begins at 0 on a new coordinator.",
            "consumergroup",
            "topic"),
    GROUP_LAG_SUM(
            Subject.GROUPS,
            Type.GAUGE,
            "kafka_consumergroup_lag_sum",
            "Lag of the group in all partitions of the topic, in offsets.",
            "consumergroup",
            "topic"),
    GROUP_OFFSET(
            Subject.GROUPS,
            Type.GAUGE,
            "kafka_consumergroup_current_offset",
            "Committed offset.",
            "consumergroup",
            "topic",
            "partition"),
    GROUP_OFFSET_SUM(
            Subject.GROUPS,
            Type.GAUGE,
            "kafka_consumergroup_current_offset_sum",
            "Sum of the committed offsets in all partitions of the topic.",
            "consumergroup",
            "topic"),

    REQUEST_DURATION(
            Subject.LATENCY,
            Type.HISTOGRAM,
            "barnabas_request_duration_seconds",
            "Time from reading a request to writing its response.",
            "request"),
    REPLICATION_DURATION(
            Subject.LATENCY,
            Type.HISTOGRAM,
            "barnabas_replication_duration_seconds",
            "Time from an append on the leader to its commit."),
    FSYNC_DURATION(
            Subject.LATENCY,
            Type.HISTOGRAM,
            "barnabas_fsync_duration_seconds",
            "Time to fsync a journal (file=journal) or the segment files of one log (file=segment).",
            "file"),
    CHECKPOINT_DURATION(
            Subject.LATENCY,
            Type.HISTOGRAM,
            "barnabas_checkpoint_duration_seconds",
            "Duration of a checkpoint, which syncs segments so that journal space can be reused."),

    REQUESTS(
            Subject.KAFKA_LATENCY,
            Type.COUNTER,
            "kafka_network_requestmetrics_requests",
            "Completed requests.",
            "request"),
    REQUEST_TOTAL_TIME(
            Subject.KAFKA_LATENCY,
            Type.GAUGE,
            "kafka_network_requestmetrics_totaltimems",
            "Recent time from reading a request to writing its response.",
            "request",
            "quantile"),
    REQUEST_LOCAL_TIME(
            Subject.KAFKA_LATENCY,
            Type.GAUGE,
            "kafka_network_requestmetrics_localtimems",
            "Recent time that a request's handler ran before it responded or started to wait.",
            "request",
            "quantile"),
    FLUSH_TIME(
            Subject.KAFKA_LATENCY,
            Type.GAUGE,
            "kafka_log_logflushstats_logflushrateandtimems",
            "Recent time to fsync a log or a journal.",
            "quantile"),
    // As a counter it would get the suffix _total, which dashboards do not expect.
    FLUSH_COUNT(
            Subject.KAFKA_LATENCY,
            Type.GAUGE,
            "kafka_log_logflushstats_logflushrateandtimems_count",
            "Number of fsyncs of logs and journals since the node started."),

    JOURNAL_ROUNDS(
            Subject.BATCHING, Type.COUNTER, "barnabas_journal_rounds", "Journal write rounds, each with one fsync."),
    JOURNAL_ENTRIES(Subject.BATCHING, Type.COUNTER, "barnabas_journal_entries", "Entries written to the journals."),
    JOURNAL_BYTES(Subject.BATCHING, Type.COUNTER, "barnabas_journal_written_bytes", "Bytes written to the journals."),
    JOURNAL_BYPASSED_WRITES(
            Subject.BATCHING,
            Type.COUNTER,
            "barnabas_journal_bypassed_writes",
            "Small writes that had to sync their own segment because the journal was full or had failed.",
            "cause"),
    SENT_FRAMES(
            Subject.BATCHING,
            Type.COUNTER,
            "barnabas_replication_sent_frames",
            "Frames sent to other nodes to replicate partitions."),
    SENT_MESSAGES(
            Subject.BATCHING,
            Type.COUNTER,
            "barnabas_replication_sent_messages",
            "Messages in the frames that were sent to replicate partitions."),

    BALANCE_MODE(Subject.BALANCING, Type.GAUGE, "barnabas_balance_mode", "1 for the current balance.mode.", "mode"),
    BALANCE_ROUND(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_round_timestamp_seconds",
            "Time of the balancer's last round, or 0 while the balancer is off and has nothing to do."),
    BALANCE_MOVES(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_moves",
            "Number of moves in progress, including manual ones (state=under_way), or planned in the current mode"
                    + " (state=planned).",
            "state",
            "reason"),
    BALANCE_OBSTACLES(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_obstacles",
            "Number of reasons why a goal is not reached. They resolve automatically (kind=waiting), need an "
                    + "operator (kind=blocked) or are informational (kind=note).",
            "goal",
            "kind"),
    BALANCE_RUN_MOVES(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_run_moves",
            "Number of moves of the current run that are done or left.",
            "state"),
    BALANCE_RUN_BYTES(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_run_bytes",
            "Bytes of the current run that are done or left.",
            "state"),
    BALANCE_RUN_DONE(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_run_done_ratio",
            "Completed fraction of the current run, from 0 to 1. It counts bytes, or moves if nothing has to be "
                    + "copied."),
    BALANCE_RUN_LEFT(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_run_left_seconds",
            "Estimated time until the current run ends."),
    BALANCE_HISTORY(
            Subject.BALANCING,
            Type.GAUGE,
            "barnabas_balance_history_moves",
            "Number of moves, among the last 100, that ended as done or cancelled. It is not a counter, so do not"
                    + " take its rate.",
            "reason",
            "result"),

    LINK_CONDITION(
            Subject.LINKS,
            Type.GAUGE,
            "barnabas_link_condition",
            "1 for the condition of the link: current, behind, stopped, troubled or ended.",
            "link",
            "condition"),
    LINK_LAG(
            Subject.LINKS,
            Type.GAUGE,
            "barnabas_link_lag_seconds",
            "Lag of the link. This cluster has all records that the source had this long ago.",
            "link"),
    LINK_LAG_RECORDS(
            Subject.LINKS,
            Type.GAUGE,
            "barnabas_link_lag_records",
            "Number of records that the source had at its last response and that are missing from this cluster.",
            "link"),
    LINK_TOPIC_LAG(
            Subject.LINKS, Type.GAUGE, "barnabas_link_topic_lag_seconds", "Lag of one mirror topic.", "link", "topic"),
    LINK_SYNC_AGE(
            Subject.LINKS,
            Type.GAUGE,
            "barnabas_link_sync_age_seconds",
            "Time since the subject (topics, groups, users, acls, quotas or schemas) was last synchronized.",
            "link",
            "subject"),
    LINK_PROBLEMS(
            Subject.LINKS,
            Type.GAUGE,
            "barnabas_link_problems",
            "Number of problems of the link. A kind that does not occur has no series.",
            "link",
            "kind"),

    KEY_FILTER_SIZE(
            Subject.KEY_FILTERS,
            Type.GAUGE,
            "barnabas_key_filter_size_bytes",
            "Size of the key filter files of the node's replicas.",
            "topic"),
    KEY_FILTER_UNFILTERED(
            Subject.KEY_FILTERS,
            Type.GAUGE,
            "barnabas_key_filter_unfiltered_bytes",
            "Bytes of the node's replicas that have no key filter yet.",
            "topic"),

    TABLE_LAG(
            Subject.TABLES,
            Type.GAUGE,
            "barnabas_table_lag_seconds",
            "Time since the table last had all uploaded records. Add barnabas_storage_lag_seconds for its freshness.",
            "topic"),
    TABLE_ROWS(Subject.TABLES, Type.GAUGE, "barnabas_table_rows", "Rows of the table.", "topic"),
    TABLE_BAD_ROWS(
            Subject.TABLES, Type.GAUGE, "barnabas_table_bad_rows", "Rows whose value could not be decoded.", "topic"),
    TABLE_GAP_OFFSETS(
            Subject.TABLES, Type.GAUGE, "barnabas_table_gap_offsets", "Offsets that could not be converted.", "topic"),

    QUEUE_WAITING(
            Subject.ORDERED_QUEUES,
            Type.GAUGE,
            "barnabas_queue_waiting_records",
            "Number of records that the leader has read ahead, and that wait for an earlier record of their key.",
            "group",
            "topic"),
    QUEUE_LONGEST_WAIT(
            Subject.ORDERED_QUEUES,
            Type.GAUGE,
            "barnabas_queue_longest_wait_seconds",
            "Longest time for which the records of a key have been waiting behind the same record.",
            "group",
            "topic"),

    DELAYED_WAITING(
            Subject.DELAYED_DELIVERY,
            Type.GAUGE,
            "barnabas_delayed_waiting_records",
            "Number of scheduled records that have not been delivered yet.",
            "topic"),
    DELAYED_REFUSED(
            Subject.DELAYED_DELIVERY,
            Type.GAUGE,
            "barnabas_delayed_refused_records",
            "Number of waiting records that the topic has rejected.",
            "topic"),
    DELAYED_OVERDUE(
            Subject.DELAYED_DELIVERY,
            Type.GAUGE,
            "barnabas_delayed_overdue_seconds",
            "Time for which a record has been due, or for which the leader has been loading or waiting for an "
                    + "open transaction.",
            "topic"),
    DELAYED_DELIVERED(
            Subject.DELAYED_DELIVERY,
            Type.COUNTER,
            "barnabas_delayed_delivered_records",
            "Scheduled records that the node has delivered since it became the leader.",
            "topic"),

    STORAGE_REQUESTS(
            Subject.REMOTE_STORAGE,
            Type.COUNTER,
            "barnabas_storage_requests",
            "Requests to remote storage, by method: put, get, list or delete.",
            "method"),
    STORAGE_FAILED_REQUESTS(
            Subject.REMOTE_STORAGE,
            Type.COUNTER,
            "barnabas_storage_failed_requests",
            "Requests to remote storage that failed.",
            "method"),
    STORAGE_TRANSFERRED(
            Subject.REMOTE_STORAGE,
            Type.COUNTER,
            "barnabas_storage_transferred_bytes",
            "Bytes uploaded and downloaded.",
            "method"),
    STORAGE_CACHE(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_cache_bytes",
            "Disk space used by the chunks that were downloaded for consumers."),
    STORAGE_BACKUP_FAILING(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_backup_failing",
            "1 if the last metadata backup failed. Reported by the leader of the metadata quorum."),
    STORAGE_BACKUP_TIME(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_backup_timestamp_seconds",
            "Time of the last metadata backup. Reported by the leader of the metadata quorum."),
    STORAGE_TROUBLED(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_troubled_partitions",
            "Number of tiered partitions led by this node that have a problem, by cause.",
            "cause"),
    STORAGE_REFUSING(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_refusing_partitions",
            "Number of tiered partitions led by this node that reject produce requests until more is uploaded."),
    STORAGE_LAG(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_lag_seconds",
            "Longest time for which a partition has not been completely uploaded. Take the maximum over all "
                    + "nodes.",
            "topic"),
    REMOTE_LOG_SIZE(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "kafka_server_brokertopicmetrics_remotelogsizebytes",
            "Bytes of the topic in remote storage.",
            "topic"),
    REMOTE_COPY_LAG(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "kafka_server_brokertopicmetrics_remotecopylagbytes",
            "Bytes that have not been uploaded yet. Unlike in Kafka, this includes open segments.",
            "topic"),
    STORAGE_LOCAL_START(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_partition_local_start_offset",
            "Oldest offset on the leader's disk.",
            "topic",
            "partition"),
    STORAGE_END_OFFSET(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_partition_end_offset",
            "End offset of the uploaded records.",
            "topic",
            "partition"),
    STORAGE_PARTITION_SIZE(
            Subject.REMOTE_STORAGE,
            Type.GAUGE,
            "barnabas_storage_partition_size_bytes",
            "Bytes of the partition in remote storage.",
            "topic",
            "partition"),

    SPACE_USED(
            Subject.CLIENTS,
            Type.GAUGE,
            "barnabas_space_used",
            "Use of each total that a space has a limit for: partitions, bytes, groups or transactional-ids. Reported by the quorum's leader.",
            "space",
            "total"),
    SPACE_LIMIT(
            Subject.CLIENTS,
            Type.GAUGE,
            "barnabas_space_limit",
            "The limit for barnabas_space_used.",
            "space",
            "total"),
    USER_CONNECTIONS(
            Subject.CLIENTS,
            Type.GAUGE,
            "barnabas_user_connections",
            "Number of the user's connections to this node.",
            "user"),
    USER_BYTES_IN(
            Subject.CLIENTS,
            Type.COUNTER,
            "barnabas_user_bytes_in",
            "Bytes of the user's batches that this node has stored as a leader.",
            "user"),
    USER_BYTES_OUT(
            Subject.CLIENTS,
            Type.COUNTER,
            "barnabas_user_bytes_out",
            "Bytes of records that the user has fetched from this node.",
            "user"),
    USER_ERRORS(
            Subject.CLIENTS,
            Type.COUNTER,
            "barnabas_user_errors",
            "Number of the user's rejected batches and requests, without errors that clients recover from by themselves.",
            "user"),
    USER_THROTTLED(
            Subject.CLIENTS,
            Type.COUNTER,
            "barnabas_user_throttled_seconds",
            "Time for which quotas have throttled the user's connections.",
            "user");

    /** The section of the manual that lists a metric. */
    public enum Subject {
        CLUSTER,
        NODE,
        DISKS,
        TOPICS,
        PARTITIONS,
        GROUPS,
        CLIENTS,
        LATENCY,
        KAFKA_LATENCY,
        BATCHING,
        BALANCING,
        LINKS,
        KEY_FILTERS,
        ORDERED_QUEUES,
        DELAYED_DELIVERY,
        REMOTE_STORAGE,
        TABLES
    }

    /** The Prometheus type of a metric. */
    public enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    private final Subject subject;
    private final Type type;
    private final String familyName;
    private final String help;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> labels;

    Metric(Subject subject, Type type, String familyName, String help, String... labels) {
        this.subject = subject;
        this.type = type;
        this.familyName = familyName;
        this.help = help;
        this.labels = List.of(labels);
    }

    public Subject subject() {
        return subject;
    }

    public Type type() {
        return type;
    }

    /** Returns the name without the suffixes that Prometheus adds to counters and histograms. */
    public String familyName() {
        return familyName;
    }

    public String help() {
        return help;
    }

    public List<String> labels() {
        return labels;
    }
}
