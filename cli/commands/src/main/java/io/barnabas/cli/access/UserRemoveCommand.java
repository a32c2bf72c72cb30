package io.barnabas.cli.access;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.net.common.config.SecurityKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a user. */
@Command(
        name = "remove",
        description = {
            "Remove a user's password, delegation tokens and allow ACLs.",
            "The user's open connections and sessions lose their access. Deny ACLs and quotas stay."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas user remove orders-service"})
final class UserRemoveCommand implements Runnable {

    private static final String KEEPS_CLOSED = "so that allow.everyone.if.no.acl.found cannot open the resource: ";

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(paramLabel = "NAME", description = "The user's name.")
    private String name;

    @Override
    public void run() {
        report.run(confirmation, this::remove);
    }

    private record Removal(
            UserName user, List<ScramCredentialInfo> credentials, AclsOfRemovedUser acls, boolean isSelf) {}

    private Removal plan(Admin admin) {
        Map<String, UserScramCredentialsDescription> users =
                cluster.get(admin.describeUserScramCredentials().all());
        UserName user = UserName.among(users.keySet(), name);
        // A user who may not see the setting has to assume the worse.
        boolean isOpen = cluster.nodeSetting(admin, SecurityKeys.OPEN_WITHOUT_RULES.name())
                .map(Boolean::parseBoolean)
                .orElse(true);
        AclsOfRemovedUser acls =
                AclsOfRemovedUser.of(user.principal(), Rules.stored(cluster, admin, Optional.empty()), isOpen);
        boolean isSelf = Rules.ownPrincipal(cluster).equals(Optional.of(user.principal()));
        if (isSelf && acls.deleted().stream().anyMatch(UserRemoveCommand::isOfCluster)) {
            throw new CommandFailedException(
                    "nothing was changed: you cannot delete both your own password and your ACLs on the cluster; run this command as another administrator");
        }
        return new Removal(user, Objects.requireNonNull(users.get(user.login())).credentialInfos(), acls, isSelf);
    }

    private void remove() {
        try (Admin admin = cluster.admin()) {
            Removal shown = plan(admin);
            if (shown.isSelf() && !confirmation.isDryRun()) {
                confirmation.demand(() -> preview(admin, shown));
            } else if (!confirmation.proceed(() -> preview(admin, shown))) {
                return;
            }
            // The question may have been open for hours, and an ACL that was added meanwhile must not outlive the user.
            Removal removal = plan(admin);
            UserName user = removal.user();
            AclsOfRemovedUser acls = removal.acls();
            // The password goes last, so that an interrupted run can be repeated.
            change(admin, acls);
            cluster.get(admin.alterUserScramCredentials(removal.credentials().stream()
                            .<UserScramCredentialAlteration>map(
                                    credential -> new UserScramCredentialDeletion(user.login(), credential.mechanism()))
                            .toList())
                    .all());
            report.messages()
                    .println("Removed " + user.login() + " and "
                            + Counts.of(acls.deleted().size(), "ACL") + " for this user");
            acls.deleted().forEach(acl -> report.messages().println("Removed ACL: " + Rules.show(acl)));
            acls.kept().forEach(acl -> report.messages().println("Kept ACL: " + Rules.show(acl)));
            acls.added().forEach(acl -> report.messages().println("Added ACL, " + KEEPS_CLOSED + Rules.show(acl)));
        }
    }

    private static boolean isOfCluster(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.CLUSTER;
    }

    private void change(Admin admin, AclsOfRemovedUser acls) {
        if (!acls.added().isEmpty()) {
            cluster.get(admin.createAcls(acls.added()).all());
        }
        if (!acls.deleted().isEmpty()) {
            cluster.get(admin.deleteAcls(
                            acls.deleted().stream().map(AclBinding::toFilter).toList())
                    .all());
        }
    }

    private List<String> preview(Admin admin, Removal removal) {
        new Permissions(cluster, admin).requireAlterCluster();
        List<String> lines = new ArrayList<>();
        lines.add("This deletes the password of " + removal.user().login() + ", who can then no longer authenticate.");
        removal.acls().deleted().stream().map(Rules::loss).sorted().forEach(lines::add);
        removal.acls().added().forEach(acl -> lines.add("This adds an ACL, " + KEEPS_CLOSED + Rules.show(acl) + "."));
        if (removal.isSelf()) {
            lines.add(
                    "You will lock yourself out: only another administrator can add this user again. See docs/operate/security.md#if-a-password-has-leaked.");
        }
        return lines;
    }
}
