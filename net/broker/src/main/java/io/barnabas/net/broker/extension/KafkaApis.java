package io.barnabas.net.broker.extension;

import static io.barnabas.net.broker.connection.Api.api;
import static io.barnabas.net.broker.connection.Api.longApi;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.cluster.AddRaftVoterHandler;
import io.barnabas.net.broker.api.cluster.ApiVersionsHandler;
import io.barnabas.net.broker.api.cluster.DescribeClusterHandler;
import io.barnabas.net.broker.api.cluster.DescribeQuorumHandler;
import io.barnabas.net.broker.api.cluster.EndQuorumEpochHandler;
import io.barnabas.net.broker.api.cluster.FindCoordinatorHandler;
import io.barnabas.net.broker.api.cluster.RemoveRaftVoterHandler;
import io.barnabas.net.broker.api.cluster.UnregisterBrokerHandler;
import io.barnabas.net.broker.api.cluster.UpdateFeaturesHandler;
import io.barnabas.net.broker.api.config.AlterConfigsHandler;
import io.barnabas.net.broker.api.config.DescribeConfigsHandler;
import io.barnabas.net.broker.api.config.IncrementalAlterConfigsHandler;
import io.barnabas.net.broker.api.config.ListConfigResourcesHandler;
import io.barnabas.net.broker.api.config.NodeChecks;
import io.barnabas.net.broker.api.group.ConsumerGroupDescribeHandler;
import io.barnabas.net.broker.api.group.ConsumerGroupHeartbeatHandler;
import io.barnabas.net.broker.api.group.DeleteGroupsHandler;
import io.barnabas.net.broker.api.group.DescribeGroupsHandler;
import io.barnabas.net.broker.api.group.HeartbeatHandler;
import io.barnabas.net.broker.api.group.JoinGroupHandler;
import io.barnabas.net.broker.api.group.LeaveGroupHandler;
import io.barnabas.net.broker.api.group.ListGroupsHandler;
import io.barnabas.net.broker.api.group.OffsetCommitHandler;
import io.barnabas.net.broker.api.group.OffsetDeleteHandler;
import io.barnabas.net.broker.api.group.OffsetFetchHandler;
import io.barnabas.net.broker.api.group.StreamsGroupDescribeHandler;
import io.barnabas.net.broker.api.group.StreamsGroupHeartbeatHandler;
import io.barnabas.net.broker.api.group.StreamsGroupTopologyDescriptionUpdateHandler;
import io.barnabas.net.broker.api.group.SyncGroupHandler;
import io.barnabas.net.broker.api.group.TxnOffsetCommitHandler;
import io.barnabas.net.broker.api.record.AppendPolicy;
import io.barnabas.net.broker.api.record.DeleteRecordsHandler;
import io.barnabas.net.broker.api.record.FetchHandler;
import io.barnabas.net.broker.api.record.ListOffsetsHandler;
import io.barnabas.net.broker.api.record.OffsetForLeaderEpochHandler;
import io.barnabas.net.broker.api.record.ProduceHandler;
import io.barnabas.net.broker.api.security.AlterClientQuotasHandler;
import io.barnabas.net.broker.api.security.AlterUserScramCredentialsHandler;
import io.barnabas.net.broker.api.security.CreateAclsHandler;
import io.barnabas.net.broker.api.security.CreateDelegationTokenHandler;
import io.barnabas.net.broker.api.security.DeleteAclsHandler;
import io.barnabas.net.broker.api.security.DescribeAclsHandler;
import io.barnabas.net.broker.api.security.DescribeClientQuotasHandler;
import io.barnabas.net.broker.api.security.DescribeDelegationTokenHandler;
import io.barnabas.net.broker.api.security.DescribeUserScramCredentialsHandler;
import io.barnabas.net.broker.api.security.ExpireDelegationTokenHandler;
import io.barnabas.net.broker.api.security.RenewDelegationTokenHandler;
import io.barnabas.net.broker.api.security.SaslAuthenticateHandler;
import io.barnabas.net.broker.api.security.SaslHandshakeHandler;
import io.barnabas.net.broker.api.topic.AlterPartitionReassignmentsHandler;
import io.barnabas.net.broker.api.topic.AlterReplicaLogDirsHandler;
import io.barnabas.net.broker.api.topic.CreatePartitionsHandler;
import io.barnabas.net.broker.api.topic.CreateTopicsHandler;
import io.barnabas.net.broker.api.topic.DeleteTopicsHandler;
import io.barnabas.net.broker.api.topic.DescribeLogDirsHandler;
import io.barnabas.net.broker.api.topic.DescribeTopicPartitionsHandler;
import io.barnabas.net.broker.api.topic.ElectLeadersHandler;
import io.barnabas.net.broker.api.topic.ListPartitionReassignmentsHandler;
import io.barnabas.net.broker.api.topic.MetadataHandler;
import io.barnabas.net.broker.api.transaction.AddOffsetsToTxnHandler;
import io.barnabas.net.broker.api.transaction.AddPartitionsToTxnHandler;
import io.barnabas.net.broker.api.transaction.DescribeProducersHandler;
import io.barnabas.net.broker.api.transaction.DescribeTransactionsHandler;
import io.barnabas.net.broker.api.transaction.EndTxnHandler;
import io.barnabas.net.broker.api.transaction.InitProducerIdHandler;
import io.barnabas.net.broker.api.transaction.ListTransactionsHandler;
import io.barnabas.net.broker.api.transaction.WriteTxnMarkersHandler;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.Gate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The list of the Kafka APIs of the broker, each with its versions, the permissions that it needs and its handler. The features
 * add those of share groups and telemetry.
 */
public final class KafkaApis {

    private KafkaApis() {}

    /** The decisions that features make for the broker's own handlers. */
    public record Hooks(
            AppendPolicy appendPolicy,
            Function<TopicInfo, CompletableFuture<Void>> beforeDeleting,
            NodeChecks settings) {}

    public static List<Api<?, ?>> all(Broker broker, Extensions features, Hooks hooks, Executor logins) {
        MetadataHandler metadata = new MetadataHandler(broker);
        List<Api<?, ?>> served = new ArrayList<>(List.of(
                api(
                        ApiKeys.PRODUCE,
                        3,
                        13,
                        Gate.transaction(Operation.WRITE, ProduceRequestData::transactionalId),
                        new ProduceHandler(broker, hooks.appendPolicy())),
                api(ApiKeys.FETCH, 4, 18, Gate.open(), new FetchHandler(broker)),
                api(ApiKeys.LIST_OFFSETS, 1, 11, Gate.open(), new ListOffsetsHandler(broker)),
                longApi(ApiKeys.DELETE_RECORDS, 0, 2, Gate.open(), new DeleteRecordsHandler(broker)),
                api(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4, Gate.open(), new OffsetForLeaderEpochHandler(broker)),
                api(ApiKeys.INIT_PRODUCER_ID, 0, 5, Gate.producer(), new InitProducerIdHandler(broker)),
                new Api<>(ApiKeys.METADATA, (short) 0, (short) 13, Gate.open(), metadata, metadata::takesLong),
                api(ApiKeys.FIND_COORDINATOR, 0, 6, Gate.open(), new FindCoordinatorHandler(broker)),
                api(
                        ApiKeys.JOIN_GROUP,
                        0,
                        9,
                        Gate.group(Operation.READ, JoinGroupRequestData::groupId),
                        new JoinGroupHandler(broker)),
                api(
                        ApiKeys.SYNC_GROUP,
                        0,
                        5,
                        Gate.group(Operation.READ, SyncGroupRequestData::groupId),
                        new SyncGroupHandler(broker)),
                api(
                        ApiKeys.HEARTBEAT,
                        0,
                        4,
                        Gate.group(Operation.READ, HeartbeatRequestData::groupId),
                        new HeartbeatHandler(broker)),
                api(
                        ApiKeys.LEAVE_GROUP,
                        0,
                        5,
                        Gate.group(Operation.READ, LeaveGroupRequestData::groupId),
                        new LeaveGroupHandler(broker)),
                api(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        0,
                        1,
                        Gate.group(Operation.READ, ConsumerGroupHeartbeatRequestData::groupId),
                        new ConsumerGroupHeartbeatHandler(broker)),
                api(
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        0,
                        3,
                        Gate.transaction(Operation.WRITE, AddPartitionsToTxnRequestData::v3AndBelowTransactionalId),
                        new AddPartitionsToTxnHandler(broker)),
                api(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        0,
                        4,
                        Gate.transaction(Operation.WRITE, AddOffsetsToTxnRequestData::transactionalId)
                                .and(Gate.group(Operation.READ, AddOffsetsToTxnRequestData::groupId)),
                        new AddOffsetsToTxnHandler(broker)),
                api(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        0,
                        6,
                        Gate.transaction(Operation.WRITE, TxnOffsetCommitRequestData::transactionalId)
                                .and(Gate.group(Operation.READ, TxnOffsetCommitRequestData::groupId)),
                        new TxnOffsetCommitHandler(broker)),
                api(
                        ApiKeys.END_TXN,
                        0,
                        5,
                        Gate.transaction(Operation.WRITE, EndTxnRequestData::transactionalId),
                        new EndTxnHandler(broker)),
                longApi(ApiKeys.WRITE_TXN_MARKERS, 1, 2, Gate.markers(), new WriteTxnMarkersHandler(broker)),
                longApi(ApiKeys.LIST_TRANSACTIONS, 0, 2, Gate.open(), new ListTransactionsHandler(broker)),
                longApi(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0, Gate.open(), new DescribeTransactionsHandler(broker)),
                api(
                        ApiKeys.OFFSET_COMMIT,
                        2,
                        10,
                        Gate.group(Operation.READ, OffsetCommitRequestData::groupId),
                        new OffsetCommitHandler(broker)),
                api(ApiKeys.OFFSET_FETCH, 1, 10, Gate.open(), new OffsetFetchHandler(broker)),
                longApi(
                        ApiKeys.OFFSET_DELETE,
                        0,
                        0,
                        Gate.group(Operation.DELETE, OffsetDeleteRequestData::groupId),
                        new OffsetDeleteHandler(broker)),
                longApi(ApiKeys.LIST_GROUPS, 0, 5, Gate.open(), new ListGroupsHandler(broker)),
                longApi(ApiKeys.DESCRIBE_GROUPS, 0, 6, Gate.open(), new DescribeGroupsHandler(broker)),
                longApi(ApiKeys.CONSUMER_GROUP_DESCRIBE, 0, 1, Gate.open(), new ConsumerGroupDescribeHandler(broker)),
                api(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        0,
                        1,
                        Gate.group(Operation.READ, StreamsGroupHeartbeatRequestData::groupId),
                        new StreamsGroupHeartbeatHandler(broker)),
                longApi(ApiKeys.STREAMS_GROUP_DESCRIBE, 0, 1, Gate.open(), new StreamsGroupDescribeHandler(broker)),
                api(
                        ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                        0,
                        0,
                        Gate.group(Operation.READ, StreamsGroupTopologyDescriptionUpdateRequestData::groupId),
                        new StreamsGroupTopologyDescriptionUpdateHandler()),
                longApi(ApiKeys.DELETE_GROUPS, 0, 3, Gate.open(), new DeleteGroupsHandler(broker)),
                longApi(ApiKeys.CREATE_TOPICS, 2, 7, Gate.open(), new CreateTopicsHandler(broker)),
                longApi(
                        ApiKeys.DELETE_TOPICS,
                        1,
                        6,
                        Gate.open(),
                        new DeleteTopicsHandler(broker, hooks.beforeDeleting())),
                longApi(ApiKeys.CREATE_PARTITIONS, 0, 3, Gate.open(), new CreatePartitionsHandler(broker)),
                longApi(ApiKeys.DESCRIBE_CONFIGS, 1, 4, Gate.open(), new DescribeConfigsHandler(broker)),
                longApi(ApiKeys.ALTER_CONFIGS, 0, 2, Gate.open(), new AlterConfigsHandler(broker, hooks.settings())),
                longApi(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        0,
                        1,
                        Gate.open(),
                        new IncrementalAlterConfigsHandler(broker, hooks.settings())),
                longApi(
                        ApiKeys.LIST_CONFIG_RESOURCES,
                        0,
                        1,
                        Gate.cluster(Operation.DESCRIBE_CONFIGS),
                        new ListConfigResourcesHandler(broker)),
                api(
                        ApiKeys.UNREGISTER_BROKER,
                        0,
                        0,
                        Gate.cluster(Operation.ALTER),
                        new UnregisterBrokerHandler(broker)),
                longApi(ApiKeys.ELECT_LEADERS, 0, 2, Gate.cluster(Operation.ALTER), new ElectLeadersHandler(broker)),
                longApi(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        0,
                        1,
                        Gate.cluster(Operation.ALTER),
                        new AlterPartitionReassignmentsHandler(broker)),
                longApi(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        0,
                        0,
                        Gate.cluster(Operation.DESCRIBE),
                        new ListPartitionReassignmentsHandler(broker)),
                longApi(
                        ApiKeys.ALTER_REPLICA_LOG_DIRS,
                        1,
                        2,
                        Gate.cluster(Operation.ALTER),
                        new AlterReplicaLogDirsHandler(broker)),
                longApi(
                        ApiKeys.DESCRIBE_LOG_DIRS,
                        1,
                        5,
                        Gate.cluster(Operation.DESCRIBE),
                        new DescribeLogDirsHandler(broker, features.logDirs())),
                api(ApiKeys.DESCRIBE_CLUSTER, 0, 2, Gate.open(), new DescribeClusterHandler(broker)),
                api(ApiKeys.DESCRIBE_QUORUM, 0, 2, Gate.cluster(Operation.DESCRIBE), new DescribeQuorumHandler(broker)),
                longApi(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        0,
                        0,
                        Gate.open(),
                        new DescribeTopicPartitionsHandler(broker)),
                api(ApiKeys.ADD_RAFT_VOTER, 0, 1, Gate.cluster(Operation.ALTER), new AddRaftVoterHandler(broker)),
                api(ApiKeys.REMOVE_RAFT_VOTER, 0, 0, Gate.cluster(Operation.ALTER), new RemoveRaftVoterHandler(broker)),
                api(
                        ApiKeys.END_QUORUM_EPOCH,
                        0,
                        1,
                        Gate.cluster(Operation.CLUSTER_ACTION),
                        new EndQuorumEpochHandler(broker)),
                longApi(ApiKeys.DESCRIBE_PRODUCERS, 0, 0, Gate.open(), new DescribeProducersHandler(broker)),
                api(ApiKeys.UPDATE_FEATURES, 0, 2, Gate.cluster(Operation.ALTER), new UpdateFeaturesHandler(broker))));
        served.addAll(ofSecurity(broker));
        served.addAll(features.apis());
        served.addAll(ofLogin(logins));
        served.add(api(ApiKeys.API_VERSIONS, 0, 5, Gate.open(), new ApiVersionsHandler(broker, served)));
        return served.stream()
                .<Api<?, ?>>map(api -> features.admin().addTo(api))
                .toList();
    }

    /** The APIs with which a client logs in. */
    public static List<Api<?, ?>> ofLogin(Executor logins) {
        return List.of(
                api(ApiKeys.SASL_HANDSHAKE, 0, 1, Gate.open(), new SaslHandshakeHandler()),
                api(ApiKeys.SASL_AUTHENTICATE, 0, 2, Gate.open(), new SaslAuthenticateHandler(logins)));
    }

    /** The APIs of access rules, users, delegation tokens and quotas. */
    private static List<Api<?, ?>> ofSecurity(Broker broker) {
        return List.of(
                longApi(ApiKeys.DESCRIBE_ACLS, 1, 3, Gate.cluster(Operation.DESCRIBE), new DescribeAclsHandler(broker)),
                longApi(ApiKeys.CREATE_ACLS, 1, 3, Gate.cluster(Operation.ALTER), new CreateAclsHandler(broker)),
                longApi(ApiKeys.DELETE_ACLS, 1, 3, Gate.cluster(Operation.ALTER), new DeleteAclsHandler(broker)),
                api(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        0,
                        0,
                        Gate.cluster(Operation.DESCRIBE),
                        new DescribeUserScramCredentialsHandler(broker)),
                longApi(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        0,
                        0,
                        Gate.cluster(Operation.ALTER),
                        new AlterUserScramCredentialsHandler(broker)),
                longApi(ApiKeys.CREATE_DELEGATION_TOKEN, 1, 3, Gate.open(), new CreateDelegationTokenHandler(broker)),
                longApi(ApiKeys.RENEW_DELEGATION_TOKEN, 1, 2, Gate.open(), new RenewDelegationTokenHandler(broker)),
                longApi(ApiKeys.EXPIRE_DELEGATION_TOKEN, 1, 2, Gate.open(), new ExpireDelegationTokenHandler(broker)),
                longApi(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                        1,
                        3,
                        Gate.open(),
                        new DescribeDelegationTokenHandler(broker)),
                longApi(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        0,
                        1,
                        Gate.cluster(Operation.DESCRIBE_CONFIGS),
                        new DescribeClientQuotasHandler(broker)),
                longApi(
                        ApiKeys.ALTER_CLIENT_QUOTAS,
                        0,
                        1,
                        Gate.cluster(Operation.ALTER_CONFIGS),
                        new AlterClientQuotasHandler(broker)));
    }
}
