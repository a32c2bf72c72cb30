package io.barnabas.cli.space;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.net.admin.message.SpaceMessages.Definition;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Creates a space. */
@Command(
        name = "create",
        description = {
            "Create a space: a prefix of topics, groups and transactional ids, with its owners' ACLs and its limits.",
            "What exists already belongs to the space, and is not changed. Spaces cannot be nested."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas space create payments. --owner payments --max-bytes 200GB",
            "  barnabas space create logs. --range retention.ms=..3d --max-groups 100"
        })
final class SpaceCreateCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "PREFIX", description = SpaceCommand.PREFIX)
    private String prefix;

    @Mixin
    private SpaceOptions options;

    @Override
    public void run() {
        // As in an ACL.
        prefix = prefix.replaceFirst("\\*$", "");
        Definition wanted = options.appliedTo(new Definition(prefix, List.of(), Map.of(), Map.of(), Map.of()));
        try (Admin admin = cluster.admin()) {
            Definition stored = new SpaceClient(new AdminApiClient(cluster, admin)).put(null, wanted);
            spec.commandLine().getOut().println("Created space " + prefix);
            SpaceClient.print(spec.commandLine().getOut(), stored);
        }
    }
}
