package io.barnabas.net.broker.security.login.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jose4j.json.JsonUtil;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The providers' tokens, without times and with short ids, under the settings that the manual recommends. */
class TokenRuleTest {

    private static final Map<String, TokenRule> PROVIDERS = Map.of(
            "Entra",
                    rule(
                            "https://login.microsoftonline.com/T/v2.0,https://sts.windows.net/T/",
                            "app,api://app",
                            "oid",
                            "groups"),
            "Okta", rule("https://x.okta.com/oauth2/default", "app", "email,sub", "groups"),
            "Keycloak", rule("https://x.example/realms/r", "app", "email,sub", "realm_access.roles"),
            "Google", rule("https://accounts.google.com,accounts.google.com", "app", "email,sub", null),
            "Cognito", rule("https://cognito-idp.eu-west-1.amazonaws.com/P", "app,7bill", "sub", "cognito:groups"));

    private static TokenRule rule(String issuer, String audience, String names, String groups) {
        return new TokenRule(issuer, TokenRule.items(audience), names, Optional.ofNullable(groups));
    }

    private static String outcome(TokenRule rule, String json) throws JoseException {
        Map<String, Object> claims = new HashMap<>(JsonUtil.parseJson("{" + json + "}"));
        claims.putIfAbsent("iss", TokenRule.issuers(rule.issuer()).getFirst());
        return switch (rule.userOf(claims)) {
            case TokenRule.Accepted user -> user.principal() + " " + new TreeSet<>(user.groups());
            case TokenRule.Refused refused -> refused.reason();
        };
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            Entra    | ID token       | User:o1 [Group:g1]        | "ver":"2.0","aud":"app","sub":"AAx","oid":"o1","preferred_username":"anna@x.org","groups":["g1"]
            Entra    | person v2      | User:o1 [Group:g1]        | "ver":"2.0","aud":"app","sub":"BBx","oid":"o1","azp":"c","scp":"read","groups":["g1"]
            Entra    | person v1      | User:o1 [Group:g1]        | "ver":"1.0","iss":"https://sts.windows.net/T/","aud":"api://app","sub":"BBx","oid":"o1","upn":"anna@x.org","groups":["g1"]
            Entra    | service v2     | User:o2 []                | "ver":"2.0","aud":"app","sub":"o2","oid":"o2","azp":"c","idtyp":"app","roles":["write"]
            Entra    | service v1     | User:o2 []                | "ver":"1.0","iss":"https://sts.windows.net/T/","aud":"api://app","sub":"o2","oid":"o2","appid":"c"
            Entra    | overage        | User:o1 [?*]              | "aud":"app","oid":"o1","_claim_names":{"groups":"src1"},"_claim_sources":{"src1":{"endpoint":"https://x.example"}}
            Entra    | implicit flow  | User:o1 [?*]              | "aud":"app","oid":"o1","hasgroups":true
            Entra    | other tenant   | another issuer            | "ver":"1.0","iss":"https://sts.windows.net/U/","aud":"app","oid":"o1"
            Okta     | ID token       | User:anna@x.org [Group:a] | "ver":1,"aud":"app","sub":"00u1","email":"anna@x.org","groups":["a"]
            Okta     | person         | User:anna@x.org [Group:a] | "ver":1,"aud":"app","sub":"anna@x.org","uid":"00u1","cid":"0oa1","scp":["openid"],"groups":["a"]
            Okta     | service        | User:0oa2 []              | "ver":1,"aud":"app","sub":"0oa2","cid":"0oa2","scp":["kafka"]
            Okta     | as a person    | must not contain an @     | "ver":1,"aud":"app","sub":"anna@x.org","cid":"anna@x.org"
            Okta     | as a service   | must contain an @         | "ver":1,"aud":"app","sub":"0oa2","uid":"00u1","cid":"0oa1"
            Keycloak | person         | User:anna@x.org [Group:a] | "aud":["app","account"],"sub":"u1","email":"anna@x.org","email_verified":true,"realm_access":{"roles":["a"]}
            Keycloak | service        | User:u2 [Group:b]         | "aud":["app","account"],"sub":"u2","client_id":"bill","preferred_username":"service-account-bill","email_verified":false,"realm_access":{"roles":["b"]}
            Keycloak | unverified     | has not verified          | "aud":"app","sub":"u3","email":"anna@x.org","email_verified":false
            Keycloak | no mapper      | another audience          | "aud":"account","sub":"u2","azp":"app"
            Keycloak | no audience    | another audience          | "sub":"u2","client_id":"app"
            Google   | person         | User:anna@x.org []        | "aud":"app","azp":"app","sub":"107","hd":"x.org","email":"anna@x.org","email_verified":"true"
            Google   | short issuer   | User:anna@x.org []        | "iss":"accounts.google.com","aud":"app","sub":"107","email":"anna@x.org","email_verified":true
            Google   | service        | User:b@p.iam.gserviceaccount.com [] | "aud":"app","azp":"112","sub":"112","email":"b@p.iam.gserviceaccount.com","email_verified":true
            Google   | without email  | User:112 []               | "aud":"app","azp":"112","sub":"112"
            Google   | unverified     | has not verified          | "aud":"app","sub":"108","email":"anna@x.org","email_verified":"false"
            Cognito  | ID token       | User:u1 [Group:a]         | "token_use":"id","aud":"app","sub":"u1","cognito:username":"anna","cognito:groups":["a"]
            Cognito  | person         | User:u1 [Group:a]         | "token_use":"access","client_id":"app","sub":"u1","username":"anna","cognito:groups":["a"]
            Cognito  | service        | User:7bill []             | "token_use":"access","client_id":"7bill","sub":"7bill","scope":"kafka/read"
            Cognito  | other client   | its client_id is not in   | "token_use":"access","client_id":"8x","sub":"8x"
            Cognito  | other resource | another audience          | "token_use":"access","client_id":"app","aud":"https://y.example","sub":"u1"
            """)
    void peopleAndServicesOfEachProvider(String provider, String kind, String expected, String claims)
            throws JoseException {
        assertThat(outcome(PROVIDERS.get(provider), claims)).as(kind).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            groups  | []                              | "groups":[]
            groups  | [Group:a]                       | "groups":"a"
            groups  | [?Group:a, ?Group:b, Group:a b] | "groups":"a b"
            groups  | [?Group:a, ?Group:b, Group:a,b] | "groups":"a,b"
            groups  | [?*]                            | "groups":{"a":true}
            groups  | [?*, Group:a]                   | "groups":["a",7,null,{"name":"b"}]
            groups  | [?*, Group:a]                   | "groups":["a"],"_claim_names":{"groups":"src1"}
            groups  | [?*, Group:src1]                | "groups":"src1","_claim_sources":{"src1":{}}
            groups  | [?*]                            | "groups:src1":{}
            groups  | [?*]                            | "hasgroups":"true"
            groups  | []                              | "_claim_names":{"address":"src1"}
            roles   | [?*]                            | "_claim_names":{"groups":"src1"}
            roles   | [Group:a]                       | "roles":["a"],"_claim_names":{"groups":"src1"}
            x.org/g | [Group:a]                       | "x.org/g":["a"]
            x.org/g | [?*]                            | "_claim_names":{"x.org/g":"src1"}
            x.roles | [?*]                            | "x":["a"]
            x.roles | [?*]                            | "_claim_names":{"x":"src1"}
            x.roles | []                              | "x":{}
            """)
    void groupsThatCannotBeReadArePossible(String claim, String groups, String claims) throws JoseException {
        assertThat(outcome(rule("i", "app", "sub", claim), "\"aud\":\"app\",\"sub\":\"u\"," + claims))
                .isEqualTo("User:u " + groups);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sub   | User:a@x.org []  | "sub":"a@x.org","email_verified":false,"hasgroups":true
            email | User:admin []    | "email":"admin"
            email | has no claim     | "sub":"billing"
            email | has not verified | "email":"a@x.org","xms_edov":false
            """)
    void aSingleClaimMayHaveAnyNameAndNoFallback(String claim, String expected, String claims) throws JoseException {
        assertThat(outcome(rule("CN=a,O=b", "app", claim, null), "\"iss\":\"CN=a,O=b\",\"aud\":\"app\"," + claims))
                .contains(expected);
    }

    @Test
    void noNameComesFromBothClaims() {
        long seed = Seeds.draw();
        SplittableRandom random = new SplittableRandom(seed);
        TokenRule rule = rule("i", "app", "email,sub", null);
        for (int i = 0; i < 1_000; i++) {
            StringBuilder name = new StringBuilder("a");
            random.ints(4, 0, 6).forEach(at -> name.append("b@ .:,".charAt(at)));
            assertThat(List.of("email", "sub"))
                    .as("seed %s: %s", seed, name)
                    .map(claim -> rule.userOf(Map.of("iss", "i", "aud", "app", claim, name.toString())))
                    .filteredOn(TokenRule.Accepted.class::isInstance)
                    .hasSize(1);
        }
    }
}
