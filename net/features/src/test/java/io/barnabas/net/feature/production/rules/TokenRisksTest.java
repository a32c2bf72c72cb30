package io.barnabas.net.feature.production.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.access.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenRisksTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sub.claim.name=sub                          | allow User:*      |
            sub.claim.name=email,sub                    | user anna         |
            sub.claim.name=email,sub                    | user a@x.org      | has that name: a@x.org
            sub.claim.name=email,sub                    | deny User:a@x.org | without the claim email
            sub.claim.name=email,client_name            | user anna         | has that name: admin
            sub.claim.name=preferred_username           | user anna         | has that name: admin
            sub.claim.name=email                        | user anna         | tokens of services
            sub.claim.name=upn,oid                      | user anna         | able to change
            sub.claim.name=email,sub expected.issuer=https://sts.windows.net/T/ | user anna | able to change
            sub.claim.name=sub                          | deny Group:a      | have no effect
            groups.claim.name=groups                    | deny Group:a      |
            jwks.endpoint.url=http://127.0.0.1:80/keys  | user anna         |
            jwks.endpoint.url=http://localhost.example/ | user anna         | without TLS
            expected.audience=barnabas,account          | user anna         | other applications
            expected.issuer=https://accounts.google.com | allow User:anna   |
            expected.issuer=https://accounts.google.com | allow User:*      | anyone can get
            """)
    void eachRiskHasOneObjectionIfTokensAreAccepted(String changed, String state, String expected) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "super.users",
                "User:admin",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        for (String setting :
                ("expected.issuer=i expected.audience=a jwks.endpoint.url=file:/keys " + changed).split(" ", -1)) {
            String[] pair = setting.split("=", 2);
            settings.put("sasl.oauthbearer." + pair[0], pair[1]);
        }
        String[] words = state.split(" ", 2);
        AccessRule rule = new AccessRule(
                new ResourcePattern(ResourceKind.TOPIC, false, "t"),
                words[1],
                "*",
                Operation.READ,
                words[0].equals("allow"));
        Security security = words[0].equals("user")
                ? Security.NONE.withUser(words[1], "SCRAM-SHA-256", Optional.of("proof"))
                : Security.NONE.withRules(AccessRules.NONE.with(List.of(rule), List.of()));
        assertThat(TokenRisks.of(settings, security)).isEmpty();

        settings.put("http.oidc.client.id", "console");
        assertThat(TokenRisks.of(settings, security))
                .hasSize(expected == null ? 0 : 1)
                .allMatch(objection -> objection.text().contains(expected));
    }
}
