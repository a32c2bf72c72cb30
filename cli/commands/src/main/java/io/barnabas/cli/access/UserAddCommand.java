package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.net.common.file.DurableFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a user with the access rules that an application needs. */
@Command(
        name = "add",
        description = {
            "Add a user with the ACLs that an application needs.",
            "A generated password is shown only once. A resource name that ends with *, - or . matches all"
                    + " names with that prefix."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas user add orders-service --write orders --read payments --group billing-"})
final class UserAddCommand extends ClientCommand implements Runnable {

    @Mixin
    private Passwords passwords;

    @Parameters(paramLabel = "NAME", converter = UserName.Converter.class, description = "The user's name.")
    private UserName name;

    @Option(names = "--write", paramLabel = "TOPIC", description = "Allow the user to write to these topics.")
    private List<String> writes = List.of();

    @Option(names = "--read", paramLabel = "TOPIC", description = "Allow the user to read these topics.")
    private List<String> reads = List.of();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "Allow the user to read as a member of these groups.")
    private List<String> groups = List.of();

    @Option(names = "--transaction", paramLabel = "ID", description = "Allow the user to use these transactional ids.")
    private List<String> transactions = List.of();

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Write a client.properties file for the user to this path.")
    private @Nullable Path save;

    @Override
    public void run() {
        if (!name.login().matches("[ -~]+")) {
            throw new CommandFailedException(
                    "'" + name + "' would not be able to authenticate: SCRAM allows only printable ASCII characters in"
                            + " a user name");
        }
        if (name.login().equals("*")) {
            throw new CommandFailedException(
                    "'*' means all users in ACLs and cannot be a user name; use 'barnabas acl add' to add"
                            + " an ACL for all users");
        }
        if (!name.login().equals(name.login().strip())) {
            throw new CommandFailedException("the name '" + name.login() + "' starts or ends with a space; remove it");
        }
        String password = passwords.get();
        PrintWriter out = spec.commandLine().getOut();
        try (Admin admin = cluster.admin()) {
            if (cluster.get(admin.describeUserScramCredentials().all()).containsKey(name.login())) {
                throw new CommandFailedException("user '" + name
                        + "' already exists; use 'barnabas user passwd' to change the password, or 'barnabas"
                        + " acl add' to add ACLs");
            }
            List<AclBinding> rules = rules();
            rules.forEach(rule -> AclAddCommand.check(rule, new Schedules(cluster, admin), spec.commandLine()));
            Rules.stored(cluster, admin, Optional.of(name)).stream()
                    .filter(rule -> rule.entry().permissionType() == AclPermissionType.DENY)
                    .forEach(rule -> spec.commandLine()
                            .getErr()
                            .println("An existing ACL restricts this user: " + Rules.show(rule)));
            // The password is saved first, so that no user is created whose password is lost.
            if (save != null) {
                save(save, cluster.severalNodes(admin), password);
            }
            if (!rules.isEmpty()) {
                cluster.get(admin.createAcls(rules).all());
            }
            Passwords.set(cluster, admin, name.login(), password);
            rules.forEach(rule -> out.println(Rules.show(rule)));
            if (!reads.isEmpty() && groups.isEmpty()) {
                spec.commandLine()
                        .getErr()
                        .println("To read in a consumer group, the user also needs: "
                                + Program.line(
                                        "barnabas acl add " + Program.quoted(name.toString()) + " read group:GROUP"));
            }
            if (rules.isEmpty()) {
                out.println(withoutRules(name.toString(), cluster.nodeSetting(admin, "super.users")));
            }
        }
        if (save != null) {
            out.println("wrote the client settings to " + save);
        } else if (passwords.isNew()) {
            out.println("password (shown once): " + password);
        }
    }

    static String withoutRules(String name, Optional<String> superUsers) {
        return Rules.isAmong(superUsers, UserName.parse(name))
                ? name + " has all permissions, because this user is in super.users"
                : name + " was created without new ACLs; to grant permissions, use 'barnabas acl add'";
    }

    private List<AclBinding> rules() {
        List<AclBinding> rules = new ArrayList<>();
        writes.forEach(topic -> rules.add(rule(AclOperation.WRITE, ResourceType.TOPIC, topic)));
        reads.forEach(topic -> rules.add(rule(AclOperation.READ, ResourceType.TOPIC, topic)));
        groups.forEach(group -> rules.add(rule(AclOperation.READ, ResourceType.GROUP, group)));
        transactions.forEach(id -> rules.add(rule(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, id)));
        return rules;
    }

    private AclBinding rule(AclOperation operation, ResourceType type, String target) {
        boolean isBeginning = target.endsWith("-") || target.endsWith(".");
        return Rules.rule(
                name.principal(),
                operation,
                Target.of(type, isBeginning ? target + "*" : target),
                Rules.ANYWHERE,
                true);
    }

    private void save(Path file, String servers, String password) {
        try {
            DurableFile.replaceSecret(
                    file.toAbsolutePath(),
                    ClientSettings.of(servers, cluster.trustedCertificates(), name.login(), password));
        } catch (IOException e) {
            throw new CommandFailedException("cannot write " + file + ": " + Failures.line(e), e);
        }
    }
}
