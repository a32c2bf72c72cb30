package io.barnabas.cli.table;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.TableMessages.Order;
import io.barnabas.net.admin.message.TableMessages.Summary;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes one build of a table. */
@Command(
        name = "delete",
        description = "Delete a table with all its files. It may be the last copy of its rows.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas table delete orders@1 --dry-run", "  barnabas table delete orders --yes"
        })
final class TableDeleteCommand extends ClientCommand implements Runnable {
    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(paramLabel = "TABLE", description = TableCommand.NAME)
    private String name;

    @Override
    public void run() {
        report.run(confirmation, this::delete);
    }

    private void delete() {
        try (Admin admin = cluster.admin()) {
            AdminApiClient client = new AdminApiClient(cluster, admin);
            Summary table = client.ask(AdminApis.TABLE_DESCRIBE, name).summary();
            String topic = table.name().replaceFirst("@.*", "");
            if (table.build() == 0) {
                throw new CommandFailedException("topic " + topic + " has no table yet");
            }
            client.ask(AdminApis.TABLE_DELETE, new Order(topic, table.build(), true, false));
            boolean hasEarlier = name.equals(topic)
                    && client.ask(AdminApis.TABLE_LIST, Nothing.INSTANCE).tables().stream()
                            .anyMatch(other -> other.name().startsWith(topic + "@"));
            // The plain name would then mean an earlier build, which a repeated command would delete too.
            if (hasEarlier) {
                throw new CommandFailedException("topic " + topic + " has several tables; name one as TOPIC@N. The"
                        + " present one is " + topic + "@" + table.build());
            }
            List<String> losses = List.of("This deletes table " + name + " with " + TableCommand.rowsOf(table)
                    + ". Queries that are running will fail.");
            if (confirmation.isDryRun()) {
                confirmation.proceed(() -> losses);
                return;
            }
            confirmation.demand(() -> losses);
            Order order = new Order(topic, table.build(), false, false);
            boolean isGone = false;
            while (!isGone) {
                isGone = client.ask(AdminApis.TABLE_DELETE, order);
            }
            report.messages().println("Deleted table " + name);
        }
    }
}
