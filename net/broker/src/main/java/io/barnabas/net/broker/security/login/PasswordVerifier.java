package io.barnabas.net.broker.security.login;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCredentialCallback;

/**
 * Checks passwords against the SCRAM credentials in the metadata. For an unknown user name the exchange goes on as for any
 * other and fails at its end, so that it does not reveal which users exist.
 */
final class PasswordVerifier {

    private final Supplier<? extends Map<String, Map<String, String>>> users;
    private volatile Decoys decoys = new Decoys(Map.of());

    PasswordVerifier(Supplier<? extends Map<String, Map<String, String>>> users) {
        this.users = users;
    }

    Map<String, String> proofs(String name) {
        return users.get().getOrDefault(name, Map.of());
    }

    /** Returns the callback handler of a SCRAM exchange. */
    CallbackHandler forScram(ScramMechanism mechanism, DelegationTokens tokens, Consumer<String> claimed) {
        return questions -> {
            String name = name(questions);
            claimed.accept(name);
            for (Callback question : questions) {
                if (question instanceof DelegationTokenCredentialCallback token) {
                    tokens.answer(token, name, mechanism);
                } else if (question instanceof ScramCredentialCallback credential) {
                    credential.scramCredential(proof(name, mechanism).orElseGet(() -> decoys().of(name, mechanism)));
                }
            }
        };
    }

    /** Answers the callbacks of a PLAIN exchange, in which the client sends the password itself. */
    void checkPlain(Callback[] questions, Consumer<String> claimed) throws SaslException {
        String name = name(questions);
        claimed.accept(name);
        for (Callback question : questions) {
            if (question instanceof PlainAuthenticateCallback plain) {
                plain.authenticated(isPassword(name, new String(plain.password())));
            }
        }
    }

    private boolean isPassword(String name, String password) throws SaslException {
        ScramMechanism mechanism = Stream.of(ScramMechanism.SCRAM_SHA_512, ScramMechanism.SCRAM_SHA_256)
                .filter(each -> proofs(name).containsKey(each.mechanismName()))
                .findFirst()
                .orElseGet(() -> decoys().usual());
        ScramCredential proof = proof(name, mechanism).orElseGet(() -> decoys().of(name, mechanism));
        try {
            ScramFormatter scram = new ScramFormatter(mechanism);
            byte[] salted = scram.saltedPassword(password, proof.salt(), proof.iterations());
            return MessageDigest.isEqual(scram.storedKey(scram.clientKey(salted)), proof.storedKey());
        } catch (GeneralSecurityException e) {
            throw new SaslException("cannot check passwords", e);
        }
    }

    private Optional<ScramCredential> proof(String name, ScramMechanism mechanism) {
        return Optional.ofNullable(proofs(name).get(mechanism.mechanismName()))
                .map(ScramCredentialUtils::credentialFromString);
    }

    private Decoys decoys() {
        Map<String, Map<String, String>> current = users.get();
        Decoys known = decoys;
        if (!known.isFor(current)) {
            known = new Decoys(current);
            decoys = known;
        }
        return known;
    }

    private static String name(Callback[] questions) throws SaslException {
        for (Callback question : questions) {
            if (question instanceof NameCallback name) {
                return name.getDefaultName();
            }
        }
        throw new SaslException("the client sent no user name");
    }
}
