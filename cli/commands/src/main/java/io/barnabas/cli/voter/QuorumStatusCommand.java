package io.barnabas.cli.voter;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the metadata quorum. */
@Command(
        name = "status",
        description = "Show the leader, term and members of the metadata quorum, and the replication progress of"
                + " each member.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quorum status"})
public final class QuorumStatusCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            QuorumInfo quorum = cluster.get(admin.describeMetadataQuorum().quorumInfo());
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("clusterId", cluster.get(admin.describeCluster().clusterId()));
            fields.put("leader", quorum.leaderId());
            fields.put("term", quorum.leaderEpoch());
            fields.put("committed", quorum.highWatermark());
            List<Map<String, Object>> members = new ArrayList<>();
            quorum.voters().forEach(voter -> members.add(member(voter, "voter", quorum)));
            quorum.observers().forEach(observer -> members.add(member(observer, "listener", quorum)));
            if (output.format() == Output.Format.JSON) {
                fields.put("members", members);
                output.one(spec.commandLine().getOut(), fields);
            } else {
                output.one(spec.commandLine().getOut(), fields);
                spec.commandLine().getOut().println();
                output.rows(spec.commandLine().getOut(), members);
            }
        }
    }

    private static Map<String, Object> member(QuorumInfo.ReplicaState state, String role, QuorumInfo quorum) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("node", state.replicaId());
        row.put("role", state.replicaId() == quorum.leaderId() ? "leader" : role);
        row.put("index", state.logEndOffset() < 0 ? "unknown" : state.logEndOffset());
        row.put(
                "lag",
                state.logEndOffset() < 0 ? "unknown" : Math.max(0, quorum.highWatermark() - state.logEndOffset()));
        return row;
    }
}
