package io.barnabas.cli.secure;

import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.tls.Authority;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    private static final String IDENTITY_KEY = "raft.ssl.private.key.location";
    static final Duration LIFE = Duration.ofDays(825);
    private static final Pattern HOST = Pattern.compile("://\\[?([^,\\]]+)]?:\\d+");
    private final Path settings;
    private final Path directory;

    /** @param settings the node's {@code node.properties} */
    public NodeSecurity(Path settings) {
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
        return read().getProperty(IDENTITY_KEY, "").endsWith("node.pem");
    }

    /** Makes the cluster's first node secure, with a certificate authority of its own. */
    public void found() throws IOException {
        makeKeys();
        configure();
    }

    /**
     * Creates the certificate authority and the first node's certificate, as far as they are not there. An authority
     * that was put there is taken as it is.
     */
    public void makeKeys() throws IOException {
        Files.createDirectories(directory);
        if (!Files.exists(authorityKey())) {
            Authority made = Authority.create(FIRST_CA_NAME);
            DurableFile.replace(authority(), made.own().chain());
            DurableFile.replaceSecret(authorityKey(), made.own().key());
        }
        if (!Files.exists(identity())) {
            DurableFile.replaceSecret(identity(), issueOwn(readAuthority(), List.of()));
        }
    }

    /** Makes a node secure with the keys in a join token. */
    public void join(JoinToken token) throws IOException {
        writeKeys(token);
        configure();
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
    public Properties securedSettings() throws IOException {
        if (isConfigured()) {
            return read();
        }
        Properties secured = new Properties();
        secured.load(new StringReader(securedText()));
        return secured;
    }

    /** Writes the node's keys into the settings, after which the node is secure. */
    public void configure() throws IOException {
        if (!isConfigured()) {
            DurableFile.replace(settings, securedText());
        }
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

    /** Issues a certificate for this node, for the hosts in its settings and further ones, and returns it with its key. */
    String issueOwn(Authority authority, Collection<String> moreHosts) throws IOException {
        Set<String> hosts = hosts();
        hosts.addAll(moreHosts);
        return pem(authority.issue(name(), hosts, LIFE));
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

    private String name() throws IOException {
        return "node-" + read().getProperty("node.id", "");
    }

    /** Returns the host names of this node in its settings. */
    private Set<String> hosts() throws IOException {
        Properties present = read();
        Set<String> hosts = new LinkedHashSet<>(Set.of("localhost", "127.0.0.1"));
        for (String key : new String[] {"listeners", "advertised.listeners"}) {
            Matcher host = HOST.matcher(present.getProperty(key, ""));
            while (host.find()) {
                hosts.add(host.group(1));
            }
        }
        Pattern.compile(",")
                .splitAsStream(present.getProperty("http.allowed.hosts", ""))
                .map(String::strip)
                .forEach(hosts::add);
        hosts.removeAll(Set.of("", "0.0.0.0", "::"));
        return hosts;
    }

    private Properties read() throws IOException {
        return PropertiesText.read(settings);
    }

    private String securedText() throws IOException {
        return SettingsText.with(
                PropertiesText.text(settings),
                "# Written by 'barnabas quorum format' to make the node secure.",
                SettingsText.secure(read(), DIRECTORY));
    }
}
