package io.barnabas.net.admin.health.rules;

import io.barnabas.net.common.config.Safeguard;
import java.util.List;

/**
 * How far one running node is on the way to a secure cluster.
 *
 * @param isPrepared whether it has keys, an authorizer, and a listener with TLS and logins
 * @param missing what it does not enforce
 * @param openListeners its listeners without TLS or without authentication
 * @param isAdminSuperUser whether {@code super.users} has the user admin
 * @param hasSeenSuperUser whether one has lately logged in on a listener that stays
 * @param uses what the last step would refuse, the most recent first
 */
public record NodeSafeguards(
        int node,
        boolean isPrepared,
        List<Safeguard> missing,
        List<String> openListeners,
        boolean isAdminSuperUser,
        boolean hasSeenSuperUser,
        long uptimeMs,
        List<OpenUse> uses) {

    /** The name of the first super user. */
    public static final String ADMIN = "admin";

    /**
     * Something that a client does, and that a secure node would refuse.
     *
     * @param idleMs the time since it last did so; 0 while it is connected
     */
    public record OpenUse(String text, long idleMs) {}

    boolean isSecure() {
        return missing.isEmpty() && openListeners.isEmpty();
    }
}
