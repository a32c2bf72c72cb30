package io.barnabas.cli.client;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.admin.message.ClientMessages.Client;
import io.barnabas.net.admin.message.ClientMessages.Use;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.PrincipalText;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Lists the clients of all nodes. */
@Command(
        name = "list",
        description = {
            "List the clients that have used the cluster in the last hour: first those with errors, then the busiest.",
            "Rates cover the last 10 to 20 seconds. A user who may not describe the cluster sees only its own clients."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas client list",
            "  barnabas client list --topic orders --partition 0",
            "  barnabas client list --listener PLAINTEXT --output json"
        })
final class ClientListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "Show only the clients of this topic, with their bytes and errors in it.")
    private @Nullable String topic;

    @Option(names = "--partition", paramLabel = "N", description = "The same for one partition of that topic.")
    private @Nullable Integer partition;

    @Option(names = "--listener", paramLabel = "NAME", description = "Show only the clients of this listener.")
    private @Nullable String listener;

    @Option(names = "--user", paramLabel = "USER", description = "Show only the clients of this user.")
    private @Nullable String user;

    @Override
    public void run() {
        if (partition != null && topic == null) {
            throw new ParameterException(spec.commandLine(), "--partition needs --topic");
        }
        ClientMessages.All all = AdminApiClient.ask(
                cluster,
                AdminApis.CLIENT_LIST,
                new ClientMessages.Query(
                        topic,
                        partition,
                        listener,
                        user == null ? null : PrincipalText.USER + PrincipalText.withoutType(user)));
        PrintWriter out = spec.commandLine().getOut();
        if (output.isJson()) {
            Output.json(out, all.clients());
        } else {
            output.rows(out, all.clients().stream().map(ClientListCommand::row).toList());
            all.clients().stream()
                    .filter(client -> client.use().errors() > 0)
                    .forEach(client -> out.println(Controls.line("Last error of "
                            + client.name().clientId() + " (" + client.name().user() + ") at "
                            + client.name().address() + ": "
                            + client.use().lastError())));
        }
        all.warnings().forEach(warning -> spec.commandLine().getErr().println("warning: " + Controls.line(warning)));
    }

    private static Map<String, Object> row(Client client) {
        Use use = client.use();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("user", client.name().user());
        row.put("clientId", orNull(client.name().clientId()));
        row.put("address", client.name().address());
        row.put("software", orNull(client.name().software()));
        row.put("listener", client.name().listener());
        row.put("open", use.connections());
        row.put("in/s", Words.size(use.bytesInPerSecond()));
        row.put("out/s", Words.size(use.bytesOutPerSecond()));
        row.put("written", Words.size(use.bytesIn()));
        row.put("errors", use.errors());
        row.put("throttled", use.throttledMs() == 0 ? null : Math.ceilDiv(use.throttledMs(), 1_000) + " s");
        row.put("busiestPartitions", orNull(String.join(" ", client.partitions().keySet())));
        return row;
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
