package io.barnabas.net.feature.production.rules;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.net.admin.message.ProductionReport.Objection;
import io.barnabas.net.broker.security.login.rules.TokenRule;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.PrincipalText;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the risks in a node's settings for OAuth tokens. The text of each objection is a clause. */
public final class TokenRisks {

    /** The claims whose values the provider assigns. */
    private static final Set<String> ASSIGNED = Set.of("sub", "oid", "uid", "azp", "appid", "cid", "client_id");

    private static final String RECIPE = " as in docs/operate/single-sign-on.md#providers";
    private static final String SET_NAME = "Set sasl.oauthbearer.sub.claim.name" + RECIPE;

    private final Map<String, String> settings;
    private final Security security;
    private final String issuer;
    private final List<String> claims;
    private final List<Objection> found = new ArrayList<>();

    private TokenRisks(Map<String, String> settings, Security security) {
        this.settings = settings;
        this.security = security;
        this.issuer = SecurityKeys.TOKEN_ISSUER.in(settings);
        this.claims = TokenRule.items(SecurityKeys.TOKEN_SUBJECT.in(settings));
    }

    public static List<Objection> of(Map<String, String> settings, Security security) {
        if (!SecurityKeys.acceptsTokens(settings)) {
            return List.of();
        }
        TokenRisks risks = new TokenRisks(settings, security);
        risks.strangers();
        risks.claims.stream().filter(claim -> !ASSIGNED.contains(claim)).forEach(risks::names);
        risks.denies();
        return List.copyOf(risks.found);
    }

    private void objectIf(boolean isRisky, String text, String fix) {
        if (isRisky) {
            found.add(new Objection(text, fix));
        }
    }

    private void strangers() {
        objectIf(
                SecurityKeys.TOKEN_KEYS.in(settings).matches("http://(?!(localhost|127[.\\d]+|\\[::1])[:/]).*"),
                "the signing keys of tokens are fetched without TLS, so others on the network can replace them",
                "Use https in sasl.oauthbearer.jwks.endpoint.url");
        objectIf(
                SecurityKeys.TOKEN_AUDIENCE.in(settings).contains("account"),
                "the audience account admits Keycloak's tokens for other applications",
                "Set sasl.oauthbearer.expected.audience" + RECIPE);
        boolean allowsAnybody = SecurityKeys.AUTHORIZER.in(settings).isEmpty()
                || SecurityKeys.OPEN_WITHOUT_RULES.in(settings)
                || security.rules()
                        .all()
                        .anyMatch(rule -> rule.allows() && rule.principal().equals(AccessRule.ANYBODY));
        objectIf(
                issuer.contains("accounts.google.com") && allowsAnybody,
                "anyone can get a valid token from Google, and has the permissions of all users",
                "Enforce ACLs, and allow only named users: no User:*, and no allow.everyone.if.no.acl.found");
    }

    private void names(String claim) {
        boolean isEntra = issuer.contains("//login.microsoftonline.") || issuer.contains("//sts.windows.net/");
        boolean isVerified = claim.equals("email") && !isEntra;
        // A super user without a password is meant to log in by a token, if that proves the name.
        Stream<String> superUsers = isVerified
                ? Stream.empty()
                : SecurityKeys.superUsers(SecurityKeys.SUPER_USERS.in(settings)).stream()
                        .map(PrincipalText::withoutType);
        List<String> exposed = Stream.concat(superUsers.sorted(), security.users().keySet().stream())
                .filter(name -> claims.size() > 1
                        ? name.contains("@") == claim.equals(claims.getFirst())
                        : name.contains("@") || !isVerified)
                .distinct()
                .map(Controls::line)
                .toList();
        if (!exposed.isEmpty()) {
            found.add(new Objection(
                    "a token gets the permissions of a super user or password user if its claim " + claim
                            + " has that name: " + Words.some(exposed),
                    isVerified ? "Give the password users names that are not email addresses" : SET_NAME));
        } else if (!isVerified) {
            found.add(new Objection(
                    "users are named by the token claim " + claim + ", which they may be able to change", SET_NAME));
        }
        objectIf(
                isVerified && claims.size() == 1,
                "the tokens of services without an email address are refused",
                "Set sasl.oauthbearer.sub.claim.name=email,sub");
    }

    private void denies() {
        objectIf(
                SecurityKeys.TOKEN_GROUPS.find(settings).isEmpty()
                        && security.rules().all().anyMatch(AccessRule::deniesGroup),
                "the ACLs that deny a group have no effect, because the groups in tokens are not read",
                "Set sasl.oauthbearer.groups.claim.name on all nodes");
        objectIf(
                claims.size() > 1
                        && security.rules()
                                .all()
                                .anyMatch(rule -> !rule.allows()
                                        && !rule.deniesGroup()
                                        && rule.principal().contains("@")),
                "an ACL that denies a person does not apply to that person's tokens without the claim "
                        + claims.getFirst(),
                "Deny a group instead, or name users by one claim in sasl.oauthbearer.sub.claim.name");
    }
}
