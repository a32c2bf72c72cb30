package io.barnabas.cli.voter;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.voter.rules.VoterRemoval;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a node from the voters of the metadata quorum. */
@Command(
        name = "remove-voter",
        description = {
            "Remove a node from the voters of the metadata quorum.",
            "The node stays in the cluster and does not have to be running. The request is rejected if the"
                    + " remaining live voters would not form a majority. If the node is the quorum leader, it"
                    + " transfers leadership first."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quorum remove-voter 3"})
public final class QuorumRemoveVoterCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "ID", description = "The node's id.")
    private int node;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            if (confirmation.proceed(() -> check(admin))) {
                cluster.get(admin.removeRaftVoter(node, Uuid.ZERO_UUID).all());
                output.messages().println("Node " + node + " is no longer a voter in the metadata quorum");
            }
            if (output.isJson()) {
                Output.json(
                        spec.commandLine().getOut(), new Result(node, confirmation.isDryRun() ? "planned" : "removed"));
            }
        }
    }

    record Result(int node, String outcome) {}

    /** Makes the checks of the quorum, and returns what is lost. */
    private List<String> check(Admin admin) {
        new Permissions(cluster, admin).requireAlterCluster();
        List<Integer> voters = cluster.get(admin.describeMetadataQuorum().quorumInfo()).voters().stream()
                .map(QuorumInfo.ReplicaState::replicaId)
                .toList();
        Set<Integer> live = cluster.get(admin.describeCluster().nodes()).stream()
                .map(Node::id)
                .collect(Collectors.toSet());
        VoterRemoval removal = new VoterRemoval(node, voters, live);
        removal.validationError().ifPresent(error -> {
            throw new CommandFailedException(error);
        });
        return List.of(removal.consequence());
    }
}
