package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.security.access.AclBindings;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Adds an access rule. */
@Command(
        name = "add",
        description = "Add an ACL that allows or denies an operation for a user.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas acl add anna read topic:orders",
            "  barnabas acl add anna write 'topic:orders-*' --from 10.0.0.0/8"
        })
final class AclAddCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private RuleOptions options;

    @Override
    public void run() {
        AclBinding rule = options.rule();
        AclBindings.validationErrorAsNew(rule).ifPresent(reason -> {
            throw new ParameterException(spec.commandLine(), reason);
        });
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.createAcls(List.of(rule)).all());
            spec.commandLine().getOut().println(Rules.show(rule));
        }
    }
}
