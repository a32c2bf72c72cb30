package io.barnabas.cli.top;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.AuditMessages;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.PrincipalText;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints entries of the audit trail. */
@Command(
        name = "audit",
        description = {
            "Show who has changed what, with the old and the new values, and which changes were rejected.",
            "It needs DESCRIBE_CONFIGS on the cluster. Where entries may be missing, it says so."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas audit --topic orders --since 7d",
            "  barnabas audit --user anna --output json"
        })
public final class AuditCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Option(names = "--user", paramLabel = "USER", description = "Show only the entries of this user.")
    private @Nullable String user;

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Show only the entries that have this name.")
    private @Nullable String topic;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            defaultValue = "7d",
            description =
                    "How far to look back, such as 2h, or a time such as '2026-11-21 22:00' (UTC) (default: ${DEFAULT-VALUE}).")
    private String since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "The time of the last entry, in the same forms (default: now).")
    private @Nullable String until;

    @Override
    public void run() {
        long sinceMs = PastTime.ms(spec.commandLine(), "--since", since);
        long untilMs = until == null ? Long.MAX_VALUE : PastTime.ms(spec.commandLine(), "--until", until);
        AuditMessages.Trail trail = AdminApiClient.ask(
                cluster,
                AdminApis.AUDIT_TRAIL,
                new AuditMessages.Query(
                        sinceMs,
                        untilMs,
                        user == null ? null : PrincipalText.USER + PrincipalText.withoutType(user),
                        topic));
        PrintWriter out = spec.commandLine().getOut();
        if (output.isJson()) {
            Output.json(out, trail);
        } else if (trail.entries().isEmpty()) {
            out.println(
                    "No such entries since " + EventsCommand.time(sinceMs) + " UTC; use --since to look further back");
        } else {
            trail.entries()
                    .forEach(entry -> out.println(Controls.line(EventsCommand.time(entry.timeMs()) + "Z  "
                            + (entry.user().isEmpty() ? "GAP" : entry.user() + " from " + entry.address()) + ": "
                            + entry.text() + (entry.count() > 1 ? " (" + entry.count() + " times)" : ""))));
        }
        trail.warnings().forEach(warning -> spec.commandLine().getErr().println("warning: " + Controls.line(warning)));
    }
}
