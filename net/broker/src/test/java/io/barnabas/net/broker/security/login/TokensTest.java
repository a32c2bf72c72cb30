package io.barnabas.net.broker.security.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokensTest {

    @TempDir
    private Path directory;

    private Identity userOfEmail(String verified) throws Exception {
        PublicJsonWebKey key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        Path keys = Files.writeString(directory.resolve("jwks.json"), new JsonWebKeySet(key).toJson());
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        token.setKey(key.getPrivateKey());
        token.setPayload("""
                {"iss": "issuer", "aud": "barnabas", "exp": 100, "email": "anna@example.org", "email_verified": %s}
                """.formatted(verified));
        Tokens.Settings settings =
                new Tokens.Settings(keys.toUri(), "issuer", List.of("barnabas"), "email", Optional.empty(), 0);
        return new Tokens(settings, () -> 0)
                .ofAccessToken(token.getCompactSerialization())
                .identity();
    }

    @Test
    void anEmailAddressNamesAUserUnlessTheIssuerSaysThatItIsNotVerified() throws Exception {
        assertThat(userOfEmail("true").principal()).isEqualTo("User:anna@example.org");
        assertThatThrownBy(() -> userOfEmail("false")).hasMessageContaining("has not verified");
        assertThatThrownBy(() -> userOfEmail("\"false\"")).hasMessageContaining("has not verified");
    }
}
