package io.barnabas.cli.access;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Permissions;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes an access rule. */
@Command(
        name = "remove",
        description = "Remove an ACL, specified with the same arguments that added it.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas acl remove anna read topic:orders"})
final class AclRemoveCommand implements Runnable {

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Mixin
    private RuleOptions options;

    @Override
    public void run() {
        report.run(confirmation, this::remove);
    }

    private void remove() {
        try (Admin admin = cluster.admin()) {
            AclBinding rule = options.ruleOfOtherType()
                    .filter(other -> !cluster.get(
                                    admin.describeAcls(other.toFilter()).values())
                            .isEmpty())
                    .orElseGet(options::rule);
            if (!confirmation.proceed(() -> preview(admin, rule))) {
                return;
            }
            requireFound(cluster.get(admin.deleteAcls(List.of(rule.toFilter())).all()));
            report.messages().println("Removed ACL: " + Rules.show(rule));
        }
    }

    private List<String> preview(Admin admin, AclBinding rule) {
        new Permissions(cluster, admin).requireAlterCluster();
        requireFound(cluster.get(admin.describeAcls(rule.toFilter()).values()));
        return List.of(Rules.loss(rule));
    }

    private static void requireFound(Collection<AclBinding> rules) {
        if (rules.isEmpty()) {
            throw new CommandFailedException("there is no such ACL; 'barnabas acl list' shows the existing ACLs");
        }
    }
}
