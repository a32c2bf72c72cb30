package io.barnabas.cli.access;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Permissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a user. */
@Command(
        name = "remove",
        description = "Remove a user's password and ACLs, so that the user can no longer authenticate.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas user remove orders-service"})
final class UserRemoveCommand implements Runnable {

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

    private void remove() {
        try (Admin admin = cluster.admin()) {
            Map<String, UserScramCredentialsDescription> users =
                    cluster.get(admin.describeUserScramCredentials().all());
            UserName user = UserName.among(users.keySet(), name);
            if (!confirmation.proceed(() -> preview(admin, user))) {
                return;
            }
            cluster.get(admin.alterUserScramCredentials(
                            Objects.requireNonNull(users.get(user.login())).credentialInfos().stream()
                                    .<UserScramCredentialAlteration>map(credential ->
                                            new UserScramCredentialDeletion(user.login(), credential.mechanism()))
                                    .toList())
                    .all());
            int rules = cluster.get(admin.deleteAcls(List.of(Rules.of(Optional.of(user))))
                            .all())
                    .size();
            report.messages().println("Removed " + user.login() + " and " + Counts.of(rules, "ACL") + " for this user");
        }
    }

    private List<String> preview(Admin admin, UserName user) {
        new Permissions(cluster, admin).requireAlterCluster();
        return Stream.concat(
                        Stream.of("This deletes the password of " + user.login()
                                + ", who can then no longer authenticate."),
                        cluster
                                .get(admin.describeAcls(Rules.of(Optional.of(user)))
                                        .values())
                                .stream()
                                .map(Rules::loss)
                                .sorted())
                .toList();
    }
}
