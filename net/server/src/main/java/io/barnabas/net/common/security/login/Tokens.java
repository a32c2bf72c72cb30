package io.barnabas.net.common.security.login;

import io.barnabas.net.common.text.PrincipalText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks signed tokens (JWT, for OAUTHBEARER). A token is valid when a key of the issuer signed it, and it is for this
 * cluster and has not expired.
 */
public final class Tokens {

    private static final Logger LOG = LoggerFactory.getLogger(Tokens.class);

    private final Settings settings;
    private final LongSupplier clockMs;
    private final VerificationKeyResolver keys;

    /**
     * Which tokens are valid.
     *
     * @param keys {@code sasl.oauthbearer.jwks.endpoint.url}: a file, or an address to fetch the keys from
     * @param issuer {@code sasl.oauthbearer.expected.issuer}
     * @param audience {@code sasl.oauthbearer.expected.audience}; a token needs one of them
     * @param subjectClaim {@code sasl.oauthbearer.sub.claim.name}
     * @param groupsClaim {@code sasl.oauthbearer.groups.claim.name}
     * @param skewSeconds {@code sasl.oauthbearer.clock.skew.seconds}
     */
    public record Settings(
            URI keys,
            String issuer,
            List<String> audience,
            String subjectClaim,
            Optional<String> groupsClaim,
            int skewSeconds) {}

    public Tokens(Settings settings, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.settings = settings;
        this.keys = "file".equals(settings.keys().getScheme())
                ? (signature, context) -> inFile(Path.of(settings.keys())).resolveKey(signature, context)
                : new IssuerKeys(settings.keys().toString());
    }

    private JwtConsumer consumer(List<String> audience) {
        return new JwtConsumerBuilder()
                .setEvaluationTime(NumericDate.fromMilliseconds(clockMs.getAsLong()))
                .setVerificationKeyResolver(keys)
                .setExpectedIssuer(settings.issuer())
                .setExpectedAudience(audience.toArray(String[]::new))
                .setAllowedClockSkewInSeconds(settings.skewSeconds())
                .setRequireExpirationTime()
                .setJwsAlgorithmConstraints(
                        AlgorithmConstraints.ConstraintType.BLOCK,
                        AlgorithmIdentifiers.NONE,
                        AlgorithmIdentifiers.HMAC_SHA256,
                        AlgorithmIdentifiers.HMAC_SHA384,
                        AlgorithmIdentifiers.HMAC_SHA512)
                .build();
    }

    /** Reads the keys from the file, at each login, so that new keys are valid at once. */
    private static JwksVerificationKeyResolver inFile(Path file) throws UnresolvableKeyException {
        try {
            return new JwksVerificationKeyResolver(new JsonWebKeySet(Files.readString(file)).getJsonWebKeys());
        } catch (IOException | JoseException e) {
            throw new UnresolvableKeyException("cannot read the keys in " + file, e);
        }
    }

    /** Returns the user of an access token. */
    public Identity ofAccessToken(String token) throws LoginFailedException {
        return user(claims(token, settings.audience()));
    }

    /** Returns the user of an ID token that the issuer has made for a client in one sign-in (OpenID Connect Core, 3.1.3.7). */
    public Identity ofIdToken(String token, String clientId, String nonce) throws LoginFailedException {
        JwtClaims claims = claims(token, List.of(clientId));
        if (!nonce.equals(claims.getClaimValue("nonce"))) {
            throw new LoginFailedException("the token belongs to another sign-in", null);
        }
        if (claims.hasClaim("azp") && !clientId.equals(claims.getClaimValue("azp"))) {
            throw new LoginFailedException("the token was issued to another client than " + clientId, null);
        }
        return user(claims);
    }

    private JwtClaims claims(String token, List<String> audience) throws LoginFailedException {
        try {
            return consumer(audience).processToClaims(token);
        } catch (InvalidJwtException e) {
            // The library's own message quotes the token.
            throw new LoginFailedException(reason(e), null);
        }
    }

    private static String reason(InvalidJwtException failure) {
        if (failure.getCause() instanceof UnresolvableKeyException) {
            return "the token's signing key is not among the issuer's keys, or they cannot be fetched; see sasl.oauthbearer.jwks.endpoint.url";
        } else if (failure.hasErrorCode(ErrorCodes.ISSUER_INVALID) || failure.hasErrorCode(ErrorCodes.ISSUER_MISSING)) {
            return "the token has another issuer than sasl.oauthbearer.expected.issuer";
        } else if (failure.hasErrorCode(ErrorCodes.AUDIENCE_INVALID)
                || failure.hasErrorCode(ErrorCodes.AUDIENCE_MISSING)) {
            return "the token is meant for another audience";
        }
        return failure.hasExpired() ? "the token has expired" : "the token is not a valid signed JWT";
    }

    private Identity user(JwtClaims claims) throws LoginFailedException {
        if (!(claims.getClaimValue(settings.subjectClaim()) instanceof String name) || name.isBlank()) {
            throw new LoginFailedException(
                    "the token has no claim '" + settings.subjectClaim() + "' with the user's name", null);
        }
        if (settings.subjectClaim().equals("email")
                && "false".equals(String.valueOf(claims.getClaimValue("email_verified")))) {
            throw new LoginFailedException("the issuer has not verified the user's email address", null);
        }
        return new Identity(PrincipalText.USER + name, groups(claims));
    }

    private Set<String> groups(JwtClaims claims) {
        Object listed = settings.groupsClaim()
                .map(path -> claim(claims.getClaimsMap(), path))
                .orElse(List.of());
        return (listed instanceof List<?> all ? all.stream() : Stream.of(listed))
                .filter(String.class::isInstance)
                .map(name -> PrincipalText.GROUP + name)
                .collect(Collectors.toSet());
    }

    /** Returns a claim whose name may contain dots, or be the path to a nested one. */
    private static @Nullable Object claim(Map<?, ?> claims, String path) {
        int dot = path.indexOf('.');
        return !claims.containsKey(path) && dot > 0 && claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested
                ? claim(nested, path.substring(dot + 1))
                : claims.get(path);
    }

    /** Returns the groups of the token that has ended an exchange; none for other mechanisms. */
    static Set<String> groupsOf(SaslServer server) {
        return server.getMechanismName().equals(Mechanisms.OAUTHBEARER)
                        && server.getNegotiatedProperty(Mechanisms.OAUTHBEARER + ".token") instanceof CheckedToken token
                ? token.groups
                : Set.of();
    }

    /** Answers the callbacks of an OAUTHBEARER exchange. */
    void check(Callback[] questions) throws SaslException {
        for (Callback question : questions) {
            switch (question) {
                case OAuthBearerValidatorCallback token -> check(token);
                case OAuthBearerExtensionsValidatorCallback extensions -> {
                    SaslExtensions asked = extensions.inputExtensions();
                    asked.map().keySet().forEach(extensions::valid);
                }
                default -> throw new SaslException("unknown SASL callback " + question.getClass());
            }
        }
    }

    private void check(OAuthBearerValidatorCallback question) {
        try {
            question.token(new CheckedToken(
                    question.tokenValue(), consumer(settings.audience()).processToClaims(question.tokenValue())));
        } catch (InvalidJwtException | MalformedClaimException e) {
            LOG.debug("a token was rejected", e);
            question.error("invalid_token", null, null);
        }
    }

    private final class CheckedToken implements OAuthBearerToken {
        private final String value;
        private final String principal;
        private final Set<String> groups;
        private final long expiresMs;
        private final @Nullable Long issuedMs;

        CheckedToken(String value, JwtClaims claims) throws MalformedClaimException {
            this.value = value;
            this.groups = groups(claims);
            this.principal = claims.getClaimValue(settings.subjectClaim(), String.class);
            if (principal == null || principal.isBlank()) {
                throw new MalformedClaimException("the token has no " + settings.subjectClaim(), null);
            }
            this.expiresMs = claims.getExpirationTime().getValueInMillis();
            this.issuedMs =
                    claims.getIssuedAt() == null ? null : claims.getIssuedAt().getValueInMillis();
        }

        @Override
        public String value() {
            return value;
        }

        @Override
        public Set<String> scope() {
            return new TreeSet<>();
        }

        @Override
        public long lifetimeMs() {
            return expiresMs;
        }

        @Override
        public String principalName() {
            return principal;
        }

        @Override
        public @Nullable Long startTimeMs() {
            return issuedMs;
        }
    }
}
