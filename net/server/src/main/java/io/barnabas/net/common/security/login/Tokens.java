package io.barnabas.net.common.security.login;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import javax.security.auth.callback.Callback;
import javax.security.sasl.SaslException;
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
     * @param skewSeconds {@code sasl.oauthbearer.clock.skew.seconds}
     */
    public record Settings(URI keys, String issuer, List<String> audience, String subjectClaim, int skewSeconds) {}

    Tokens(Settings settings, LongSupplier clockMs) {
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
                .setExpectedIssuer(settings.issuer())
                .setExpectedAudience(settings.audience().toArray(String[]::new))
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
            question.token(new CheckedToken(question.tokenValue(), consumer().processToClaims(question.tokenValue())));
        } catch (InvalidJwtException | MalformedClaimException e) {
            LOG.debug("a token was rejected", e);
            question.error("invalid_token", null, null);
        }
    }

    private final class CheckedToken implements OAuthBearerToken {
        private final String value;
        private final String principal;
        private final long expiresMs;
        private final @Nullable Long issuedMs;

        CheckedToken(String value, JwtClaims claims) throws MalformedClaimException {
            this.value = value;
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
