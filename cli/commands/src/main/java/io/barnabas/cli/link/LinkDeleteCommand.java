package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkView;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes a link, and keeps its topics. */
@Command(
        name = "delete",
        description = {
            "Delete a link and its stored password.",
            "No topics are deleted. Mirror topics stay read-only, and a new link can continue to mirror"
                    + " them. To make them writable, run 'barnabas link failover' first."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas link delete paris --dry-run", "  barnabas link delete paris"})
final class LinkDeleteCommand implements Runnable {

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private ChangeReport report;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "LINK", description = "The link's name.")
    private String name;

    @Override
    public void run() {
        report.run(confirmation, () -> {
            try (Admin admin = cluster.admin()) {
                delete(new AdminApiClient(cluster, admin));
            }
        });
    }

    private void delete(AdminApiClient links) {
        LinkView link = describe(links);
        confirmation.watch(() -> describe(links).state());
        if (confirmation.proceed(() ->
                List.of("This deletes link " + name + " from " + LinkText.source(link) + ".", consequence(link)))) {
            links.ask(AdminApis.LINK_DELETE, LinkRequest.of(name, link.id()));
            report.messages().println("Deleted link " + name);
            report.messages().println(consequence(link));
        }
    }

    private LinkView describe(AdminApiClient links) {
        return links.ask(AdminApis.LINK_DESCRIBE, LinkRequest.of(name));
    }

    private static String consequence(LinkView link) {
        if (link.topics().isEmpty()) {
            return "It has no mirror topics.";
        }
        if (link.state().equals(LinkView.REVERSING)) {
            return "Its topics stay read-only, and may still have records that the source does not have."
                    + " 'barnabas link reverse' on the new primary restarts the reversal, and 'barnabas config unset topic:NAME"
                    + " follows' makes a topic writable as it is.";
        }
        return link.state().equals(LinkView.FAILED_OVER)
                ? "Its topics stay writable. Without its fork offsets, 'barnabas link reverse' cannot make the old source"
                        + " follow this cluster."
                : LinkText.released(
                        link.topics().stream().map(LinkView.Topic::name).toList());
    }
}
