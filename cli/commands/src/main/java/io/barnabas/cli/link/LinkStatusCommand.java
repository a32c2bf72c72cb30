package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the nodes' status of one link, or of all. */
@Command(
        name = "status",
        description = {
            "Show the lag and the problems of links.",
            "The exit code is 0 when every link is current or has failed over. It is 1 when a link has"
                    + " problems, is paused or reversing, or lags by more than link.lag.max.ms."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas link status",
            "  barnabas link status paris --partitions",
            "  barnabas link status paris --output json"
        })
final class LinkStatusCommand extends ClientCommand implements Callable<Integer> {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "LINK", arity = "0..1", description = "The link's name (default: all links).")
    private @Nullable String name;

    @Option(names = "--topics", description = "Also show the lag of each mirror topic.")
    private boolean showsTopics;

    @Option(names = "--partitions", description = "Also show the offsets and the lag of each mirror partition.")
    private boolean showsPartitions;

    @Override
    public Integer call() {
        if (name != null && name.isEmpty()) {
            throw new CommandFailedException("there is no link ''; omit the name to see all links");
        }
        List<LinkStatus> links = AdminApiClient.ask(
                        cluster, AdminApis.LINK_STATUS, LinkRequest.of(name == null ? "" : name, LinkStatus.Query.ANY))
                .links();
        PrintWriter out = spec.commandLine().getOut();
        if (output.isJson()) {
            Output.json(
                    out,
                    name == null
                            ? links.stream().map(ReportJson::fields).toList()
                            : ReportJson.fields(links.getFirst()));
        } else if (links.isEmpty()) {
            out.println("This cluster has no links; 'barnabas link create' makes it the standby of another cluster");
        } else {
            links.forEach(link -> print(out, link));
        }
        return links.stream().anyMatch(link -> link.condition().needsAttention()) ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    private void print(PrintWriter out, LinkStatus link) {
        // Problems quote what the source has said.
        LinkStatusText.lines(link).stream().map(Controls::shown).forEach(out::println);
        if (showsTopics) {
            out.println();
            output.rows(out, LinkStatusText.topics(link));
        }
        if (showsPartitions) {
            out.println();
            output.rows(out, LinkStatusText.partitions(link));
        }
    }
}
