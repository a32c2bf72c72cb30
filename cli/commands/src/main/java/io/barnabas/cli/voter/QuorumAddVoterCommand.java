package io.barnabas.cli.voter;

import io.barnabas.cli.shared.ClientCommand;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Adds a node to the voters of the metadata quorum. */
@Command(
        name = "add-voter",
        description = {
            "Make a running node a voter in the metadata quorum.",
            "Use an odd number of voters. A quorum of 3 or 4 voters tolerates one failure, and a quorum of"
                    + " 5 tolerates two."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quorum add-voter 4"})
public final class QuorumAddVoterCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "ID", description = "The node's id.")
    private int node;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            // The cluster knows the address of the node's Raft server from its registration.
            cluster.get(admin.addRaftVoter(node, Uuid.ZERO_UUID, Set.of()).all());
            spec.commandLine().getOut().println("Node " + node + " is now a voter in the metadata quorum");
        }
    }
}
