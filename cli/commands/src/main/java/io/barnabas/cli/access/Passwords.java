package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for a new password. It is never read from the command line, which every user of the machine can see. */
final class Passwords {

    private static final int ITERATIONS = 8192;
    private static final String STANDARD_INPUT = "-";

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password from this file, or from standard input if the file is - (default: a"
                    + " generated password, shown once).")
    private @Nullable Path file;

    /** Whether the password is generated here, and has to be shown. */
    boolean isNew() {
        return file == null;
    }

    String get() {
        if (file == null) {
            return ClientSettings.newPassword();
        }
        try {
            String text = UserText.decode(
                    file.toString().equals(STANDARD_INPUT) ? System.in.readAllBytes() : Files.readAllBytes(file));
            if (text.isBlank()) {
                throw new CommandFailedException("the password is empty");
            }
            return text.strip();
        } catch (IOException e) {
            throw new CommandFailedException("cannot read the password from " + file + ": " + Failures.line(e), e);
        }
    }

    /** Sets a user's password for every mechanism. */
    static void set(ClusterClient cluster, Admin admin, String user, String password) {
        cluster.get(admin.alterUserScramCredentials(
                        Stream.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)
                                .<UserScramCredentialAlteration>map(mechanism -> new UserScramCredentialUpsertion(
                                        user, new ScramCredentialInfo(mechanism, ITERATIONS), password))
                                .toList())
                .all());
    }
}
