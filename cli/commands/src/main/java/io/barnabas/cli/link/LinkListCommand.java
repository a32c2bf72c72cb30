package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the links of a cluster. */
@Command(
        name = "list",
        description = "List the links of this cluster, with their sources and states.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas link list"})
final class LinkListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        List<LinkView> links = AdminApiClient.ask(cluster, AdminApis.LINK_LIST, LinkRequest.of(""))
                .links();
        output.rows(spec.commandLine().getOut(), links.stream().map(this::row).toList());
    }

    private Map<String, Object> row(LinkView link) {
        if (output.isJson()) {
            return ReportJson.fields(link);
        }
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("link", link.name());
        row.put("state", link.state().replace('_', ' '));
        row.put("since", Instant.ofEpochMilli(link.stateSinceMs()).truncatedTo(ChronoUnit.SECONDS));
        row.put("source", String.join(",", link.addresses()));
        row.put("security", link.security());
        row.put("selection", LinkText.selection(link));
        row.put("topics", link.topicCount());
        row.put("partitions", link.partitionCount());
        return row;
    }
}
