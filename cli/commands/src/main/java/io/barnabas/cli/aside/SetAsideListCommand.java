package io.barnabas.cli.aside;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.SetAsideMessages.Log;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists set-aside logs. */
@Command(
        name = "list",
        description = {
            "List the set-aside logs of all nodes.",
            "The JSON output also has their paths. The exit code is 1 if a node does not answer."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas set-aside list", "  barnabas set-aside list orders --node 3"})
public final class SetAsideListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Selection selection;

    @Mixin
    private Output output;

    @Override
    public void run() {
        try (SetAsideClient client = new SetAsideClient(cluster)) {
            Selection.Found found = selection.find(client);
            if (!found.logs().isEmpty() || found.unknown().isEmpty()) {
                output.rows(
                        spec.commandLine().getOut(),
                        found.logs().stream()
                                .map(log -> output.isJson() ? ReportJson.fields(log) : row(log))
                                .toList());
                spec.commandLine().getOut().flush();
            }
            found.requireComplete();
        }
    }

    private static Map<String, Object> row(Log log) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", Selection.name(log));
        row.put("node", log.node());
        row.put("size", Sizes.inWords(log.bytes()));
        row.put("since", Instant.ofEpochMilli(log.timeMs()).truncatedTo(ChronoUnit.SECONDS));
        row.put("topicId", log.topicId());
        row.put("id", log.id());
        row.put("reason", log.reason());
        return row;
    }
}
