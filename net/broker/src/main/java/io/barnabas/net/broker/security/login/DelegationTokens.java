package io.barnabas.net.broker.security.login;

import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.net.common.text.PrincipalText;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCredentialCallback;

/** The delegation tokens of the metadata with their passwords, which this node derives from its secret key. */
public final class DelegationTokens {

    /** The tokens of a node without a secret key. */
    public static final DelegationTokens DISABLED = new DelegationTokens("", Map::of, () -> Long.MAX_VALUE);

    private static final String MAC = "HmacSHA512";

    private final byte[] secret;
    private final Supplier<Map<String, DelegationToken>> tokens;
    private final LongSupplier clockMs;

    /**
     * @param secret {@code delegation.token.secret.key}; empty turns tokens off
     * @param tokens the tokens by id
     * @param clockMs the cluster's time
     */
    public DelegationTokens(String secret, Supplier<Map<String, DelegationToken>> tokens, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
        this.tokens = tokens;
    }

    public boolean areEnabled() {
        return secret.length > 0;
    }

    /** Returns the password for a token id. */
    public byte[] hmac(String id) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(secret, MAC));
            return mac.doFinal(id.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + MAC, e);
        }
    }

    /** Returns a token's password; empty when the token was created with another secret key. */
    public Optional<byte[]> hmacOf(DelegationToken token) {
        return Optional.of(hmac(token.id())).filter(hmac -> fingerprint(hmac).equals(token.fingerprint()));
    }

    /** Returns the hash that is stored in place of a password. */
    public static String fingerprint(byte[] hmac) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(hmac));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** All tokens, also those that have expired and are not removed yet. */
    public Stream<DelegationToken> all() {
        return tokens.get().values().stream();
    }

    Optional<DelegationToken> find(String id) {
        return Optional.ofNullable(tokens.get().get(id));
    }

    Validity validity(String id) {
        return Validity.asLongAs(
                () -> tokens.get().get(id) instanceof DelegationToken token && !token.isExpired(clockMs.getAsLong()),
                "the delegation token has expired or was revoked");
    }

    /** Answers the callback of a SCRAM exchange in which the client names a token. */
    void answer(DelegationTokenCredentialCallback question, String id, ScramMechanism mechanism) throws SaslException {
        if (!areEnabled()) {
            throw new ExplainedSaslException("delegation.token.secret.key is not set");
        }
        DelegationToken token = tokens.get().get(id);
        if (token == null || token.isExpired(clockMs.getAsLong())) {
            throw new ExplainedSaslException("the delegation token has expired or does not exist");
        }
        byte[] hmac = hmacOf(token)
                .orElseThrow(() ->
                        new ExplainedSaslException("the token was created with another delegation.token.secret.key"));
        try {
            question.scramCredential(new ScramFormatter(mechanism)
                    .generateCredential(Base64.getEncoder().encodeToString(hmac), mechanism.minIterations()));
        } catch (GeneralSecurityException e) {
            throw new SaslException("this Java runtime does not support " + mechanism.mechanismName(), e);
        }
        question.tokenOwner(PrincipalText.stored(token.owner()).getName());
        question.tokenExpiryTimestamp(token.expiresMs());
    }
}
