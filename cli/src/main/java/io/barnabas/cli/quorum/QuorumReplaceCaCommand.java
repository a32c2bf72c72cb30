package io.barnabas.cli.quorum;

import io.barnabas.cli.secure.CertificateChanges;
import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.health.rules.ClusterCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Takes one step in the replacement of a cluster's CA, on one machine. */
@Command(
        name = "replace-ca",
        description = {
            "Replace the certificate authority (CA) of a running cluster.",
            "Afterwards the old CA key, the old node keys and all earlier join tokens are useless. The old CA key is not needed."
                    + " A step that would cut off a node is refused, and every step can be repeated. For the procedure, see"
                    + " docs/operate/certificates.md."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quorum replace-ca --config node.properties --create",
            "  barnabas quorum replace-ca --config node.properties --trust next-ca.pem",
            "  barnabas quorum replace-ca --config node.properties --switch",
            "  barnabas quorum replace-ca --config node.properties --finish"
        })
final class QuorumReplaceCaCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "The node's settings file, node.properties.")
    private Path config;

    @ArgGroup(multiplicity = "1")
    private Step step = new Step();

    @Option(
            names = "--without",
            paramLabel = "ID",
            split = ",",
            description = "Nodes that --switch and --finish may cut off, such as one whose machine is lost.")
    private Set<Integer> ignored = new HashSet<>();

    private static final class Step {
        @Option(
                names = "--create",
                description =
                        "On one machine: create the new CA as tls/next-ca.pem and tls/next-ca.key, unless they exist, and trust it.")
        private boolean create;

        @Option(
                names = "--trust",
                paramLabel = "FILE",
                description = "On the other machines: also trust the CA in this copy of tls/next-ca.pem.")
        private @Nullable Path trust;

        @Option(
                names = "--switch",
                description =
                        "On the first machine: let the new CA issue this node's certificate and all later join tokens.")
        private boolean switchOver;

        @Option(
                names = "--finish",
                description = "On every machine, when all certificates have been renewed: stop trusting the old CA.")
        private boolean finish;
    }

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        CertificateChanges changes =
                new CertificateChanges(config, spec.commandLine().getErr());
        changes.requireOwnFiles();
        try {
            if (step.create) {
                changes.create();
                out.println("This node trusts the old and the new CA. Copy " + changes.nextAuthority()
                        + " to the other machines, and pass it to --trust there");
            } else if (step.trust != null) {
                changes.trust(step.trust);
                out.println("This node trusts the old and the new CA. Before --switch, give "
                        + new NodeSecurity(config).authority() + " to all clients and links, and restart the clients");
            } else if (step.switchOver) {
                changes.switchOver(ignored);
                out.println(
                        "This node has a certificate from the new CA. Back up tls/ca.key, renew the certificates of the"
                                + " other nodes with new join tokens, and then use --finish on every machine");
            } else if (step.finish) {
                out.println("This node trusts only " + changes.finish(ignored));
                changes.askIfRunning()
                        .flatMap(ClusterCertificates::unfinishedReplacement)
                        .ifPresent(finding -> out.println(finding.line()));
            }
        } catch (IOException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }
}
