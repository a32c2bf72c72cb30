package io.barnabas.cli.quorum;

import io.barnabas.cli.secure.CertificateChanges;
import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Program;
import io.barnabas.net.common.text.UserText;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.data.FirstUsers;
import io.barnabas.net.node.data.JoinMark;
import io.barnabas.net.node.data.PeersFile;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Formats a node's data directories with their cluster id and node id. */
@Command(
        name = "format",
        description = {
            "Format a node's data directories by writing the cluster id and the node id to each of them.",
            "Run this command on every machine before the first start. When run as root, it gives the new"
                    + " files to the owner of the settings file.",
            "With --secure, the node uses TLS, and authenticates and authorizes clients. The first user is"
                    + " admin, whose password is shown once. If tls/ca.pem and tls/ca.key exist next to the settings"
                    + " file, that certificate authority is used instead of a new one. The node's certificate covers"
                    + " the hosts of its listeners and of http.allowed.hosts. The command keeps your own security"
                    + " settings where it can, and prints each value that it changes."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quorum format --config node.properties",
            "  barnabas quorum format --config node.properties --cluster-id 4L6g3nShT-eMCtK--X86sw",
            "  barnabas quorum format --config node.properties --secure",
            "  barnabas quorum format --config node.properties --join",
            "  barnabas quorum format --config node.properties --join node1:9092"
        })
final class QuorumFormatCommand implements Runnable {

    private static final Pattern ADDRESS = Pattern.compile("[\\w.-]+:\\d+");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "The node's settings file, node.properties.")
    private Path config;

    @Option(
            names = "--cluster-id",
            paramLabel = "ID",
            description = {
                "The cluster id, which must be the same on every node (default: the id in the node's"
                        + " directories). For new directories, the id is derived from quorum.voters if it lists"
                        + " several nodes, so nodes with the same list get the same id. With a single voter, the id"
                        + " is random."
            })
    private @Nullable String clusterId;

    @Option(names = "--secure", description = "Make this the first node of a secure cluster.")
    private boolean secure;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "With --secure: read the password of admin from this file (default: a generated"
                    + " password, shown once).")
    private @Nullable Path passwordFile;

    @Option(
            names = "--metrics-password-file",
            paramLabel = "FILE",
            description = "With --secure: create the user metrics with the password in this file. That user may"
                    + " describe the cluster, which Prometheus requires.")
    private @Nullable Path metricsPasswordFile;

    @Option(
            names = "--join",
            paramLabel = "TOKEN|HOST:PORT",
            interactive = true,
            arity = "0..1",
            prompt = "Join token (from 'barnabas quorum join-token'): ",
            description = "Format this node for an existing cluster. For a secure cluster, give the token from"
                    + " 'barnabas quorum join-token', or omit the value to be prompted for it, which keeps"
                    + " it out of the process list. For a cluster without TLS, give the address of a running"
                    + " node.")
    private @Nullable String token;

    @Option(
            names = "--if-new",
            description = "Do nothing if any of the directories is already formatted. An empty directory is then"
                    + " either an unmounted disk or a new disk that the node adds automatically. Use this"
                    + " option in start scripts.")
    private boolean ifNew;

    @Override
    public void run() {
        if (token != null && (secure || clusterId != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--join takes the cluster id and the security settings from the cluster; omit"
                            + " the other options");
        }
        if (!secure && (passwordFile != null || metricsPasswordFile != null)) {
            throw new ParameterException(
                    spec.commandLine(), "--password-file and --metrics-password-file need --secure");
        }
        Formatting.requireValid(spec, clusterId);
        PrintWriter out = spec.commandLine().getOut();
        try {
            if (ifNew && !secure && token == null) {
                Optional<DataDirectory.Identity> present = DataDirectories.identityOf(NodeConfig.read(config));
                if (present.isPresent()) {
                    out.println("Already formatted for node " + present.get().nodeId() + " of cluster "
                            + present.get().clusterId());
                    return;
                }
            }
            NodeSecurity security = new NodeSecurity(config);
            Map<String, String> voters = new HashMap<>();
            if (token != null && ADDRESS.matcher(token).matches()) {
                RunningCluster cluster = clusterAt(token);
                clusterId = cluster.id();
                voters.putAll(cluster.voters());
            } else if (token != null) {
                JoinToken invitation = JoinToken.decode(token);
                clusterId = invitation.clusterId();
                CertificateChanges changes =
                        new CertificateChanges(config, spec.commandLine().getErr());
                changes.requireOwnCluster(invitation);
                changes.requireOwnHosts(invitation);
                security.join(invitation, out::println);
                warnOfOwnSettings(security);
            }
            Optional<String> password = secure && !security.hasJoined() ? makeSecure(security) : Optional.empty();
            NodeConfig node = NodeConfig.read(config, spec.commandLine().getErr()::println);
            NodeUser user = NodeUser.of(config, node.metadataDir());
            user.own(security.files());
            if (secure && clusterId == null && DataDirectories.identityOf(node).isEmpty()) {
                clusterId = ClusterId.random();
            }
            if (token != null) {
                markAsJoining(node, voters);
            }
            Formatting.format(node, clusterId, out);
            // The disk may replace a lost one, so an only voter listens for a running cluster before it founds one.
            new PeersFile(node.metadataDir()).create();
            for (Path directory : node.dataDirectories()) {
                user.own(DataDirectory.filesOfFormat(directory));
            }
            password.ifPresent(shown -> tellOfAdmin(shown, out));
        } catch (InvalidNodeConfigException | DataDirectoryException | IOException | IllegalArgumentException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    /** Comes before the formatting, so that an interrupted command leaves no directory that could found a cluster. */
    private void markAsJoining(NodeConfig node, Map<String, String> voters) throws DataDirectoryException {
        DataDirectory.Identity own = new DataDirectory.Identity(Objects.requireNonNull(clusterId), node.nodeId());
        if (!DataDirectories.identityOf(node).orElse(own).equals(own)) {
            // The formatting rejects these directories.
            return;
        }
        // The operator's addresses take precedence.
        node.raft().voters().forEach(voter -> voters.remove(Integer.toString(voter.nodeId())));
        voters.remove(Integer.toString(node.nodeId()));
        try {
            JoinMark.write(node.metadataDir());
            new PeersFile(node.metadataDir()).seed(voters);
        } catch (IOException e) {
            throw DataDirectory.cannotFormat(node.metadataDir(), e);
        }
    }

    /** @param voters the Raft addresses of the voters, by node id */
    private record RunningCluster(String id, Map<String, String> voters) {}

    private static RunningCluster clusterAt(String address) {
        ClusterClient cluster = new ClusterClient(address);
        try (Admin admin = cluster.admin()) {
            return new RunningCluster(
                    cluster.get(admin.describeCluster().clusterId(), TIMEOUT), votersOf(cluster, admin));
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    "no cluster without TLS answers at " + address
                            + "; to join a secure cluster, use the token from 'barnabas quorum join-token'",
                    e);
        }
    }

    private static Map<String, String> votersOf(ClusterClient cluster, Admin admin) {
        try {
            QuorumInfo quorum = cluster.get(admin.describeMetadataQuorum().quorumInfo(), TIMEOUT);
            Map<String, String> voters = new HashMap<>();
            quorum.voters().stream()
                    .flatMap(voter -> Stream.ofNullable(quorum.nodes().get(voter.replicaId())))
                    .forEach(voter -> voter.endpoints()
                            .forEach(at -> voters.put(Integer.toString(voter.nodeId()), at.host() + ":" + at.port())));
            return voters;
        } catch (CommandFailedException e) {
            // ACLs may forbid the request. The node then depends on quorum.voters, and says so if that is not enough.
            return Map.of();
        }
    }

    /**
     * Creates the keys, then the administrator, and names the keys in the settings last. So a node whose settings are secure
     * has a user who can log in, and a run that was interrupted is finished by the next.
     *
     * @return the administrator's password when this run has created the user
     */
    private Optional<String> makeSecure(NodeSecurity security) throws IOException, DataDirectoryException {
        Optional<String> given = Optional.ofNullable(passwordFile).map(QuorumFormatCommand::passwordIn);
        Optional<String> ofMetrics = Optional.ofNullable(metricsPasswordFile).map(QuorumFormatCommand::passwordIn);
        security.makeKeys();
        NodeConfig node = security.securedSettings();
        if (security.isConfigured() && DataDirectories.identityOf(node).isPresent()) {
            if (given.isPresent() || ofMetrics.isPresent()) {
                spec.commandLine()
                        .getErr()
                        .println("The node is already secure, so no password was set. To change a password,"
                                + " use 'barnabas user passwd'");
            }
            return Optional.empty();
        }
        String password = security.addAdmin(
                node, given, text -> spec.commandLine().getErr().println("warning: " + text));
        if (ofMetrics.isPresent()) {
            FirstUsers.addMonitor(node.metadataDir(), NodeSecurity.MONITOR, ofMetrics.get());
        }
        security.configure(spec.commandLine().getOut()::println);
        warnOfOwnSettings(security);
        return Optional.of(password);
    }

    private void warnOfOwnSettings(NodeSecurity security) throws IOException {
        security.warnings().forEach(text -> spec.commandLine().getErr().println("warning: " + text));
    }

    private static String passwordIn(Path file) {
        try {
            String password = UserText.decode(Files.readAllBytes(file)).strip();
            if (password.isEmpty()) {
                throw new CommandFailedException("the password in " + file + " is empty");
            }
            return password;
        } catch (IOException e) {
            throw new CommandFailedException("cannot read the password from " + file + ": " + Failures.line(e), e);
        }
    }

    private void tellOfAdmin(String password, PrintWriter out) {
        out.println("The cluster is secure: clients use TLS and must authenticate, and nodes authenticate each"
                + " other with certificates");
        out.println("user admin, password "
                + (passwordFile == null ? password + " (shown once; " : "as in " + passwordFile + " (")
                + "to use it, pass --client-config " + new NodeSecurity(config).clientSettings() + ")");
        out.println("To add another machine, create a token with 'barnabas quorum join-token --config "
                + Program.quoted(config) + " HOST'");
    }
}
