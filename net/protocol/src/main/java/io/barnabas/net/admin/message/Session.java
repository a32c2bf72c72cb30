package io.barnabas.net.admin.message;

import java.util.List;

/**
 * A sign-in to the console, as all nodes know it.
 *
 * @param id the hash of the secret in the cookie, so that no other node learns the secret
 * @param password a hash of the user's stored credentials or of the provider's settings, whose change ends the session
 * @param ended whether the user has signed out. The entry stays until it expires, so that no node brings the session back
 */
public record Session(String id, String principal, List<String> groups, String password, long expiresMs, boolean ended)
        implements Shared {

    /** The sessions that one node sends to another. */
    public record Batch(List<Session> sessions) {}

    public Session signedOut() {
        return new Session(id, principal, groups, password, expiresMs, true);
    }

    @Override
    public String group() {
        return principal;
    }

    @Override
    public long timeMs() {
        return expiresMs;
    }

    @Override
    public int version() {
        return ended ? 1 : 0;
    }
}
