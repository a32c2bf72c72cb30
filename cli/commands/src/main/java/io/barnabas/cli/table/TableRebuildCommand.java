package io.barnabas.cli.table;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.TableMessages.Description;
import io.barnabas.net.admin.message.TableMessages.Details;
import io.barnabas.net.admin.message.TableMessages.Order;
import io.barnabas.net.admin.message.TableMessages.Summary;
import java.io.PrintWriter;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Begins a new build of a table. */
@Command(
        name = "rebuild",
        description = {
            "Begin a new table from the records that the topic has now.",
            "The present table serves until the new one has caught up, and then stays under the name TOPIC@N. If the new one"
                    + " lacks rows whose records have left the log, it waits until this command confirms that."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas table rebuild orders"})
final class TableRebuildCommand extends ClientCommand implements Runnable {
    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(paramLabel = "TOPIC", description = "The topic's name.")
    private String topic;

    @Override
    public void run() {
        report.run(confirmation, this::rebuild);
    }

    private void rebuild() {
        try (Admin admin = cluster.admin()) {
            AdminApiClient client = new AdminApiClient(cluster, admin);
            Description described = client.ask(AdminApis.TABLE_DESCRIBE, topic);
            Summary table = described.summary();
            if (table.state().equals("off") || table.build() == 0) {
                throw new CommandFailedException(
                        table.build() == 0
                                ? "topic " + topic + " has no table yet"
                                : "table " + table.name()
                                        + " is off; give the name of a topic that has table.mode=append or table.mode=latest");
            }
            client.ask(AdminApis.TABLE_REBUILD, new Order(table.name(), table.build(), true, false));
            Details details = described.details();
            Summary running = details == null ? null : details.rebuild();
            List<String> losses = losses(table, details, running);
            if (confirmation.isDryRun()) {
                confirmation.proceed(() -> losses);
                return;
            } else if (running == null) {
                confirmation.ask(() -> losses);
            } else {
                confirmation.demand(() -> losses);
            }
            boolean accepts = !losses.isEmpty() && confirmation.isConfirmed();
            String name = table.name() + "@"
                    + client.ask(AdminApis.TABLE_REBUILD, new Order(table.name(), table.build(), false, accepts));
            PrintWriter out = report.messages();
            if (running != null && !accepts) {
                out.println(name + " is already being built. To begin again, first run 'barnabas table delete " + name
                        + "'");
            } else if (accepts || losses.isEmpty()) {
                out.println(name + " replaces table " + table.name() + " when it has caught up"
                        + (accepts ? ", whatever rows it lacks" : "") + "; the present one then stays as "
                        + table.name() + "@" + table.build());
            } else {
                out.println("Building " + name + ". If it lacks rows of table " + table.name()
                        + ", it replaces that only after" + " 'barnabas table rebuild " + table.name() + " --yes'");
            }
        }
    }

    private static List<String> losses(Summary table, @Nullable Details details, @Nullable Summary running) {
        String stays = " The present table, with " + TableCommand.rowsOf(table) + ", stays as " + table.name() + "@"
                + table.build() + ".";
        if (running != null && running.state().equals("unconfirmed")) {
            return List.of(running.name() + " has caught up, but " + running.problem() + "." + stays);
        }
        return details == null || details.rebuildLacksRows()
                ? List.of("The new table will lack the rows whose records are no longer in the log." + stays)
                : List.of();
    }
}
