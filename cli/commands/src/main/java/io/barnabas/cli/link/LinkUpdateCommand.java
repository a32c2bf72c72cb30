package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkChange;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkSpec;
import java.io.PrintWriter;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Changes the login, the addresses or the selection of a link. */
@Command(
        name = "update",
        description = {
            "Change the password, the addresses or the topics of a link.",
            "The nodes check the new definition against the source before they use it. --topic replaces"
                    + " the topic selection, and --source-config replaces all client settings. Everything else is"
                    + " unchanged."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas link update paris --source-config paris.properties",
            "  barnabas link update paris --topic orders --topic '^billing-'"
        })
final class LinkUpdateCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "LINK", description = "The link's name.")
    private String name;

    @Option(
            names = "--from",
            paramLabel = "HOST[:PORT][,HOST[:PORT]...]",
            description = "New addresses for the same source cluster. If the link has a password,"
                    + " --source-config is also required.")
    private @Nullable String from;

    @Mixin
    private DefinitionOptions definition;

    @Override
    public void run() {
        if (from == null && definition.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "give --from, --source-config, --topic, --all or --replication-factor");
        }
        if (definition.isContradictory()) {
            throw new ParameterException(spec.commandLine(), "give --all or --topic, not both");
        }
        LinkSpec link = definition.spec(
                from, confirmation.isDryRun(), spec.commandLine().getErr());
        try (Admin admin = cluster.admin()) {
            AdminApiClient links = new AdminApiClient(cluster, admin);
            confirmation.ask(() -> losses(update(links, link.rehearsal())));
            LinkChange change = update(links, link);
            PrintWriter messages = output.messages();
            messages.println((link.dryRun() ? "This updates" : "Updated") + " link " + name + " from "
                    + LinkText.source(change.link()));
            LinkText.print(spec.commandLine(), output, change);
            losses(change).forEach(messages::println);
            if (link.dryRun()) {
                messages.println("This was a dry run: nothing was changed");
            }
        }
    }

    private LinkChange update(AdminApiClient links, LinkSpec link) {
        return links.ask(AdminApis.LINK_UPDATE, LinkRequest.of(name, link));
    }

    private static List<String> losses(LinkChange change) {
        return change.released().isEmpty() ? List.of() : List.of(LinkText.released(change.released()));
    }
}
