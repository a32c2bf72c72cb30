package io.barnabas.net.broker.security.login;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Makes SCRAM credentials for user names that do not exist. A client that begins to log in receives the salt and the
 * iterations of the name that it gives, so those of unknown names have to look like those of users: made in the same way,
 * and the same each time and on every node.
 */
final class Decoys {

    private static final String MAC = "HmacSHA512";
    private static final int MAC_BITS = 512;
    private static final int ITERATIONS = 4_096;

    /** The length of the salts that Kafka's tools and ours make: 130 random bits in letters and digits. */
    private static final int SALT_BITS = 130;

    private final Map<String, Map<String, String>> users;
    private final ScramMechanism usual;
    private final Map<ScramMechanism, Integer> iterations = new TreeMap<>();
    private final byte[] secret;

    /** @param users SCRAM credentials, by user name and mechanism */
    Decoys(Map<String, Map<String, String>> users) {
        this.users = users;
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            iterations.put(mechanism, usualIterations(mechanism));
        }
        // The secret is derived from a user's credentials: all nodes know them, and nobody outside of the cluster does.
        Map<String, String> first =
                users.isEmpty() ? Map.of() : new TreeMap<>(users).firstEntry().getValue();
        usual = first.containsKey(ScramMechanism.SCRAM_SHA_512.mechanismName()) || first.isEmpty()
                ? ScramMechanism.SCRAM_SHA_512
                : ScramMechanism.SCRAM_SHA_256;
        secret = first.isEmpty() ? random() : new TreeMap<>(first).toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns random bytes. Not a seed, for which Java reads /dev/random: before Linux 5.6 a new machine may wait there for
     * minutes.
     */
    private static byte[] random() {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        return random;
    }

    /** Whether the decoys were made for this very map of users. */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    boolean isFor(Map<String, Map<String, String>> current) {
        return users == current;
    }

    /** Returns the number of iterations that most users' credentials have. */
    private int usualIterations(ScramMechanism mechanism) {
        return users.values().stream()
                .filter(proofs -> proofs.containsKey(mechanism.mechanismName()))
                .map(proofs -> ScramCredentialUtils.credentialFromString(proofs.get(mechanism.mechanismName()))
                        .iterations())
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(ITERATIONS);
    }

    /** The mechanism against which the PLAIN passwords of unknown names are checked. */
    ScramMechanism usual() {
        return usual;
    }

    /** Returns a credential that no password matches. */
    ScramCredential of(String name, ScramMechanism mechanism) {
        BigInteger bits = new BigInteger(1, made("salt", name, mechanism));
        String salt = bits.shiftRight(MAC_BITS - SALT_BITS).toString(Character.MAX_RADIX);
        byte[] key = made("key", name, mechanism);
        return new ScramCredential(
                salt.getBytes(StandardCharsets.UTF_8), key, key, Objects.requireNonNull(iterations.get(mechanism)));
    }

    private byte[] made(String what, String name, ScramMechanism mechanism) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(secret, MAC));
            return mac.doFinal((what + ' ' + mechanism + ' ' + name).getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + MAC, e);
        }
    }
}
