package io.barnabas.net.broker.security.login;

import io.barnabas.net.common.config.SaslNames;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Ties logins by password to their user. A new password keeps the account. A user who is removed and added again has another one,
 * which only the sequence of the metadata's images shows.
 */
final class Accounts {

    private final Supplier<? extends Map<String, Map<String, String>>> users;

    /** An identity for each existing user whose name a client has given. */
    private final Map<String, Object> accounts = new ConcurrentHashMap<>();

    private Map<String, ?> previous = Map.of();

    Accounts(Supplier<? extends Map<String, Map<String, String>>> users) {
        this.users = users;
    }

    /** Returns the validity of a login that begins now. */
    Validity of(String name, String mechanism) {
        Object account = accounts.computeIfAbsent(name, _ -> users.get().containsKey(name) ? new Object() : null);
        return Validity.asLongAs(
                () -> account != null && account.equals(accounts.get(name)) && hasPassword(name, mechanism),
                "the user was removed");
    }

    private boolean hasPassword(String name, String mechanism) {
        Map<String, String> proofs = users.get().get(name);
        return proofs != null && (mechanism.equals(SaslNames.PLAIN) || proofs.containsKey(mechanism));
    }

    /** Takes the users of the next image. It may be older than a login, so the absence of a name alone ends nothing. */
    @SuppressWarnings("ReferenceEquality") // an image shares all parts that a change did not touch
    void update(Map<String, ?> next) {
        if (next != previous) {
            accounts.keySet().removeIf(name -> previous.containsKey(name) && !next.containsKey(name));
            previous = next;
        }
    }
}
