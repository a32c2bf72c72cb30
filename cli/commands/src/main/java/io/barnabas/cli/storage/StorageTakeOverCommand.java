package io.barnabas.cli.storage;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.message.OwnershipMessages;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a cluster the owner of its directory. */
@Command(
        name = "take-over",
        description = {
            "Make this cluster the owner of its directory in the remote storage.",
            "On the owner, it dismisses the objections of other copies."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas storage take-over --uploads discard"})
final class StorageTakeOverCommand implements Runnable {

    enum Uploads {
        KEEP,
        DISCARD;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--uploads",
            paramLabel = "CHOICE",
            description =
                    "What to do with the other cluster's uploads: discard them if it is a clone, or keep them if this cluster runs on old copies of its disks.")
    private @Nullable Uploads uploads;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Override
    public void run() {
        new OwnershipChange(cluster, confirmation, report)
                .run(
                        switch (uploads) {
                            case null -> OwnershipMessages.Action.TAKE_OVER;
                            case KEEP -> OwnershipMessages.Action.TAKE_OVER_AND_KEEP;
                            case DISCARD -> OwnershipMessages.Action.TAKE_OVER_AND_DISCARD;
                        });
    }
}
