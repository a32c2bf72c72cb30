import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.server.IntegrationTestUtils;
import org.apache.kafka.test.TestUtils;

/** The removal of what a test has left in a cluster, which is much quicker than starting another. */
record Cleaner(Nodes nodes, Admin admin) {

    private static final int LEAVE_EPOCH = -1;
    private static final int TIMEOUT_MS = 5_000;

    /** Returns whether the cluster is as good as new. */
    static boolean clean(Nodes nodes) {
        Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                nodes.bootstrapServers(),
                "request.timeout.ms",
                TIMEOUT_MS,
                "default.api.timeout.ms",
                TIMEOUT_MS,
                "enable.metrics.push",
                false));
        try {
            Cleaner cleaner = new Cleaner(nodes, admin);
            cleaner.transactions();
            cleaner.groups();
            cleaner.settings();
            cleaner.users();
            cleaner.topics();
            return true;
        } catch (Exception | AssertionError e) {
            System.out.println("the cluster could not be cleaned: " + e);
            return false;
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private void transactions() throws Exception {
        for (TransactionListing transaction : admin.listTransactions().all().get()) {
            if (transaction.state() == TransactionState.ONGOING) {
                admin.fenceProducers(List.of(transaction.transactionalId()))
                        .all()
                        .get();
            }
        }
    }

    private void groups() throws Exception {
        for (GroupListing group : admin.listGroups().all().get()) {
            if (group.groupState().orElseThrow() != GroupState.EMPTY) {
                removeMembers(group.groupId(), group.type().orElseThrow());
            }
            admin.deleteConsumerGroups(List.of(group.groupId())).all().get();
        }
    }

    private void removeMembers(String id, GroupType type) throws Exception {
        List<String> ids = List.of(id);
        switch (type) {
            case SHARE -> {
                var group = admin.describeShareGroups(ids).all().get().get(id);
                for (var member : group.members()) {
                    var leave = new ShareGroupHeartbeatRequestData()
                            .setGroupId(id)
                            .setMemberId(member.consumerId())
                            .setMemberEpoch(LEAVE_EPOCH);
                    send(
                            new ShareGroupHeartbeatRequest.Builder(leave),
                            group.coordinator().id());
                }
            }
            case STREAMS -> {
                var group = admin.describeStreamsGroups(ids).all().get().get(id);
                for (var member : group.members()) {
                    var leave = new StreamsGroupHeartbeatRequestData()
                            .setGroupId(id)
                            .setMemberId(member.memberId())
                            .setMemberEpoch(LEAVE_EPOCH);
                    send(
                            new StreamsGroupHeartbeatRequest.Builder(leave),
                            group.coordinator().id());
                }
            }
            case CLASSIC -> {
                // Raw requests, since the Admin client cannot read the assignments that tests make up.
                for (int node : nodes.ids()) {
                    DescribeGroupsResponse group = send(
                            new DescribeGroupsRequest.Builder(new DescribeGroupsRequestData().setGroups(ids)), node);
                    for (var member : group.data().groups().getFirst().members()) {
                        var leave = new LeaveGroupRequestData.MemberIdentity().setMemberId(member.memberId());
                        send(new LeaveGroupRequest.Builder(id, List.of(leave)), node);
                    }
                }
            }
            default ->
                admin.removeMembersFromConsumerGroup(id, new RemoveMembersFromConsumerGroupOptions())
                        .all()
                        .get();
        }
    }

    private <T extends AbstractResponse> T send(AbstractRequest.Builder<?> request, int node) throws IOException {
        return IntegrationTestUtils.connectAndReceive(request.build(), nodes.port(node));
    }

    private void settings() throws Exception {
        List<ConfigResource> resources =
                new ArrayList<>(admin.listConfigResources().all().get());
        resources.removeIf(
                one -> one.type() == ConfigResource.Type.TOPIC || one.type() == ConfigResource.Type.BROKER_LOGGER);
        resources.add(new ConfigResource(ConfigResource.Type.BROKER, ""));
        for (var described : admin.describeConfigs(resources).all().get().entrySet()) {
            List<AlterConfigOp> deletions = described.getValue().entries().stream()
                    .filter(entry -> entry.source().name().startsWith("DYNAMIC"))
                    // Kafka sets this one itself, and refuses to delete it.
                    .filter(entry -> !entry.name().equals("min.insync.replicas"))
                    .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.DELETE))
                    .toList();
            if (!deletions.isEmpty()) {
                admin.incrementalAlterConfigs(Map.of(described.getKey(), deletions))
                        .all()
                        .get();
            }
        }
    }

    private void users() throws Exception {
        for (var quotas : admin.describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .entrySet()) {
            var deletions = quotas.getValue().keySet().stream()
                    .map(key -> new ClientQuotaAlteration.Op(key, null))
                    .toList();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(quotas.getKey(), deletions)))
                    .all()
                    .get();
        }
        for (var user : admin.describeUserScramCredentials().all().get().values()) {
            for (var credential : user.credentialInfos()) {
                admin.alterUserScramCredentials(
                                List.of(new UserScramCredentialDeletion(user.name(), credential.mechanism())))
                        .all()
                        .get();
            }
        }
        if (nodes.settings(0).containsKey("authorizer.class.name")) {
            admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        }
    }

    private void topics() throws Exception {
        admin.deleteTopics(admin.listTopics().names().get()).all().get();
        for (int id : nodes.ids()) {
            TestUtils.waitForCondition(
                    () -> nodes.metadata(id).topics().stream().allMatch(topic -> topic.isInternal()),
                    TIMEOUT_MS,
                    "topics are left");
        }
    }
}
