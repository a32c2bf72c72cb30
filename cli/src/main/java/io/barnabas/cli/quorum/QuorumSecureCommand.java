package io.barnabas.cli.quorum;

import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.cli.secure.SecuringSteps;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.text.UserText;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Takes one step towards a secure cluster, on one machine. */
@Command(
        name = "secure",
        description = {
            "Turn on TLS, logins and ACLs in a running cluster.",
            "Each step changes the files of one node, which you then restart. A step that would cut off a node or a client is"
                    + " refused, and every step can be repeated. No private key leaves its machine. For the procedure, see"
                    + " docs/operate/security.md."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quorum secure --config node.properties --create",
            "  barnabas quorum secure --config node.properties --accept node.crt",
            "  barnabas quorum secure --config node.properties --encrypt",
            "  barnabas quorum secure --config node.properties --finish --idle 10m"
        })
final class QuorumSecureCommand implements Runnable {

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
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "9094",
            description =
                    "With --create and --accept: the port of the new listener SASL_SSL (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = "--idle",
            paramLabel = "DURATION",
            defaultValue = "1h",
            converter = Durations.Converter.class,
            description =
                    "With --finish: the time for which no client must have relied on what is still open, up to ${DEFAULT-VALUE}, the default.")
    private Duration idle = Duration.ZERO;

    @Option(names = "--force", description = "With --finish: cut off such clients.")
    private boolean force;

    private static final class Step {

        @Option(
                names = "--create",
                description =
                        "On one machine: create the CA and the user admin, and accept secure clients and nodes beside the others.")
        private boolean create;

        @Option(
                names = "--request",
                description = "On the other machines: create a key, and print the request for its certificate.")
        private boolean request;

        @Option(
                names = "--sign",
                description = "On the first machine: read a request from standard input, and print its certificate.")
        private boolean sign;

        @Option(
                names = "--accept",
                paramLabel = "FILE",
                description =
                        "On the other machines: install the output of --sign, and accept secure clients and nodes beside the others.")
        private @Nullable Path accept;

        @Option(names = "--encrypt", description = "On every machine: connect to other nodes with TLS.")
        private boolean encrypt;

        @Option(
                names = "--finish",
                description = "On every machine: enforce TLS, logins and ACLs, and remove the other listeners.")
        private boolean finish;
    }

    @Override
    public void run() {
        if (idle.isNegative() || idle.compareTo(Duration.ofHours(1)) > 0) {
            throw new ParameterException(
                    spec.commandLine(), "--idle must be from 0s to 1h, because nodes remember clients for an hour");
        }
        PrintWriter out = spec.commandLine().getOut();
        try {
            NodeConfig node = NodeConfig.read(config, _ -> {});
            SecuringSteps steps = new SecuringSteps(
                    config, node, port, out, spec.commandLine().getErr());
            if (step.request) {
                out.print(steps.request());
            } else if (step.sign) {
                out.print(steps.sign(UserText.decode(System.in.readAllBytes())));
            } else {
                change(steps, node);
                out.println(steps.nextStep(NodeConfig.read(config, _ -> {})));
            }
            out.flush();
        } catch (IOException | InvalidNodeConfigException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    private void change(SecuringSteps steps, NodeConfig node) throws IOException {
        if (step.create) {
            steps.create();
        } else if (step.accept != null) {
            steps.accept(step.accept);
        } else if (step.encrypt) {
            steps.encrypt();
        } else if (step.finish) {
            steps.finish(idle, force);
        }
        NodeUser user = NodeUser.of(config, node.metadataDir());
        user.own(new NodeSecurity(config).files());
        user.own(DataDirectory.filesOfFormat(node.metadataDir()));
    }
}
