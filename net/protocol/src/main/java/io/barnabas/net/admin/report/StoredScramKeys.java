package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.security.scram.ScramCredential;

/** The keys of a SCRAM credential as a node stores them, with which a restore sets a password that it does not know. */
public final class StoredScramKeys {

    private StoredScramKeys() {}

    /** Returns the credential that an upsertion carries; the lengths of its keys are not checked. */
    public static Optional<ScramCredential> of(ScramCredentialUpsertion upsertion) {
        return Tags.SCRAM_KEYS
                .bytes(upsertion)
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
        Tags.SCRAM_KEYS.put(upsertion, keys);
        return upsertion;
    }
}
