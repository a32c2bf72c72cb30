package io.barnabas.net.broker.security.login.rules;

import io.barnabas.metadata.rules.access.PossibleGroups;
import io.barnabas.net.common.text.PrincipalText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the claims of a token into a user, for all routes. The caller has checked the signature and the times.
 *
 * @param issuer {@code sasl.oauthbearer.expected.issuer}
 * @param audience a token needs one of them
 * @param nameClaims {@code sasl.oauthbearer.sub.claim.name}: one claim, or one for addresses and a fallback
 * @param groupsClaim {@code sasl.oauthbearer.groups.claim.name}
 */
public record TokenRule(String issuer, List<String> audience, String nameClaims, Optional<String> groupsClaim) {

    private static final Pattern LIST_SYNTAX = Pattern.compile("[,;\"\\[\\]]");

    public sealed interface Result {}

    /** A user, with groups such as {@code Group:ops}, and {@link PossibleGroups} */
    public record Accepted(String principal, Set<String> groups) implements Result {}

    /** A refusal. Its reason has nothing from the token, so that it can be logged and counted */
    public record Refused(String reason) implements Result {}

    /** Splits a setting at its commas. */
    public static List<String> items(String setting) {
        return Stream.of(setting.split(",", -1)).map(String::strip).toList();
    }

    /** Returns the accepted issuers. Only a value that begins with a URL is a list: other names may contain commas. */
    public static List<String> issuers(String setting) {
        return setting.matches("https?://.*") ? items(setting) : List.of(setting);
    }

    public Result userOf(Map<String, ?> claims) {
        if (text(claims, "iss").filter(issuers(issuer)::contains).isEmpty()) {
            return new Refused("the token has another issuer than sasl.oauthbearer.expected.issuer"
                    + ("1.0".equals(claims.get("ver")) ? "; Entra ID has a separate issuer for v1.0 tokens" : ""));
        }
        // Cognito's access tokens name the client instead of an audience.
        boolean byClient = !claims.containsKey("aud") && "access".equals(claims.get("token_use"));
        if (audience.stream().noneMatch(values(claims.get(byClient ? "client_id" : "aud"))::contains)) {
            return new Refused(
                    byClient
                            ? "the token has no audience, and its client_id is not in sasl.oauthbearer.expected.audience"
                            : "the token is meant for another audience");
        }
        List<String> names = items(nameClaims);
        for (String claim : names) {
            Optional<String> name = text(claims, claim);
            if (name.isPresent()) {
                return named(claims, claim, name.get());
            }
        }
        return new Refused("the token has no claim '" + String.join("' or '", names)
                + "' with the user's name; see sasl.oauthbearer.sub.claim.name");
    }

    /** The names from two claims never meet: those of the first contain an @, and those of the fallback do not. */
    private Result named(Map<String, ?> claims, String claim, String name) {
        List<String> names = items(nameClaims);
        boolean isFirst = claim.equals(names.getFirst());
        // In Okta's access tokens for people, and only there, the subject is the person's login.
        boolean isOktaLogin = claim.equals("sub") && claims.containsKey("uid") && claims.containsKey("cid");
        boolean isAddress = isFirst || isOktaLogin;
        if (names.size() > 1 && name.contains("@") != isAddress) {
            return new Refused("the name in the claim '" + claim + "' must " + (isAddress ? "" : "not ")
                    + "contain an @, or it could be another user's name; see sasl.oauthbearer.sub.claim.name");
        }
        // Entra ID has xms_edov in place of email_verified.
        if ((isAddress ? names.getFirst() : claim).equals("email")
                && (is(claims, "email_verified", false) || is(claims, "xms_edov", false))) {
            return new Refused("the issuer has not verified the user's email address");
        }
        return new Accepted(
                PrincipalText.USER + name,
                groupsClaim.map(path -> groups(claims, path)).orElse(Set.of()));
    }

    /** Returns the groups in a claim whose name may contain dots, or be the path to a nested one. */
    private static Set<String> groups(Map<?, ?> claims, String path) {
        int dot = path.indexOf('.');
        String name = claims.containsKey(path) || dot <= 0 ? path : path.substring(0, dot);
        Object value = claims.get(name);
        Set<String> groups = new HashSet<>();
        if (name.equals(path)) {
            values(value)
                    .forEach(item ->
                            groups.add(item instanceof String ? PrincipalText.GROUP + item : PossibleGroups.ALL));
            if (value instanceof String text) {
                parts(text).forEach(part -> groups.add(PossibleGroups.of(PrincipalText.GROUP + part)));
            }
        } else if (value instanceof Map<?, ?> nested) {
            groups.addAll(groups(nested, path.substring(dot + 1)));
        } else if (value != null) {
            groups.add(PossibleGroups.ALL);
        }
        // Entra ID can put groups into the claim roles, so a reference to groups also stands for another missing claim.
        if (isElsewhere(claims, path)
                || isElsewhere(claims, name)
                || (value == null && isElsewhere(claims, "groups"))) {
            groups.add(PossibleGroups.ALL);
        }
        return groups;
    }

    /** A string is one group, but its issuer may have meant a list. Returns the items that it would have then. */
    private static Stream<String> parts(String text) {
        return Stream.of(LIST_SYNTAX.matcher(text).find() ? LIST_SYNTAX.split(text) : text.split("\\s"))
                .map(String::strip)
                .filter(part -> !part.isEmpty() && !part.equals(text));
    }

    /** Whether the token only refers to a claim (OpenID Connect Core, 5.6.2), as Entra ID does for many groups. */
    private static boolean isElsewhere(Map<?, ?> claims, String claim) {
        return (claims.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(claim))
                || (claims.get("_claim_sources") instanceof Map<?, ?> sources
                        && claims.get(claim) instanceof String source
                        && sources.containsKey(source))
                || claims.containsKey(claim + ":src1")
                || (claim.equals("groups") && is(claims, "hasgroups", true));
    }

    /** Some providers write a boolean as a string. */
    private static boolean is(Map<?, ?> claims, String claim, boolean value) {
        return String.valueOf(claims.get(claim)).equalsIgnoreCase(String.valueOf(value));
    }

    private static Optional<String> text(Map<String, ?> claims, String claim) {
        return claims.get(claim) instanceof String text && !text.isBlank() ? Optional.of(text) : Optional.empty();
    }

    private static List<?> values(@Nullable Object claim) {
        return claim instanceof List<?> all ? all : Stream.ofNullable(claim).toList();
    }
}
