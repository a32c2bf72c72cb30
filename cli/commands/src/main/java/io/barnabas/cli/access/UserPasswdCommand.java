package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes a password. */
@Command(
        name = "passwd",
        description = {
            "Change a user's password.",
            "Open Kafka connections keep working, and HTTP sessions and streams end. If the old password has leaked, remove the user and add it again."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas user passwd orders-service"})
final class UserPasswdCommand extends ClientCommand implements Runnable {

    @Mixin
    private Passwords passwords;

    @Parameters(paramLabel = "NAME", description = "The user's name.")
    private String name;

    @Override
    public void run() {
        String password = passwords.get();
        try (Admin admin = cluster.admin()) {
            UserName user = UserName.among(
                    cluster.get(admin.describeUserScramCredentials().all()).keySet(), name);
            Passwords.set(cluster, admin, user.login(), password);
            spec.commandLine()
                    .getOut()
                    .println(
                            passwords.isNew()
                                    ? "password (shown once): " + password
                                    : "Changed the password of " + user.login());
        }
    }
}
