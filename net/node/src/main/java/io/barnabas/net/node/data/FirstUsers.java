package io.barnabas.net.node.data;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.net.common.file.DurableFile;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the first users of a cluster, before there is an administrator who could. Formatting a node leaves the SCRAM
 * credentials of a password in its metadata directory; the node brings them into the cluster's metadata when it starts, and
 * deletes the file.
 */
public final class FirstUsers {

    private static final Logger LOG = LoggerFactory.getLogger(FirstUsers.class);
    static final String FILE = "first-users.properties";
    private static final int ITERATIONS = 4096;
    /** The key of the user who may describe the cluster; all other keys are MECHANISM:USER. */
    private static final String MONITOR = "monitor";

    private FirstUsers() {}

    /** Writes the credentials of a user who can log in from the next start of the node on. */
    public static void add(Path metadataDirectory, String user, String password) throws IOException {
        write(metadataDirectory, new Properties(), user, password);
    }

    /** Writes, beside the user of {@link #add}, one who may describe the cluster, which reading its metrics takes. */
    public static void addMonitor(Path metadataDirectory, String user, String password) throws IOException {
        Properties proofs = read(metadataDirectory.resolve(FILE));
        proofs.setProperty(MONITOR, user);
        write(metadataDirectory, proofs, user, password);
    }

    private static Properties read(Path file) throws IOException {
        Properties proofs = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            proofs.load(reader);
        }
        return proofs;
    }

    private static void write(Path metadataDirectory, Properties proofs, String user, String password)
            throws IOException {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            try {
                proofs.setProperty(
                        mechanism.mechanismName() + ":" + user,
                        ScramCredentialUtils.credentialToString(
                                new ScramFormatter(mechanism).generateCredential(password, ITERATIONS)));
            } catch (NoSuchAlgorithmException e) {
                throw new IOException("this Java runtime does not support " + mechanism.mechanismName(), e);
            }
        }
        StringWriter text = new StringWriter();
        proofs.store(text, null);
        Files.createDirectories(metadataDirectory);
        DurableFile.replaceSecret(metadataDirectory.resolve(FILE), text.toString());
    }

    /**
     * Brings the users in the file into the metadata.
     *
     * @return completes when they can log in, or when the attempt has failed
     */
    public static CompletableFuture<Void> bringIn(Path metadataDirectory, MetadataQuorum quorum) throws IOException {
        Path file = metadataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return CompletableFuture.completedFuture(null);
        }
        Properties proofs = read(file);
        String monitor = (String) proofs.remove(MONITOR);
        List<MetadataCommand.UserChange> changes = new ArrayList<>();
        for (String key : proofs.stringPropertyNames()) {
            int colon = key.indexOf(':');
            changes.add(new MetadataCommand.UserChange(
                    key.substring(colon + 1), key.substring(0, colon), Optional.of(proofs.getProperty(key))));
        }
        CompletableFuture<?> users = quorum.propose(new MetadataCommand.ChangeUsers(changes));
        CompletableFuture<?> all =
                monitor == null ? users : users.thenCompose(added -> quorum.propose(allowToDescribe(monitor)));
        return all.handle((result, error) -> {
            if (error != null) {
                LOG.warn("the initial users could not be created; this is retried at the next start", error);
                return null;
            }
            try {
                Files.delete(file);
            } catch (IOException e) {
                LOG.warn("cannot delete {}; the next start sets the initial passwords again", file, e);
            }
            return null;
        });
    }

    private static MetadataCommand allowToDescribe(String user) {
        AccessRule rule = new AccessRule(
                new ResourcePattern(ResourceKind.CLUSTER, false, ResourcePattern.CLUSTER_NAME),
                "User:" + user,
                AccessRule.ANY,
                Operation.DESCRIBE,
                true);
        return new MetadataCommand.ChangeAccessRules(List.of(rule), List.of());
    }
}
