package io.barnabas.cli.link;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.link.failover.rules.FailoverOrder;
import io.barnabas.net.link.failover.rules.FailoverReport;
import io.barnabas.net.link.failover.rules.FailoverReport.Outcome;
import io.barnabas.net.link.message.LinkException;
import io.barnabas.net.link.message.LinkRequest;
import io.barnabas.net.link.message.LinkRequest.Action;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Ends a link, and opens its topics to clients. */
@Command(
        name = "failover",
        description = {
            "Stop mirroring, and let clients write to this cluster.",
            "It needs no answer from the source, and prints what may be lost. If the source still answers, it asks"
                    + " first. It can be repeated at any time."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas link failover paris --dry-run", "  barnabas link failover paris"})
final class LinkFailoverCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "LINK", description = "The link's name.")
    private String name;

    @Override
    public void run() {
        FailoverReport report;
        try (Admin admin = cluster.admin()) {
            report = failOver(new LinkClient(cluster, admin));
        }
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), report);
        }
        FailoverText.print(report, output.messages());
        FailoverText.requireSuccess(report);
    }

    private FailoverReport failOver(LinkClient client) {
        FailoverReport report = ask(client, new FailoverOrder(confirmation.isDryRun(), confirmation.isGiven()));
        if (confirmation.isDryRun() || report.outcome() != Outcome.DRY_RUN) {
            return report;
        }
        List<String> question = FailoverText.question(report);
        confirmation.demand(() -> question);
        return ask(client, new FailoverOrder(false, true));
    }

    private FailoverReport ask(LinkClient client, FailoverOrder order) {
        try {
            return client.ask(LinkRequest.of(Action.FAIL_OVER, name, order), FailoverReport.class);
        } catch (CommandFailedException e) {
            // Without a cause the client has given up its attempts; otherwise the cause is a refusal or a failed
            // lookup.
            boolean isUncertain = e.getCause() == null || (e.isTransient() && !e.isCausedBy(LinkException.class));
            if (order.isDryRun() || !isUncertain) {
                throw e;
            }
            throw new CommandFailedException(
                    Failures.line(e) + ". The link may be paused or failed over by now; run the command again",
                    e.getCause());
        }
    }
}
