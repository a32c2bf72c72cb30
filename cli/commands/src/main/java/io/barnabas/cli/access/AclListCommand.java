package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.common.text.Controls;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists access rules. */
@Command(
        name = "list",
        description = "List ACLs.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas acl list --user anna"})
final class AclListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            converter = UserName.Converter.class,
            description = "List only the ACLs for this user.")
    private @Nullable UserName user;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            List<AclBinding> rules =
                    cluster
                            .get(admin.describeAcls(Rules.of(Optional.ofNullable(user)))
                                    .values())
                            .stream()
                            .sorted(Comparator.comparing(Rules::show))
                            .toList();
            output.rows(
                    spec.commandLine().getOut(),
                    rules.stream().map(AclListCommand::row).toList());
            for (AclBinding rule : rules) {
                AclBindings.validationErrorAsNew(rule, new Schedules(cluster, admin)::contains)
                        .or(() -> Rules.groupError(rule, cluster, admin))
                        .ifPresent(reason -> spec.commandLine()
                                .getErr()
                                .println(Controls.shown("warning: " + Rules.show(rule) + ": " + reason)));
            }
        }
    }

    private static Map<String, Object> row(AclBinding rule) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("user", UserName.shown(rule.entry().principal()));
        row.put("rule", rule.entry().permissionType() == AclPermissionType.ALLOW ? "may" : "may not");
        row.put("operation", Rules.show(rule.entry().operation()));
        row.put("target", Target.show(rule.pattern()));
        row.put("from", rule.entry().host());
        return row;
    }
}
