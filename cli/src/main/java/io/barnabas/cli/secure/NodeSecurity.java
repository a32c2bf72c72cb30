package io.barnabas.cli.secure;

import io.barnabas.cli.shared.BootstrapServers;
import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.ListenerKey;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.node.data.FirstUsers;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.ProtectedListener;
import io.barnabas.net.tls.Authority;
import io.barnabas.net.tls.CertificateHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The keys of a node, in the directory {@code tls} beside its settings: {@code ca.pem} vouches for all nodes of the cluster,
 * {@code node.pem} is the node's own certificate and key. On the first node {@code ca.key} makes certificates for others.
 */
public final class NodeSecurity {

    /** The name of the CA that is created with a cluster. The name of a later one also has its date. */
    static final String FIRST_CA_NAME = "Barnabas cluster";

    /** The name of the user who may read the metrics, if the cluster was formatted with a password for it. */
    public static final String MONITOR = "metrics";

    private static final String DIRECTORY = "tls";
    static final String IDENTITY = DIRECTORY + "/node.pem";
    static final String AUTHORITY = DIRECTORY + "/ca.pem";
    private static final String IDENTITY_KEY = "raft.ssl.private.key.location";
    static final Duration LIFE = Duration.ofDays(825);
    private final Path settings;
    private final Path directory;
    private final UnaryOperator<Map<String, String>> securing;

    /** @param settings the node's {@code node.properties} */
    public NodeSecurity(Path settings) {
        this(settings, written -> SecureSettings.changes(written, IDENTITY, AUTHORITY));
    }

    /** @param securing gives the changes that make the written settings use the node's keys */
    NodeSecurity(Path settings, UnaryOperator<Map<String, String>> securing) {
        this.securing = securing;
        this.settings = settings.toAbsolutePath();
        this.directory = this.settings.resolveSibling(DIRECTORY);
    }

    /** The certificate that vouches for the cluster's nodes, which clients need. */
    public Path authority() {
        return directory.resolve("ca.pem");
    }

    Path authorityKey() {
        return directory.resolve("ca.key");
    }

    /** The node's own certificate and key. */
    public Path identity() {
        return directory.resolve("node.pem");
    }

    /** Whether the node received its keys from another node, so that it cannot issue any itself. */
    public boolean hasJoined() {
        return Files.exists(identity()) && !Files.exists(authorityKey());
    }

    /** Whether the node has the key of the certificate authority, and so can create join tokens. */
    public boolean canInvite() {
        return Files.exists(authorityKey());
    }

    /** Whether the settings name the node's keys. */
    public boolean isConfigured() throws IOException {
        Map<String, String> written = read();
        String key = written.getOrDefault(IDENTITY_KEY, "").strip();
        // The operator may have moved the keys of a secure node, or have own ones of that name for the nodes alone.
        return key.equals(IDENTITY)
                || key.endsWith(IDENTITY)
                        && !written.getOrDefault(SecurityKeys.AUTHORIZER.name(), "")
                                .isBlank();
    }

    /** Makes the cluster's first node secure, with a certificate authority of its own. */
    public void found() throws IOException {
        makeKeys();
        configure(_ -> {});
    }

    /**
     * Creates the certificate authority and the first node's certificate, as far as they are not there. An authority
     * that was put there is taken as it is.
     */
    public void makeKeys() throws IOException {
        List<String> advertised = hosts().advertised();
        Files.createDirectories(directory);
        if (!Files.exists(authorityKey())) {
            Authority made = Authority.create(FIRST_CA_NAME);
            DurableFile.replace(authority(), made.own().chain());
            DurableFile.replaceSecret(authorityKey(), made.own().key());
        }
        if (!Files.exists(identity())) {
            DurableFile.replaceSecret(identity(), issueOwn(readAuthority()));
        }
        // A run that has failed may have left a certificate for other settings.
        List<String> lacking =
                advertised.stream().filter(Predicate.not(certified()::covers)).toList();
        if (!lacking.isEmpty() && !isConfigured()) {
            throw new CommandFailedException(identity() + " does not cover " + String.join(", ", lacking)
                    + ", so clients would reject this node; delete that file, and repeat the command");
        }
    }

    /** Returns the hosts of the node's present certificate. */
    CertificateHosts certified() {
        try {
            return CertificateHosts.of(PemIdentity.read(identity(), identity(), Optional.empty())
                    .chain()
                    .getFirst());
        } catch (IOException e) {
            return CertificateHosts.NONE;
        }
    }

    /** Makes a node secure with the keys in a join token; see {@link #configure}. */
    public void join(JoinToken token, Consumer<String> report) throws IOException {
        writeKeys(token);
        configure(report);
    }

    /** Writes the keys in a join token, without changing the settings. */
    public void writeKeys(JoinToken token) throws IOException {
        writeKeys(token.authority(), token.identity());
    }

    void writeKeys(String trusted, String own) throws IOException {
        Files.createDirectories(directory);
        DurableFile.replace(authority(), trusted);
        DurableFile.replaceSecret(identity(), own);
    }

    /** Returns the settings with the node's keys, whether they are written already or not. */
    public NodeConfig securedSettings() throws IOException {
        return after(new SecureSettings.Edit(changes(), Set.of()));
    }

    /** Returns the settings as they would be after a change; refuses a change with which the node would not start. */
    NodeConfig after(SecureSettings.Edit edit) throws IOException {
        Map<String, String> secured = read();
        secured.putAll(edit.changed());
        secured.keySet().removeAll(edit.removed());
        try {
            return NodeConfig.of(Objects.requireNonNull(settings.getParent()), secured);
        } catch (InvalidNodeConfigException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    /**
     * Writes the node's keys into the settings, after which the node is secure.
     *
     * @param report takes a sentence for each value in the file that has changed
     */
    public void configure(Consumer<String> report) throws IOException {
        configure("format", report);
    }

    void configure(String command, Consumer<String> report) throws IOException {
        write(new SecureSettings.Edit(changes(), Set.of()), command, report);
    }

    /** @param command the subcommand of {@code quorum} that makes the change */
    void write(SecureSettings.Edit edit, String command, Consumer<String> report) throws IOException {
        if (edit.isEmpty()) {
            return;
        }
        Map<String, String> before = read();
        DurableFile.replace(
                settings,
                SettingsText.with(
                        PropertiesText.text(settings),
                        "# Written by 'barnabas quorum " + command + "' to make the node secure.",
                        edit.changed(),
                        edit.removed()));
        edit.changed().forEach((key, value) -> {
            if (before.containsKey(key)) {
                report.accept("Changed " + key + " from '" + before.get(key) + "' to '" + value + "'");
            }
        });
        edit.removed().forEach(key -> report.accept("Removed " + key));
    }

    /** Returns what the operator's own settings leave open, or would keep admin from logging in with its client file. */
    public List<String> warnings() throws IOException {
        List<String> found = new ArrayList<>();
        securedSettings().listeners().stream()
                .filter(listener -> !listener.isEncrypted())
                .forEach(listener -> found.add("the listener " + listener
                        + " stays without TLS; to secure it, map it to SASL_SSL in listener.security.protocol.map"));
        found.addAll(warningsOfLogins());
        return found;
    }

    /** Returns the warnings that are not about listeners without TLS. */
    List<String> warningsOfLogins() throws IOException {
        NodeHosts hosts = hosts();
        NodeConfig node = hosts.node();
        List<String> found = new ArrayList<>();
        Optional<ProtectedListener> ofAdmin = listenerOfAdmin(node);
        if (ofAdmin.isEmpty()) {
            found.add("no listener uses SASL_SSL, which client.properties needs");
        } else if (!hosts.usesIdentity(ofAdmin.get())) {
            found.add("the listener " + ofAdmin.get().name()
                    + " keeps its own key store; name a trust store with its CA in client.properties");
        }
        if (ofAdmin.isPresent()
                && !ListenerKey.mechanismsOf(ofAdmin.get().name(), node.explicit())
                        .contains("SCRAM-SHA-512")) {
            found.add(SecurityKeys.MECHANISMS.name()
                    + " stays without SCRAM-SHA-512; add it, or use another mechanism in client.properties");
        }
        if (SecurityKeys.superUsers(SecurityKeys.SUPER_USERS.in(node.explicit()))
                .contains(SecureSettings.ANONYMOUS)) {
            found.add(SecurityKeys.SUPER_USERS.name() + " still has " + SecureSettings.ANONYMOUS
                    + ", so a client without a login has all permissions; remove it");
        }
        if (SecurityKeys.OPEN_WITHOUT_RULES.in(node.explicit())) {
            found.add(SecurityKeys.OPEN_WITHOUT_RULES.name()
                    + " stays true, so every user has all permissions on resources without ACLs");
        }
        return found;
    }

    /** The client settings of admin, on the first node. */
    public Path clientSettings() {
        return settings.resolveSibling("client.properties");
    }

    /**
     * Leaves the user admin for the next start of the node, writes its client settings, and returns its password.
     *
     * @param node the settings with the node's keys
     * @param given empty for a generated password
     */
    public String addAdmin(NodeConfig node, Optional<String> given, Consumer<String> warning) throws IOException {
        // An interrupted run may have printed the password already: it is in the file, and is used again.
        Optional<String> earlier = ClientSettings.passwordOfAdmin(clientSettings());
        String password = given.or(() -> earlier).orElseGet(ClientSettings::newPassword);
        FirstUsers.add(node.metadataDir(), ClientSettings.ADMIN, password);
        HostPort address = listenerOfAdmin(node).map(node::advertisedAddress).orElseGet(node::clientAddress);
        String servers = BootstrapServers.of(node.nodeId(), address, node.raft().voters());
        ClientSettings.writeForAdmin(clientSettings(), servers, authority(), password);
        // Only this node's address is certain to belong to this cluster.
        KnownClusters.remember(address.toString(), clientSettings());
        if (!servers.contains(",") && node.raft().voters().size() > 1) {
            warning.accept(clientSettings()
                    + " lists only this node; add the client addresses of two other nodes to its bootstrap.servers");
        }
        return password;
    }

    /** Returns the listener that the client file of admin names. */
    static Optional<ProtectedListener> listenerOfAdmin(NodeConfig node) {
        return node.listeners().stream()
                .filter(listener -> listener.isEncrypted() && listener.hasLogins())
                .findFirst();
    }

    /** Returns the files of the directory that the node itself reads. */
    public List<Path> files() {
        return List.of(directory, authority(), identity());
    }

    /** Creates a join token for another machine; only the first node can. */
    public JoinToken invite(String clusterId, Collection<String> hosts) throws IOException {
        return new JoinToken(
                clusterId,
                Files.readString(authority()),
                pem(readAuthority().issue(hosts.iterator().next(), hosts, LIFE)));
    }

    /**
     * Issues a certificate for this node, and returns it with its key. It has the hosts in the settings, and keeps those of the
     * present one: a join token may have named the host of a load balancer.
     */
    String issueOwn(Authority authority) throws IOException {
        NodeHosts own = hosts();
        Set<String> hosts = own.all();
        hosts.addAll(certified().all());
        return pem(authority.issue("node-" + own.node().nodeId(), hosts, LIFE));
    }

    Authority readAuthority() throws IOException {
        if (!Files.exists(authorityKey())) {
            throw new IOException(authorityKey()
                    + " is missing: issue certificates on the machine that created the CA, restore the file from its backup,"
                    + " or replace the CA; see docs/operate/certificates.md#replace-the-ca");
        }
        return Authority.read(authority(), authorityKey());
    }

    private static String pem(Authority.Issued issued) {
        return issued.chain() + issued.key();
    }

    NodeHosts hosts() throws IOException {
        return new NodeHosts(securedSettings(), identity());
    }

    /** Returns the values as they are written, with their placeholders. */
    Map<String, String> read() throws IOException {
        Map<String, String> written = new HashMap<>();
        PropertiesText.parse(PropertiesText.text(settings))
                .forEach((key, value) -> written.put((String) key, (String) value));
        return written;
    }

    private Map<String, String> changes() throws IOException {
        return isConfigured() ? Map.of() : securing.apply(read());
    }
}
