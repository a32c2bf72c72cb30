package io.barnabas.net.broker.health.rules;

import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import java.util.List;

/** Reports that deletions wait for the operator. A reverse, which also holds them, has the findings of its link. */
public final class DeletionHoldFindings {

    private static final Finding UNCONFIRMED = Finding.of(
            Severity.WARNING,
            Finding.Kind.SETTINGS_UNCONFIRMED,
            "The settings may be outdated after a recovery, so retention, compaction and the clean-up of the remote"
                    + " storage are suspended. Disk usage grows until you confirm the settings.",
            "Check them with 'barnabas export', correct them, and run 'barnabas quorum confirm-settings'");

    private DeletionHoldFindings() {}

    public static List<Finding> of(MetadataImage image) {
        return DeletionHold.isUnconfirmed(image) ? List.of(UNCONFIRMED) : List.of();
    }
}
