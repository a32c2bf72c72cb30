package io.barnabas.net.common.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import java.util.List;

/** The warnings of every procedure that continues a cluster from older state. */
public final class HistoryNotes {
    /** The first feature level at which these procedures begin a new history. */
    public static final int LEVEL = FeatureLevels.Feature.HISTORIES.level();

    public static final String ACCESS =
            "Deleted users, old passwords and revoked rights may be back. Check 'barnabas user list' and"
                    + " 'barnabas acl list', and repeat the latest changes.";

    private static final String PRODUCER_IDS =
            "Below feature level " + LEVEL + ", the old cluster's producer ids are used again. Restart every producer:"
                    + " one that keeps running can cause the loss of another's records.";

    private HistoryNotes() {}

    /** Returns the warnings for a cluster that continues at a feature level. */
    public static List<String> at(int featureLevel) {
        return featureLevel >= LEVEL ? List.of(ACCESS) : List.of(ACCESS, PRODUCER_IDS);
    }
}
