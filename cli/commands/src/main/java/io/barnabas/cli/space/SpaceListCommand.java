package io.barnabas.cli.space;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SpaceMessages;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the spaces. */
@Command(
        name = "list",
        description = "List the spaces with their use and their limits. JSON also has the defaults and the ranges.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas space list", "  barnabas space list --output json"})
final class SpaceListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        SpaceMessages.All all = AdminApiClient.ask(cluster, AdminApis.SPACE_LIST, new SpaceMessages.Query(true));
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), all.spaces());
        } else {
            output.rows(
                    spec.commandLine().getOut(),
                    all.spaces().stream().map(SpaceListCommand::row).toList());
        }
        if (!all.silentNodes().isEmpty()) {
            spec.commandLine()
                    .getErr()
                    .println("warning: nodes " + all.silentNodes()
                            + " have not answered, so their bytes are estimated from the other replicas");
        }
    }

    private static Map<String, Object> row(SpaceMessages.Use use) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("prefix", use.space().prefix());
        for (String total : SpaceMessages.TOTALS) {
            Long limit = use.space().totals().get(total);
            row.put(
                    total.replace('-', ' '),
                    SpaceMessages.amount(total, use.used().getOrDefault(total, 0L))
                            + (limit == null ? "" : " of " + SpaceMessages.amount(total, limit)));
        }
        row.put(
                "owners",
                use.space().owners().isEmpty()
                        ? null
                        : String.join(", ", use.space().owners()));
        return row;
    }
}
