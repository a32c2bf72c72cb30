package io.barnabas.cli.group;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists groups. */
@Command(
        name = "list",
        description = "List all groups with their type, purpose and state.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas group list"})
final class GroupListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            List<Map<String, Object>> rows = cluster.get(admin.listGroups().all()).stream()
                    .sorted(Comparator.comparing(GroupListing::groupId))
                    .map(GroupListCommand::row)
                    .toList();
            output.rows(spec.commandLine().getOut(), rows);
        }
    }

    private static Map<String, Object> row(GroupListing group) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("group", group.groupId());
        row.put("type", group.type().map(Object::toString).orElse(null));
        row.put("state", group.groupState().map(Object::toString).orElse(null));
        return row;
    }
}
