package io.barnabas.cli.link;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.link.message.LinkRequest;
import io.barnabas.net.link.message.LinkRequest.Action;
import io.barnabas.net.link.message.LinkView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Dismisses the gaps that a link has recorded. */
@Command(
        name = "clear-gaps",
        description = {
            "Stop reporting the records that the source removed before they were mirrored.",
            "The records stay missing, and the logs of the nodes still name them. Later gaps are reported again."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas link clear-gaps paris"})
final class LinkClearGapsCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterClient cluster;

    @Parameters(paramLabel = "LINK", description = "The link's name.")
    private String name;

    @Override
    public void run() {
        LinkClient.ask(cluster, LinkRequest.of(Action.CLEAR_GAPS, name), LinkView.class);
        spec.commandLine().getOut().println("Link " + name + " reports no gaps any more");
    }
}
