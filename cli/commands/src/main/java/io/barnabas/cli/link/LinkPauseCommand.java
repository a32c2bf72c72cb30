package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Pauses a link. */
@Command(
        name = "pause",
        description = {
            "Pause mirroring until the link is resumed.",
            "The mirror topics stay read-only. Records that the source deletes during the pause cannot be"
                    + " mirrored later."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas link pause paris"})
final class LinkPauseCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "LINK", description = "The link's name.")
    private String name;

    @Override
    public void run() {
        AdminApiClient.ask(cluster, AdminApis.LINK_PAUSE, LinkRequest.of(name));
        spec.commandLine()
                .getOut()
                .println("Link " + name + " is paused. Run 'barnabas link resume " + name
                        + "' before the source's retention deletes records that are not mirrored yet");
    }
}
