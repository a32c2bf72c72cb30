package io.barnabas.net.node;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminDispatcher;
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
import io.barnabas.net.broker.api.topic.SetAsideRequests;
import io.barnabas.net.broker.api.transaction.AddOffsetsToTxnHandler;
import io.barnabas.net.broker.api.transaction.AddPartitionsToTxnHandler;
import io.barnabas.net.broker.api.transaction.DescribeProducersHandler;
import io.barnabas.net.broker.api.transaction.DescribeTransactionsHandler;
import io.barnabas.net.broker.api.transaction.EndTxnHandler;
import io.barnabas.net.broker.api.transaction.InitProducerIdHandler;
import io.barnabas.net.broker.api.transaction.ListTransactionsHandler;
import io.barnabas.net.broker.api.transaction.WriteTxnMarkersHandler;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.ApiTable;
import io.barnabas.net.broker.connection.Gate;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.balance.BalanceRequests;
import io.barnabas.net.feature.balance.Balancer;
import io.barnabas.net.feature.copy.link.LinkService;
import io.barnabas.net.feature.delay.Schedulers;
import io.barnabas.net.feature.delay.WaitingRecordsHandler;
import io.barnabas.net.feature.find.FindRequests;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.feature.schema.SchemaValidation;
import io.barnabas.net.feature.share.ShareSessions;
import io.barnabas.net.feature.share.api.AlterShareGroupOffsetsHandler;
import io.barnabas.net.feature.share.api.DeleteShareGroupOffsetsHandler;
import io.barnabas.net.feature.share.api.DescribeShareGroupOffsetsHandler;
import io.barnabas.net.feature.share.api.ReadShareGroupStateHandler;
import io.barnabas.net.feature.share.api.ShareAcknowledgeHandler;
import io.barnabas.net.feature.share.api.ShareFetchHandler;
import io.barnabas.net.feature.share.api.ShareGroupDescribeHandler;
import io.barnabas.net.feature.share.api.ShareGroupHeartbeatHandler;
import io.barnabas.net.feature.share.api.WriteShareGroupStateHandler;
import io.barnabas.net.feature.telemetry.GetTelemetrySubscriptionsHandler;
import io.barnabas.net.feature.telemetry.PushTelemetryHandler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The list of the Kafka APIs that a node serves, each with its versions, the permissions that it needs and its handler. */
public final class KafkaApis {

    private KafkaApis() {}

    /**
     * Returns the table of all APIs.
     *
     * @param broker the node that the handlers run in
     * @param logins threads that check passwords
     */
    public static ApiTable of(Broker broker, Executor logins) {
        SchemaRegistry schemas = new SchemaRegistry(broker);
        return of(
                broker,
                _ -> CompletableFuture.completedFuture(null),
                schemas,
                new FindRequests(broker, schemas, DecompressionBudget.alone(), ClientQuotas.NONE),
                new Balancer(broker),
                new LinkService(broker),
                new Schedulers(broker, Path.of("schedules")),
                new ShareSessions(broker),
                logins);
    }

    /** Returns the same APIs with the registry that the node serves over HTTP, and the services that it runs. */
    static ApiTable of(
            Broker broker,
            Function<TopicInfo, CompletableFuture<Void>> beforeDeleting,
            SchemaRegistry schemas,
            FindRequests finds,
            Balancer balancer,
            LinkService linkService,
            Schedulers schedulers,
            ShareSessions shares,
            Executor logins) {

        BalanceRequests balancing = new BalanceRequests(broker, balancer);
        AdminDispatcher admin = new AdminDispatcher(broker);
        HealthCheck health = new HealthCheck(broker);
        admin.serve(AdminApis.HEALTH, (context, _) -> health.verdict(context.access()));
        admin.serve(AdminApis.FIND, finds);
        admin.serve(AdminApis.WAITING_RECORDS, new WaitingRecordsHandler(broker, schedulers));
        new SetAsideRequests(broker).register(admin);
        balancing.register(admin);
        linkService.register(admin);
        MetadataHandler metadata = new MetadataHandler(broker);
        List<Api<?, ?>> served = new ArrayList<>(List.of(
                api(
                        ApiKeys.PRODUCE,
                        3,
                        13,
                        Gate.transaction(Operation.WRITE, ProduceRequestData::transactionalId),
                        new ProduceHandler(
                                broker,
                                new SchemaValidation(
                                        schemas, () -> broker.quorum().image().clusterId()))),
                api(ApiKeys.FETCH, 4, 18, Gate.open(), new FetchHandler(broker)),
                api(ApiKeys.LIST_OFFSETS, 1, 11, Gate.open(), new ListOffsetsHandler(broker)),
                longApi(ApiKeys.DELETE_RECORDS, 0, 2, Gate.open(), new DeleteRecordsHandler(broker)),
                api(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4, Gate.open(), new OffsetForLeaderEpochHandler(broker)),
                api(ApiKeys.INIT_PRODUCER_ID, 0, 5, Gate.producer(), new InitProducerIdHandler(broker)),
                api(ApiKeys.METADATA, 0, 13, Gate.open(), metadata, metadata::takesLong),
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
                longApi(ApiKeys.DELETE_TOPICS, 1, 6, Gate.open(), new DeleteTopicsHandler(broker, beforeDeleting)),
                longApi(ApiKeys.CREATE_PARTITIONS, 0, 3, Gate.open(), new CreatePartitionsHandler(broker)),
                longApi(ApiKeys.DESCRIBE_CONFIGS, 1, 4, Gate.open(), new DescribeConfigsHandler(broker)),
                longApi(ApiKeys.ALTER_CONFIGS, 0, 2, Gate.open(), new AlterConfigsHandler(broker, balancing)),
                longApi(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        0,
                        1,
                        Gate.open(),
                        new IncrementalAlterConfigsHandler(broker, balancing)),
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
                        new DescribeLogDirsHandler(broker)),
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
        served.addAll(ofShareGroups(broker, shares));
        served.add(api(
                ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, 0, 0, Gate.open(), new GetTelemetrySubscriptionsHandler(broker)));
        served.add(api(ApiKeys.PUSH_TELEMETRY, 0, 0, Gate.open(), new PushTelemetryHandler(broker)));
        served.add(api(ApiKeys.SASL_HANDSHAKE, 0, 1, Gate.open(), new SaslHandshakeHandler()));
        served.add(api(ApiKeys.SASL_AUTHENTICATE, 0, 2, Gate.open(), new SaslAuthenticateHandler(logins)));
        served.add(api(ApiKeys.API_VERSIONS, 0, 5, Gate.open(), new ApiVersionsHandler(broker, served)));
        return new ApiTable(
                served.stream().<Api<?, ?>>map(api -> admin.addTo(api)).toList());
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

    /** The APIs of share groups (KIP-932). */
    private static List<Api<?, ?>> ofShareGroups(Broker broker, ShareSessions sessions) {
        return List.of(
                api(
                        ApiKeys.SHARE_FETCH,
                        1,
                        2,
                        Gate.group(Operation.READ, request -> Objects.requireNonNullElse(request.groupId(), "")),
                        new ShareFetchHandler(broker, sessions)),
                api(
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        1,
                        2,
                        Gate.group(Operation.READ, request -> Objects.requireNonNullElse(request.groupId(), "")),
                        new ShareAcknowledgeHandler(broker, sessions)),
                api(
                        ApiKeys.READ_SHARE_GROUP_STATE,
                        0,
                        0,
                        Gate.progress(),
                        new ReadShareGroupStateHandler(broker, sessions)),
                api(
                        ApiKeys.WRITE_SHARE_GROUP_STATE,
                        0,
                        1,
                        Gate.cluster(Operation.CLUSTER_ACTION),
                        new WriteShareGroupStateHandler(broker)),
                longApi(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        0,
                        1,
                        Gate.open(),
                        new DescribeShareGroupOffsetsHandler(broker)),
                longApi(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        0,
                        0,
                        Gate.group(Operation.READ, AlterShareGroupOffsetsRequestData::groupId),
                        new AlterShareGroupOffsetsHandler(broker)),
                longApi(
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        0,
                        0,
                        Gate.group(Operation.DELETE, DeleteShareGroupOffsetsRequestData::groupId),
                        new DeleteShareGroupOffsetsHandler(broker)),
                api(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        1,
                        1,
                        Gate.group(Operation.READ, ShareGroupHeartbeatRequestData::groupId),
                        new ShareGroupHeartbeatHandler(broker)),
                longApi(ApiKeys.SHARE_GROUP_DESCRIBE, 1, 1, Gate.open(), new ShareGroupDescribeHandler(broker)));
    }

    private static <Q extends ApiMessage, A extends ApiMessage> Api<Q, A> api(
            ApiKeys key, int minVersion, int maxVersion, Gate<Q> gate, ApiHandler<Q, A> handler) {
        return api(key, minVersion, maxVersion, gate, handler, request -> false);
    }

    /** An API for administrators, whose requests are few and may concern the whole cluster. */
    private static <Q extends ApiMessage, A extends ApiMessage> Api<Q, A> longApi(
            ApiKeys key, int minVersion, int maxVersion, Gate<Q> gate, ApiHandler<Q, A> handler) {
        return api(key, minVersion, maxVersion, gate, handler, request -> true);
    }

    private static <Q extends ApiMessage, A extends ApiMessage> Api<Q, A> api(
            ApiKeys key,
            int minVersion,
            int maxVersion,
            Gate<Q> gate,
            ApiHandler<Q, A> handler,
            Predicate<Q> longWork) {
        return new Api<>(key, (short) minVersion, (short) maxVersion, gate, handler, longWork);
    }
}
