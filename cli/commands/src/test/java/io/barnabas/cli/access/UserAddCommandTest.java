package io.barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserAddCommandTest {

    @Test
    void aUserWithoutNewAclsIsToldSoUnlessItIsASuperUser() {
        Optional<String> superUsers = Optional.of("User:node; User:admin");

        assertThat(UserAddCommand.withoutRules("admin", superUsers)).startsWith("admin has all permissions");
        assertThat(UserAddCommand.withoutRules("min", superUsers)).startsWith("min was created without new ACLs");
        assertThat(UserAddCommand.withoutRules("admin", Optional.empty()))
                .startsWith("admin was created without new ACLs");
    }
}
