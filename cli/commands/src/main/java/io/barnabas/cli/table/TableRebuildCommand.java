package io.barnabas.cli.table;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.TableMessages.Order;
import io.barnabas.net.admin.message.TableMessages.Summary;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Begins a new build of a table. */
@Command(
        name = "rebuild",
        description = {
            "Begin a new table from the records that the topic has now.",
            "The present table stays under the name TOPIC@N."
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
            Summary table = client.ask(AdminApis.TABLE_DESCRIBE, topic).summary();
            if (table.state().equals("off") || table.build() == 0) {
                throw new CommandFailedException(
                        table.build() == 0
                                ? "topic " + topic + " has no table yet"
                                : "a table is rebuilt from its topic, which must exist and have the setting: 'barnabas topic alter "
                                        + topic + " --config table.mode=append'");
            }
            client.ask(AdminApis.TABLE_REBUILD, new Order(table.name(), table.build(), true));
            String old = table.name() + "@" + table.build();
            if (confirmation.proceed(() -> List.of("Table " + table.name()
                    + " starts empty, and gets only the records that the topic still has. The present one, with "
                    + TableCommand.rowsOf(table) + ", stays as " + old + "."))) {
                client.ask(AdminApis.TABLE_REBUILD, new Order(table.name(), table.build(), false));
                report.messages().println("Rebuilding " + table.name() + "; the present table is now " + old);
            }
        }
    }
}
