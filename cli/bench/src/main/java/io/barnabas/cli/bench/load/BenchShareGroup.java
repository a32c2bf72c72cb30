package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;

/** A share group for one measurement, which reads topics from their beginning. It is deleted when closed. */
public final class BenchShareGroup implements AutoCloseable {

    private static final short HEARTBEAT_VERSION = 1;

    private final ClusterClient cluster;
    private final String id = "bench-" + UUID.randomUUID();
    private final Map<String, String> config = new HashMap<>(Map.of("share.auto.offset.reset", "earliest"));

    /** @param overrides more settings of the group */
    public BenchShareGroup(ClusterClient cluster, Map<String, String> overrides) {
        this.cluster = cluster;
        config.putAll(overrides);
        try (Admin admin = cluster.admin()) {
            alterConfig(admin, AlterConfigOp.OpType.SET);
        }
    }

    public String id() {
        return id;
    }

    private void alterConfig(Admin admin, AlterConfigOp.OpType type) {
        List<AlterConfigOp> changes = config.entrySet().stream()
                .map(entry -> new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), type))
                .toList();
        cluster.get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, id), changes))
                .all());
    }

    /** Deletes the group and its settings. Stop its members first. */
    @Override
    public void close() {
        try (Admin admin = cluster.admin()) {
            alterConfig(admin, AlterConfigOp.OpType.DELETE);
            // A group with members cannot be deleted, and a killed one stays until its session ends.
            ShareGroupDescription group = cluster.shareGroup(admin, id);
            group.members().forEach(member -> remove(member, group.coordinator()));
            cluster.get(admin.deleteShareGroups(List.of(id)).all());
        }
    }

    /** Leaves in the member's name, because {@link Admin} cannot remove it. The deletion reports a member that remains. */
    private void remove(ShareMemberDescription member, Node coordinator) {
        ShareGroupHeartbeatRequestData leave = new ShareGroupHeartbeatRequestData()
                .setGroupId(id)
                .setMemberId(member.consumerId())
                .setMemberEpoch(ShareGroupHeartbeatRequest.LEAVE_GROUP_MEMBER_EPOCH);
        try (KafkaConnection connection = cluster.connect(coordinator, PlainRetries.TIMEOUT)) {
            connection.call(
                    ApiKeys.SHARE_GROUP_HEARTBEAT, HEARTBEAT_VERSION, leave, ShareGroupHeartbeatResponseData.class);
        } catch (IOException e) {
            throw new CommandFailedException("cannot remove a member of the group " + id + ": " + Failures.line(e), e);
        }
    }
}
