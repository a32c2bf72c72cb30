package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Resumes a paused link. */
@Command(
        name = "resume",
        description = "Resume mirroring from where a paused link stopped.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas link resume paris"})
final class LinkResumeCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "LINK", description = "The link's name.")
    private String name;

    @Override
    public void run() {
        AdminApiClient.ask(cluster, AdminApis.LINK_RESUME, LinkRequest.of(name));
        spec.commandLine()
                .getOut()
                .println("Link " + name + " is active; 'barnabas link status " + name + "' shows its lag");
    }
}
