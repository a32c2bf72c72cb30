package io.barnabas.net.broker.connection;

import org.apache.kafka.common.protocol.ApiKeys;

/** Says which requests of a Kafka API the {@link ChangeLog} has. */
public enum Audited {
    ALWAYS,
    /** Only the commits that {@link OffsetResets} does not take for a consumer's own. */
    RESETS,
    /** Only the topics that the handler creates on demand, which it logs itself. */
    NEW_TOPICS,
    /** Only the open transactions that are aborted for a new producer or a tool, which the handler logs itself. */
    ABORTS,
    NEVER;

    /** There is no default, so that an API of a newer Kafka library needs a decision. */
    public static Audited of(ApiKeys api) {
        return switch (api) {
            case CREATE_TOPICS,
                    DELETE_TOPICS,
                    CREATE_PARTITIONS,
                    DELETE_RECORDS,
                    WRITE_TXN_MARKERS,
                    ALTER_CONFIGS,
                    INCREMENTAL_ALTER_CONFIGS,
                    ALTER_CLIENT_QUOTAS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    ALTER_REPLICA_LOG_DIRS,
                    ELECT_LEADERS,
                    CREATE_ACLS,
                    DELETE_ACLS,
                    ALTER_USER_SCRAM_CREDENTIALS,
                    CREATE_DELEGATION_TOKEN,
                    RENEW_DELEGATION_TOKEN,
                    EXPIRE_DELEGATION_TOKEN,
                    DELETE_GROUPS,
                    OFFSET_DELETE,
                    ALTER_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS,
                    ADD_RAFT_VOTER,
                    REMOVE_RAFT_VOTER,
                    END_QUORUM_EPOCH,
                    UNREGISTER_BROKER,
                    UPDATE_FEATURES -> ALWAYS;
            case OFFSET_COMMIT -> RESETS;
            case INIT_PRODUCER_ID -> ABORTS;
            case METADATA, STREAMS_GROUP_HEARTBEAT -> NEW_TOPICS;
            // The ordinary work of producers and consumers.
            case PRODUCE,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    TXN_OFFSET_COMMIT,
                    END_TXN,
                    JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                    API_VERSIONS,
                    SASL_HANDSHAKE,
                    SASL_AUTHENTICATE,
                    GET_TELEMETRY_SUBSCRIPTIONS,
                    PUSH_TELEMETRY -> NEVER;
            // Reads.
            case FETCH,
                    LIST_OFFSETS,
                    OFFSET_FOR_LEADER_EPOCH,
                    OFFSET_FETCH,
                    FIND_COORDINATOR,
                    LIST_GROUPS,
                    DESCRIBE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    SHARE_GROUP_DESCRIBE,
                    STREAMS_GROUP_DESCRIBE,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    LIST_TRANSACTIONS,
                    DESCRIBE_TRANSACTIONS,
                    DESCRIBE_PRODUCERS,
                    DESCRIBE_CONFIGS,
                    LIST_CONFIG_RESOURCES,
                    DESCRIBE_CLIENT_QUOTAS,
                    DESCRIBE_ACLS,
                    DESCRIBE_USER_SCRAM_CREDENTIALS,
                    DESCRIBE_DELEGATION_TOKEN,
                    DESCRIBE_CLUSTER,
                    DESCRIBE_QUORUM,
                    DESCRIBE_LOG_DIRS,
                    DESCRIBE_TOPIC_PARTITIONS,
                    LIST_PARTITION_REASSIGNMENTS,
                    READ_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE_SUMMARY,
                    FETCH_SNAPSHOT -> NEVER;
            // Changes among Kafka's brokers and controllers. A client has no ordinary use for them.
            case LEADER_AND_ISR,
                    STOP_REPLICA,
                    UPDATE_METADATA,
                    CONTROLLED_SHUTDOWN,
                    VOTE,
                    BEGIN_QUORUM_EPOCH,
                    ALTER_PARTITION,
                    ENVELOPE,
                    BROKER_REGISTRATION,
                    BROKER_HEARTBEAT,
                    ALLOCATE_PRODUCER_IDS,
                    CONTROLLER_REGISTRATION,
                    UNREGISTER_CONTROLLER,
                    ASSIGN_REPLICAS_TO_DIRS,
                    UPDATE_RAFT_VOTER,
                    INITIALIZE_SHARE_GROUP_STATE,
                    WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE -> ALWAYS;
        };
    }
}
