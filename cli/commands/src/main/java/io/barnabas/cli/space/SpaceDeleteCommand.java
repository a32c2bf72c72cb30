package io.barnabas.cli.space;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.message.SpaceMessages.Definition;
import io.barnabas.net.common.text.Words;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes a space. */
@Command(
        name = "delete",
        description = "Delete a space with its limits and its owners' ACLs. Its topics and groups stay.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas space delete payments. --dry-run"})
final class SpaceDeleteCommand extends ClientCommand implements Runnable {

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(paramLabel = "PREFIX", description = SpaceCommand.PREFIX)
    private String prefix;

    @Override
    public void run() {
        report.run(confirmation, this::delete);
    }

    private void delete() {
        try (Admin admin = cluster.admin()) {
            SpaceClient spaces = new SpaceClient(new AdminApiClient(cluster, admin));
            Definition space = spaces.require(prefix);
            if (confirmation.proceed(() -> losses(spaces, space))) {
                spaces.delete(space, false);
                report.messages().println("Deleted space " + prefix);
            }
        }
    }

    private List<String> losses(SpaceClient spaces, Definition space) {
        spaces.delete(space, true);
        return List.of("This deletes space " + prefix + " with its limits. Its topics and groups stay."
                + (space.owners().isEmpty()
                        ? ""
                        : " Its owners lose their rights to them: " + Words.some(space.owners()) + "."));
    }
}
