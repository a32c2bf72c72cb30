package io.barnabas.net.broker.security.login;

import io.barnabas.metadata.rules.access.PossibleGroups;
import io.barnabas.net.broker.security.login.rules.TokenRule;
import io.barnabas.net.common.config.SaslNames;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import javax.security.auth.callback.Callback;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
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

/**
 * Checks signed tokens (JWT) for all routes: the signature and the times here, and the other claims by {@link TokenRule}.
 */
public final class Tokens {

    private static final String NO_EXPIRY = "the token has no valid expiry time";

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
            int skewSeconds) {

        /**
         * Returns a text that is equal on the nodes that may share sessions, because they make the same user of a token. With
         * groups, that excludes release 0.3.0, which knows no {@link PossibleGroups}.
         */
        public String sessionKey() {
            return issuer + " " + subjectClaim + " "
                    + groupsClaim.map(claim -> claim + " v2").orElse("");
        }
    }

    /** The user of a token, and the token's expiry without the allowed clock skew */
    public record User(Identity identity, long expiresMs) {}

    public Tokens(Settings settings, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.settings = settings;
        this.keys = "file".equals(settings.keys().getScheme())
                ? (signature, context) -> inFile(Path.of(settings.keys())).resolveKey(signature, context)
                : new IssuerKeys(settings.keys().toString());
    }

    private JwtConsumer consumer() {
        return new JwtConsumerBuilder()
                .setEvaluationTime(NumericDate.fromMilliseconds(clockMs.getAsLong()))
                .setVerificationKeyResolver(keys)
                .setSkipDefaultAudienceValidation()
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
    public User ofAccessToken(String token) throws LoginFailedException {
        return user(claims(token), settings.audience());
    }

    /** Returns the user of an ID token that the issuer has made for a client in one sign-in (OpenID Connect Core, 3.1.3.7). */
    public User ofIdToken(String token, String clientId, String nonce) throws LoginFailedException {
        JwtClaims claims = claims(token);
        User user = user(claims, List.of(clientId));
        if (!nonce.equals(claims.getClaimValue("nonce"))) {
            throw new LoginFailedException("the token belongs to another sign-in", null);
        }
        if (claims.hasClaim("azp") && !clientId.equals(claims.getClaimValue("azp"))) {
            throw new LoginFailedException("the token was issued to another client than " + clientId, null);
        }
        return user;
    }

    private JwtClaims claims(String token) throws LoginFailedException {
        try {
            return consumer().processToClaims(token);
        } catch (InvalidJwtException e) {
            // The library's own message quotes the token.
            throw new LoginFailedException(reason(e), null);
        }
    }

    private static String reason(InvalidJwtException failure) {
        if (failure.getCause() instanceof UnresolvableKeyException) {
            return "the token's signing key is not among the issuer's keys, or they cannot be fetched; see sasl.oauthbearer.jwks.endpoint.url";
        } else if (failure.hasErrorCode(ErrorCodes.NOT_YET_VALID)) {
            return "the token is not valid yet; compare the clocks of the issuer and the nodes";
        } else if (failure.hasErrorCode(ErrorCodes.EXPIRATION_MISSING)) {
            return NO_EXPIRY;
        }
        return failure.hasExpired() ? "the token has expired" : "the token is not a valid signed JWT";
    }

    private User user(JwtClaims claims, List<String> audience) throws LoginFailedException {
        TokenRule rule = new TokenRule(settings.issuer(), audience, settings.subjectClaim(), settings.groupsClaim());
        try {
            return switch (rule.userOf(claims.getClaimsMap())) {
                case TokenRule.Refused(String reason) -> throw new LoginFailedException(reason, null);
                case TokenRule.Accepted(String principal, Set<String> groups) ->
                    new User(
                            new Identity(principal, groups),
                            claims.getExpirationTime().getValueInMillis());
            };
        } catch (MalformedClaimException e) {
            throw new LoginFailedException(NO_EXPIRY, null);
        }
    }

    /** Returns the groups of the token that has ended an exchange; none for other mechanisms. */
    static Set<String> groupsOf(SaslServer server) {
        return server.getMechanismName().equals(SaslNames.OAUTHBEARER)
                        && server.getNegotiatedProperty(SaslNames.OAUTHBEARER + ".token") instanceof CheckedToken token
                ? token.user().identity().groups()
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

    /** Fails at once. After an error challenge, a client may leave without the step at which a refusal is logged. */
    private void check(OAuthBearerValidatorCallback question) {
        try {
            question.token(new CheckedToken(ofAccessToken(question.tokenValue())));
        } catch (LoginFailedException e) {
            throw new SaslAuthenticationException("invalid_token", e);
        }
    }

    private record CheckedToken(User user) implements OAuthBearerToken {
        /** Nothing reads the token after its check, so it is not kept. */
        @Override
        public String value() {
            return "";
        }

        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public long lifetimeMs() {
            return user.expiresMs();
        }

        @Override
        public String principalName() {
            return user.identity().name();
        }

        @Override
        public @Nullable Long startTimeMs() {
            return null;
        }
    }
}
