package io.barnabas.cli.top;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.common.text.Controls;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the history of the cluster, as one node knows it. */
@Command(
        name = "events",
        description = {
            "Show what has happened in the cluster: elections, fenced nodes, moves, full disks, problems of links, and changes of topics, settings and permissions.",
            "One node answers from its own copy of the history, so the command also works while most nodes are down."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas events",
            "  barnabas events --since 7d --kind setting,access",
            "  barnabas events --since '2026-11-21 22:00' --output json"
        })
public final class EventsCommand extends ClientCommand implements Runnable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private Output output;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            defaultValue = "24h",
            description =
                    "How far to look back, such as 2h or 7d, or a time such as '2026-11-21 22:00' (UTC) or yesterday (default: ${DEFAULT-VALUE}).")
    private String since;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description = "Show only these kinds: election, node, move, disk, link, topic, setting, access, operation.")
    private List<Event.Kind> kinds = List.of();

    @Override
    public void run() {
        Event.History history = ask(new Event.Query(sinceMs(), kinds, Integer.MAX_VALUE));
        PrintWriter out = spec.commandLine().getOut();
        if (output.isJson()) {
            Output.json(out, ReportJson.fields(history));
        } else if (history.events().isEmpty()) {
            out.println("No events since " + time(sinceMs()) + " UTC; use --since to look further back");
        } else {
            history.events().forEach(event -> out.println(line(event)));
        }
        history.warnings()
                .forEach(warning -> spec.commandLine().getErr().println("warning: " + Controls.line(warning)));
    }

    private long sinceMs() {
        return PastTime.ms(spec.commandLine(), "--since", since);
    }

    /** Needs no metadata, which a node without a quorum may refuse to give. A node that is cut off answers only if no other does. */
    private Event.History ask(Event.Query query) {
        Event.History doubtful = null;
        String failure = "";
        for (Node node : cluster.bootstrapNodes()) {
            try {
                Event.History history = AdminApiClient.send(cluster, node, AdminApis.EVENTS, query, TIMEOUT);
                if (!history.cutOff()) {
                    return history;
                }
                doubtful = history;
            } catch (AdminException e) {
                failure = e.isUnsupported()
                        ? "it runs Apache Kafka or an earlier release of Barnabas, which has no events"
                        : e.reason();
            } catch (IOException e) {
                failure = Failures.line(e);
            }
        }
        if (doubtful == null) {
            throw new CommandFailedException("cannot get the events from " + cluster.name() + ": " + failure);
        }
        return doubtful;
    }

    static String line(Event event) {
        return String.format(
                Locale.ROOT,
                "%sZ  %-9s  %s",
                time(event.timeMs()),
                ReportJson.label(event.kind()),
                Controls.line(event.sentence()
                        + (event.user() == null ? "" : ". By " + event.user())
                        + (event.cause().isEmpty() ? "" : ". Cause: " + event.cause())));
    }

    static String time(long ms) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(Instant.ofEpochMilli(ms));
    }
}
