package io.barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class UserNameTest {

    @ParameterizedTest
    @CsvSource({
        "anna, anna",
        "User:anna, anna",
        "user:anna, anna",
        "User:*, *",
        "User:User:anna, User:anna",
        "User:Group:ops, Group:ops",
        "system:serviceaccount:shop, system:serviceaccount:shop"
    })
    void aUserIsTheSameWithAndWithoutTheTypeOfThePrincipal(String typed, String login) {
        UserName user = UserName.parse(typed);

        assertThat(user.login()).isEqualTo(login);
        assertThat(user.principal()).isEqualTo("User:" + login);
        assertThat(UserName.parse(UserName.shown(user.principal()))).isEqualTo(user);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "User:", "Group:ops"})
    void textThatNamesNoUserIsRefused(String typed) {
        assertThatThrownBy(() -> UserName.parse(typed)).isInstanceOf(TypeConversionException.class);
    }

    @Test
    void aLoginThatLooksLikeAPrincipalIsNotTakenForAnotherUser() {
        assertThat(UserName.among(Set.of("anna"), "User:anna").principal()).isEqualTo("User:anna");
        assertThat(UserName.among(Set.of("anna", "User:anna"), "User:anna").principal())
                .isEqualTo("User:User:anna");
        assertThatThrownBy(() -> UserName.among(Set.of("anna"), "User:ben"))
                .hasMessageContainingAll("no user 'ben'", "deny ACL");
    }

    @Test
    void aQuotaNamesItsUserInTheSameWay() {
        assertThat(Payer.parse("User:anna"))
                .isEqualTo(Payer.parse("user:User:anna"))
                .hasToString("user:anna");
        assertThat(Payer.parse("user:CN=a,OU=b,client:app").entity().entries()).containsEntry("user", "CN=a,OU=b");
        assertThatThrownBy(() -> Payer.parse("user:anna,user:ben")).hasMessageContaining("twice");
    }
}
