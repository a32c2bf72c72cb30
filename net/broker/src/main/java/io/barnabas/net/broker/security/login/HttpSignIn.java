package io.barnabas.net.broker.security.login;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings by which users of the console and the HTTP API are authenticated, beside their passwords.
 *
 * @param tokens which bearer tokens are valid; empty when none are
 * @param client empty without single sign-on
 */
public record HttpSignIn(Duration sessionTimeout, Optional<Tokens.Settings> tokens, Optional<Client> client) {

    /** The console's registration at the provider. */
    public record Client(String id, Optional<String> secret, List<String> scopes) {

        @Override
        public String toString() {
            return id;
        }
    }
}
