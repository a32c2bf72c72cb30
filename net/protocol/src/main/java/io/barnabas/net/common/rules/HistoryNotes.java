package io.barnabas.net.common.rules;

/** The warnings of every procedure that continues a cluster from older state. */
public final class HistoryNotes {

    public static final String ACCESS =
            "Deleted users, old passwords and revoked rights may be back. Check 'barnabas user list' and"
                    + " 'barnabas acl list', and repeat the latest changes.";

    private HistoryNotes() {}
}
