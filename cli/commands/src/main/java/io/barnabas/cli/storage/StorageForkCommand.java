package io.barnabas.cli.storage;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.message.OwnershipMessages;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Gives a clone a directory of its own. */
@Command(
        name = "fork",
        description = {
            "Give a clone its own directory in the remote storage.",
            "The cluster copies the uploads of its topics there, and continues if the command is interrupted."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas storage fork"})
final class StorageForkCommand implements Runnable {

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Override
    public void run() {
        new OwnershipChange(cluster, confirmation, report).run(OwnershipMessages.Action.FORK);
    }
}
