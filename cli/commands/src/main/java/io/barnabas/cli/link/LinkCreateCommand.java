package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkChange;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkSpec;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Creates a link, after the nodes have checked its source. */
@Command(
        name = "create",
        description = {
            "Create a link that mirrors another Barnabas or Kafka cluster to this cluster.",
            "The nodes copy the source's records at the same offsets, along with its topic settings, group"
                    + " offsets, schemas, ACLs, quotas and users. Clients can read the mirror topics at any time,"
                    + " and can write to them after a failover."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas link create paris --from paris-1:9092",
            "  barnabas link create paris --from paris-1:9092 --topic '^(?!tmp)' --source-config paris.properties"
        })
final class LinkCreateCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "NAME", description = "A name for the link, such as the location of the source.")
    private String name;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "HOST[:PORT][,HOST[:PORT]...]",
            description = "The bootstrap servers of the source, at addresses that the nodes of this cluster can reach.")
    private String from;

    @Mixin
    private DefinitionOptions definition;

    @Option(names = "--dry-run", description = "Run the checks and show what would be mirrored, but change nothing.")
    private boolean dryRun;

    @Override
    public void run() {
        if (definition.isContradictory()) {
            throw new ParameterException(spec.commandLine(), "give --all or --topic, not both");
        }
        LinkSpec link = definition.spec(from, dryRun, spec.commandLine().getErr());
        LinkChange change = AdminApiClient.ask(cluster, AdminApis.LINK_CREATE, LinkRequest.of(name, link));
        PrintWriter messages = output.messages();
        messages.println(
                (dryRun ? "This creates" : "Created") + " link " + name + " from " + LinkText.source(change.link()));
        LinkText.print(spec.commandLine(), output, change);
        messages.println(
                dryRun
                        ? "This was a dry run: nothing was changed"
                        : "'barnabas link status " + name + "' shows its lag");
    }
}
