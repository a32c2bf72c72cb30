package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists quotas. */
@Command(
        name = "list",
        description = "List quotas.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quota list"})
final class QuotaListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        List<Map<String, Object>> rows = new ArrayList<>();
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                    .forEach((entity, limits) -> limits.forEach((key, value) -> {
                        Map<String, Object> row = new LinkedHashMap<>();
                        row.put("for", new Payer(entity).toString());
                        row.put("limit", Limits.shown(key));
                        row.put("value", value);
                        rows.add(row);
                    }));
        }
        rows.sort(Comparator.comparing(row -> row.get("for") + " " + row.get("limit")));
        output.rows(spec.commandLine().getOut(), rows);
    }
}
