package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Dismisses the gaps that a link has recorded. */
@Command(
        name = "clear-gaps",
        description = {
            "Stop reporting gaps, which are records that the source deleted before they were mirrored.",
            "The records remain missing, and the node logs still list them. New gaps are reported as usual.",
            "If the source has returned with older metadata, the link now mirrors that metadata.",
            "A divergence, a missing start of a log and records that only the standby has stay until they are resolved, or"
                    + " until you run this command after a failover."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas link clear-gaps paris"})
final class LinkClearGapsCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "LINK", description = "The link's name.")
    private String name;

    @Override
    public void run() {
        AdminApiClient.ask(cluster, AdminApis.LINK_CLEAR_GAPS, LinkRequest.of(name));
        spec.commandLine().getOut().println("Cleared the reported gaps of link " + name);
    }
}
