package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.net.common.security.AclBindings;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** Adds an access rule. */
@Command(
        name = "add",
        description = "Add an ACL that allows or denies an operation for a user.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas acl add anna read topic:orders",
            "  barnabas acl add Group:support read topic:orders",
            "  barnabas acl add anna write 'topic:orders-*' --from 10.0.0.0/8"
        })
final class AclAddCommand extends ClientCommand implements Runnable {

    @Mixin
    private RuleOptions options;

    @Override
    public void run() {
        AclBinding rule = options.rule();
        try (Admin admin = cluster.admin()) {
            check(rule, new Schedules(cluster, admin), spec.commandLine());
            Rules.groupError(rule, cluster, admin).ifPresent(reason -> {
                throw new ParameterException(spec.commandLine(), reason);
            });
            cluster.get(admin.createAcls(List.of(rule)).all());
            spec.commandLine().getOut().println(Rules.show(rule));
        }
    }

    /** Rejects a new ACL that can never match, and warns of a name that only a schema subject can have. */
    static void check(AclBinding rule, Schedules schedules, CommandLine command) {
        AclBindings.validationErrorAsNew(rule, schedules::contains).ifPresent(reason -> {
            throw new ParameterException(command, reason);
        });
        String name = rule.pattern().name();
        if (rule.pattern().resourceType() == ResourceType.TOPIC && !name.equals("*") && !Topic.isValid(name)) {
            command.getErr()
                    .println("warning: '" + name
                            + "' is not a valid topic name, so the ACL applies only to schema subjects");
        }
    }
}
