package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.cli.secure.SettingsText;
import io.barnabas.cli.shared.ClientSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Secures the nodes of a cluster with the commands of the manual, and has the logins of its users. */
public final class ClusterSecurity {

    /** The node that has the key of the CA. */
    public static final int ISSUER = 1;

    private final ChaosCluster cluster;
    private final Path directory;
    private final TrustStore trustStore;

    ClusterSecurity(ChaosCluster cluster, Path directory, TrustStore trustStore) {
        this.cluster = cluster;
        this.directory = directory.toAbsolutePath();
        this.trustStore = trustStore;
    }

    /** Formats a new node. The first one creates the CA and the administrator. */
    void format(int node) {
        if (node != ISSUER) {
            join(node, joinToken(node));
            return;
        }
        Path password = writeOnce("admin.password", login(ClientSettings.ADMIN).password());
        cluster.node(node)
                .command(
                        "quorum",
                        "format",
                        "--secure",
                        "--cluster-id=" + cluster.clusterId(),
                        "--password-file=" + password);
        trust(new NodeSecurity(cluster.node(node).settings()).authority());
    }

    /** Returns a token whose certificate is also valid on the loopback address, where clients may have a proxy. */
    public String joinToken(int node) {
        return cluster.node(ISSUER)
                .command("quorum", "join-token", cluster.listener(node, 0).getHostString(), "127.0.0.1")
                .lines()
                .filter(JoinToken::looksLikeOne)
                .findFirst()
                .orElseThrow(() -> new HostCommandException("'quorum join-token' has printed no token"));
    }

    /** Formats the empty disk of a node. */
    public void join(int node, String token) {
        cluster.node(node).command("quorum", "format", "--join=" + token);
    }

    /** Lets new clients trust the CAs that a file has now, instead of those that it had before. */
    public void trust(Path file) {
        trustStore.update(file);
    }

    /** Only the administrator's password depends on the cluster. A clone has that of its original. For any thread. */
    public Login login(String user) {
        return new Login(
                user,
                "password-" + (user.equals(ClientSettings.ADMIN) ? cluster.clusterId() : user),
                trustStore.file());
    }

    /** Returns a file with a user's client settings. For any thread. */
    public Path clientFile(String user) {
        return writeOnce(user + ".properties", SettingsText.lines(login(user).settings()));
    }

    private synchronized Path writeOnce(String name, String text) {
        Path file = directory.resolve(name);
        try {
            return Files.exists(file) ? file : Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
