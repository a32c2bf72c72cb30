package io.barnabas.net.broker.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class AccountsTest {

    private static final Map<String, Map<String, String>> WITH_ANNA = Map.of("anna", Map.of("SCRAM-SHA-256", "proof"));

    private final Accounts accounts = new Accounts(() -> WITH_ANNA);

    @Test
    void anImageFromBeforeTheUserEndsNothingButARemovalDoesForGood() {
        Validity login = accounts.of("anna", "SCRAM-SHA-256");
        accounts.update(Map.of("ben", Map.of()));
        accounts.update(WITH_ANNA);
        assertThat(login.revocation()).isEmpty();

        accounts.update(Map.of());
        accounts.update(WITH_ANNA);
        assertThat(accounts.of("anna", "SCRAM-SHA-256").revocation()).isEmpty();
        assertThat(login.revocation()).isPresent();
    }

    @Test
    void aLoginEndsWithThePasswordOfItsMechanism() {
        assertThat(accounts.of("anna", "SCRAM-SHA-512").revocation()).isPresent();
    }
}
