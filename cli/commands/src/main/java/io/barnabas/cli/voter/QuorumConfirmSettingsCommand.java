package io.barnabas.cli.voter;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.common.config.DynamicKeys;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends the hold on deletions that a recovery has begun. */
@Command(
        name = "confirm-settings",
        description = {
            "Confirm the settings after a recovery, and resume retention and compaction.",
            "A recovery can bring back older settings, so nothing is deleted automatically until you run this"
                    + " command. First check the settings with 'barnabas export', and correct them."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quorum confirm-settings"})
public final class QuorumConfirmSettingsCommand implements Runnable {

    private static final String LOSS = "This deletes the records, committed offsets and backups that have expired under"
            + " the current settings, and resumes compaction.";

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Override
    public void run() {
        report.run(confirmation, () -> {
            try (Admin admin = cluster.admin()) {
                if (!confirm(admin, true)) {
                    report.messages().println("The settings of this cluster need no confirmation");
                } else if (confirmation.proceed(() -> List.of(LOSS))) {
                    confirm(admin, false);
                    report.messages().println("The settings are confirmed: retention and compaction resume");
                }
            }
        });
    }

    /** Returns false if the cluster does not wait for a confirmation. */
    private boolean confirm(Admin admin, boolean validateOnly) {
        ConfigResource allNodes = new ConfigResource(ConfigResource.Type.BROKER, "");
        AlterConfigOp set =
                new AlterConfigOp(new ConfigEntry(DynamicKeys.CONFIRM_SETTINGS, "true"), AlterConfigOp.OpType.SET);
        try {
            cluster.get(admin.incrementalAlterConfigs(
                            Map.of(allNodes, List.of(set)), new AlterConfigsOptions().validateOnly(validateOnly))
                    .all());
            return true;
        } catch (CommandFailedException e) {
            if (e.isCausedBy(ResourceNotFoundException.class)) {
                return false;
            }
            throw e;
        }
    }
}
