package io.barnabas.net.admin.report;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.security.scram.ScramCredential;

/**
 * The keys of a SCRAM credential as a node stores them, with which a restore sets a password that it does not know. An
 * upsertion of AlterUserScramCredentials carries them in tagged field 10000: the stored key, then the server key.
 */
public final class StoredScramKeys {

    private static final int KEYS_TAG = 10_000;

    private StoredScramKeys() {}

    /** Returns the credential that an upsertion carries; the lengths of its keys are not checked. */
    public static Optional<ScramCredential> of(ScramCredentialUpsertion upsertion) {
        return upsertion.unknownTaggedFields().stream()
                .filter(field -> field.tag() == KEYS_TAG)
                .map(RawTaggedField::data)
                .findFirst()
                .map(keys -> new ScramCredential(
                        upsertion.salt(),
                        Arrays.copyOfRange(keys, 0, keys.length / 2),
                        Arrays.copyOfRange(keys, keys.length / 2, keys.length),
                        upsertion.iterations()));
    }

    /** Returns the upsertion that sets a credential. */
    public static ScramCredentialUpsertion upsertion(String user, byte mechanism, ScramCredential credential) {
        // A server that ignores the field must not get a password that anybody knows.
        byte[] saltedPassword = new byte[credential.storedKey().length];
        new SecureRandom().nextBytes(saltedPassword);
        ScramCredentialUpsertion upsertion = new ScramCredentialUpsertion()
                .setName(user)
                .setMechanism(mechanism)
                .setIterations(credential.iterations())
                .setSalt(credential.salt())
                .setSaltedPassword(saltedPassword);
        byte[] keys = ByteBuffer.allocate(credential.storedKey().length + credential.serverKey().length)
                .put(credential.storedKey())
                .put(credential.serverKey())
                .array();
        upsertion.unknownTaggedFields().add(new RawTaggedField(KEYS_TAG, keys));
        return upsertion;
    }
}
