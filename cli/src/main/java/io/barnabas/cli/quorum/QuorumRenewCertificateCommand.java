package io.barnabas.cli.quorum;

import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Renews a node's certificate. */
@Command(
        name = "renew-certificate",
        description = {
            "Give a node of a secure cluster a new certificate. It is used within seconds, without a restart.",
            "On the machine where the cluster was made secure, --config is enough; the others need a new join token."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quorum renew-certificate --config node.properties",
            "  barnabas quorum renew-certificate --config node.properties --token"
        })
final class QuorumRenewCertificateCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", required = true, description = "The node's node.properties.")
    private Path config;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            interactive = true,
            arity = "0..1",
            prompt = "What 'barnabas quorum join-token' printed: ",
            description = "What 'barnabas quorum join-token' printed; asked for when it is left out.")
    private @Nullable String token;

    @Override
    public void run() {
        NodeSecurity security = new NodeSecurity(config);
        boolean hasNewAuthority = false;
        try {
            if (token == null) {
                hasNewAuthority = security.renew();
            } else {
                security.join(JoinToken.decode(token));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
        spec.commandLine()
                .getOut()
                .println("The node has a new certificate in " + security.identity()
                        + ". New connections use it, except at listeners with another ssl.keystore.location;"
                        + " 'barnabas config describe node:ID' shows those");
        if (hasNewAuthority) {
            spec.commandLine()
                    .getOut()
                    .println(security.authority()
                            + " is new too: renew the other nodes' certificates with join tokens, and"
                            + " copy the file to clients. The old one works until it ends");
        }
    }
}
