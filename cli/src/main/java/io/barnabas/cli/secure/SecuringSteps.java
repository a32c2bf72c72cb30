package io.barnabas.cli.secure;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.ClusterCertificates;
import io.barnabas.net.admin.health.rules.ClusterSafeguards;
import io.barnabas.net.admin.health.rules.NodeCertificates;
import io.barnabas.net.admin.health.rules.NodeSafeguards;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.common.security.PemText;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.node.OwnNodeQuery;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.ProtectedListener;
import io.barnabas.net.node.settings.Safeguards;
import io.barnabas.net.tls.CertificateHosts;
import io.barnabas.net.tls.CertificateRequest;
import io.barnabas.net.tls.TrustedCas;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Secures a running cluster by changing the files of one node, which then has to restart. Each step is checked against what the running
 * nodes enforce, writes the settings last, and may be repeated.
 *
 * <pre>
 *                    connects to nodes   accepts nodes   listeners         ACLs
 *   create, accept   plaintext           both            old, SASL_SSL     logged
 *   encrypt          TLS                 both            old, SASL_SSL     logged
 *   finish           TLS                 TLS             SASL_SSL          enforced
 * </pre>
 */
public final class SecuringSteps {

    private static final String COMMAND = "secure";
    private static final String MANUAL = "docs/operate/security.md#secure-an-existing-cluster";
    private static final int MAX_OBSTACLES = 20;

    private final NodeConfig node;
    private final NodeSecurity files;
    private final Path requestKey;
    private final PrintWriter out;
    private final PrintWriter err;

    /**
     * @param node the settings in that file
     * @param port that of the listener which the first step adds
     */
    public SecuringSteps(Path settings, NodeConfig node, int port, PrintWriter out, PrintWriter err) {
        this.node = node;
        this.files = new NodeSecurity(
                settings,
                written -> SecureSettings.beside(
                        written, Safeguards.missing(node), port, NodeSecurity.IDENTITY, NodeSecurity.AUTHORITY));
        this.requestKey = files.identity().resolveSibling("request.key");
        this.out = out;
        this.err = err;
    }

    /** Creates the CA and the user admin, and prepares this node. */
    public void create() throws IOException {
        if (Safeguards.isPrepared(node)) {
            // The file may be lost, or --create on a second machine may have set another password.
            if (files.canInvite()
                    && Safeguards.missing(node).contains(Safeguard.HTTP_LOGINS)
                    && !ask().hasProvedLogin()) {
                files.addAdmin(node, Optional.empty(), this::warn);
                out.println("At the next restart of this node, admin gets the password in " + files.clientSettings());
            }
            return;
        }
        ClusterSafeguards cluster = ask();
        List<String> obstacles = obstaclesToPreparing(cluster);
        if (!files.canInvite() && !cluster.where(NodeSafeguards::isPrepared).isEmpty()) {
            obstacles.add("another node has a CA already; use --request on this machine");
        }
        refuse(obstacles);
        files.makeKeys();
        // While no node accepts logins, no application uses the earlier password, so it may be replaced.
        if (cluster.hasAdmin()
                && !cluster.where(one -> !one.missing().contains(Safeguard.HTTP_LOGINS))
                        .isEmpty()) {
            out.println("The user admin exists already. It keeps its password, and is a super user");
        } else {
            files.addAdmin(files.securedSettings(), Optional.empty(), this::warn);
            out.println("The " + (cluster.hasAdmin() ? "new " : "") + "password of the super user admin is in "
                    + files.clientSettings() + ". Back up that file and " + files.authorityKey());
        }
        prepare();
    }

    /** Creates a key for this node, and returns the request for its certificate. */
    public String request() throws IOException {
        refuse(obstaclesToNewKeys());
        CertificateRequest.WithKey made =
                CertificateRequest.create("node-" + node.nodeId(), files.hosts().all());
        Files.createDirectories(requestKey.getParent());
        DurableFile.replaceSecret(requestKey, made.key());
        return made.request();
    }

    /** Returns the certificate for another node's request, and then that of the CA. */
    public String sign(String text) throws IOException {
        if (!files.canInvite()) {
            throw new CommandFailedException(
                    files.authorityKey() + " is missing; use --sign on the machine where you used --create");
        }
        CertificateRequest request = CertificateRequest.parse(text);
        String certificate = files.readAuthority().issue(request, NodeSecurity.LIFE);
        err.println(Controls.line("Signed " + request.subject() + " for " + String.join(", ", request.hosts())));
        return certificate + Files.readString(files.authority());
    }

    /** Installs the answer to this node's request, and prepares this node. */
    public void accept(Path signed) throws IOException {
        if (Files.exists(requestKey)) {
            List<String> obstacles = obstaclesToNewKeys();
            if (!Safeguards.isPrepared(node)) {
                obstacles.addAll(obstaclesToPreparing(ask()));
            }
            refuse(obstacles);
            install(PemIdentity.read(signed, requestKey, Optional.empty()), signed);
        } else if (Safeguards.isPrepared(node)) {
            // Fails unless an earlier run has installed this certificate.
            PemIdentity.read(signed, files.identity(), Optional.empty());
        } else {
            throw new CommandFailedException(requestKey + " is missing; use --request on this machine first");
        }
        if (!Safeguards.isPrepared(node)) {
            prepare();
        }
        Files.deleteIfExists(requestKey);
    }

    private void install(PemIdentity own, Path signed) throws IOException {
        TrustedCas trusted = new TrustedCas(TrustedCas.read(signed).certificates().stream()
                .filter(certificate -> certificate.getBasicConstraints() >= 0)
                .toList());
        if (trusted.issuersOf(own.chain()).certificates().isEmpty()) {
            throw new CommandFailedException(
                    signed + " lacks the certificate of the CA; copy the whole output of --sign");
        }
        CertificateHosts hosts = CertificateHosts.of(own.chain().getFirst());
        refuse(files.hosts().advertised().stream()
                .filter(Predicate.not(hosts::covers))
                .map(host -> "the certificate does not cover " + host + "; repeat --request")
                .toList());
        files.writeKeys(trusted.pem(), PemText.of(List.of(own.chain().getFirst())) + PemText.of(own.key()));
    }

    private List<String> obstaclesToNewKeys() throws IOException {
        List<String> found = new ArrayList<>();
        if (files.canInvite()) {
            found.add(
                    "this machine has a CA of its own; to use that of another machine, delete " + files.authorityKey());
        }
        if (files.isConfigured() && !Safeguards.missing(node).contains(Safeguard.TLS_TO_NODES)) {
            found.add("this node uses its certificate already; to replace that, see docs/operate/certificates.md");
        }
        return found;
    }

    private List<String> obstaclesToPreparing(ClusterSafeguards cluster) throws IOException {
        List<String> found = new ArrayList<>(cluster.obstaclesToPreparing());
        if (files.read().values().stream()
                .anyMatch(value -> value.contains(NodeSecurity.IDENTITY) || value.contains(NodeSecurity.AUTHORITY))) {
            found.add("your settings use " + NodeSecurity.IDENTITY + " or " + NodeSecurity.AUTHORITY
                    + ", which this command writes; rename your files");
        }
        for (ProtectedListener added : files.securedSettings().listeners()) {
            HostPort address = added.address();
            if (!node.listeners().contains(added) && !isFree(address)) {
                found.add("the node cannot listen on " + address + "; choose another --port");
            }
        }
        return found;
    }

    private static boolean isFree(HostPort address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(address.host(), address.port()));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void prepare() throws IOException {
        files.warningsOfLogins().forEach(this::warn);
        files.configure(COMMAND, out::println);
    }

    /** Lets this node connect to the others with TLS, if all of them accept that. */
    public void encrypt() throws IOException {
        requirePrepared();
        Set<Safeguard> pending = Safeguards.missing(node);
        if (pending.remove(Safeguard.TLS_TO_NODES)) {
            refuse(ask().obstaclesToEncrypting());
            ClusterCertificates certificates = OwnNodeQuery.ask(node, AdminApis.CLUSTER_CERTIFICATES);
            refuse(
                    certificates
                            .of(node.nodeId())
                            .filter(NodeCertificates::isCurrent)
                            .map(certificates::obstacles)
                            .orElse(List.of("this node has not loaded its certificate files")),
                    "All nodes need certificates from one CA; use --request on each machine that has another. ");
            write(new SecureSettings.Edit(Map.of(SecurityKeys.PENDING.name(), Safeguard.words(pending)), Set.of()));
        }
    }

    /**
     * Lets this node enforce everything, if no node and no client depends on less.
     *
     * @param idle the time for which such clients must have been gone
     * @param cutsOffClients whether clients are no obstacle
     */
    public void finish(Duration idle, boolean cutsOffClients) throws IOException {
        requirePrepared();
        SecureSettings.Edit edit = SecureSettings.finished(files.read(), Safeguards.openListeners(node));
        if (edit.isEmpty()) {
            return;
        }
        ClusterSafeguards cluster = ask();
        refuse(cluster.obstaclesToFinishing());
        List<String> clients = new ArrayList<>(cluster.clientsAtRisk(idle));
        if (cutsOffClients) {
            clients.forEach(this::warn);
        } else if (!clients.isEmpty()) {
            refuse(
                    clients,
                    "Change these clients or their ACLs, and wait for " + Words.duration(idle)
                            + " (--idle), or cut them off with --force. ");
        }
        write(edit);
        files.warningsOfLogins().forEach(this::warn);
    }

    private void requirePrepared() {
        if (!Safeguards.isPrepared(node)) {
            refuse(List.of(
                    "this node has no keys yet; begin with --create on one machine, and --request on the others"));
        }
    }

    private void write(SecureSettings.Edit edit) throws IOException {
        files.after(edit);
        files.write(edit, COMMAND, out::println);
    }

    /** Says what remains to be done, by comparing the file with the running nodes. */
    public String nextStep(NodeConfig written) {
        try {
            return OwnNodeQuery.ask(written, AdminApis.CLUSTER_SAFEGUARDS)
                    .nextStep(written.nodeId(), Safeguards.missing(written), Safeguards.openListeners(written));
        } catch (IOException e) {
            return "This node does not respond. Start it, or restart it";
        }
    }

    private ClusterSafeguards ask() {
        try {
            return OwnNodeQuery.ask(node, AdminApis.CLUSTER_SAFEGUARDS);
        } catch (IOException e) {
            throw new CommandFailedException(
                    "nothing was changed: this node must be running, with this release (" + Failures.line(e) + ")", e);
        }
    }

    private void warn(String text) {
        err.println("warning: " + text);
    }

    private static void refuse(List<String> obstacles) {
        refuse(obstacles, "");
    }

    private static void refuse(List<String> obstacles, String advice) {
        if (!obstacles.isEmpty()) {
            throw new CommandFailedException("nothing was changed, because this step is not safe now:\n"
                    + obstacles.stream()
                            .limit(MAX_OBSTACLES)
                            .map(text -> "  " + text + "\n")
                            .collect(Collectors.joining())
                    + (obstacles.size() > MAX_OBSTACLES
                            ? "  and " + (obstacles.size() - MAX_OBSTACLES) + " more\n"
                            : "")
                    + advice + "See " + MANUAL);
        }
    }
}
