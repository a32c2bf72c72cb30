package io.barnabas.cli.space;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.message.SpaceMessages.Definition;
import io.barnabas.net.common.text.PrincipalText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes a space. */
@Command(
        name = "alter",
        description = {
            "Change the owners, the defaults or the limits of a space. The other parts stay.",
            "A lower limit changes and deletes nothing that exists. Without options, it shows the space."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas space alter payments. --max-bytes 500GB",
            "  barnabas space alter payments. --remove owner:anna --remove max-groups"
        })
final class SpaceAlterCommand extends ClientCommand implements Runnable {

    private static final String PARTS = "owner:USER, default:KEY, range:KEY, or a total such as max-bytes";

    @Parameters(paramLabel = "PREFIX", description = SpaceCommand.PREFIX)
    private String prefix;

    @Mixin
    private SpaceOptions options;

    @Option(
            names = "--remove",
            paramLabel = "PART",
            description = "Remove " + PARTS + ". An owner loses its ACLs for the space. May be repeated.")
    private List<String> removed = List.of();

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            SpaceClient spaces = new SpaceClient(new AdminApiClient(cluster, admin));
            Definition present = spaces.require(prefix);
            Definition wanted = options.appliedTo(withoutRemoved(present));
            boolean isSame = wanted.equals(present);
            Definition stored = isSame ? present : spaces.put(present, wanted);
            spec.commandLine()
                    .getOut()
                    .println(isSame ? "Space " + prefix + " is unchanged" : "Changed space " + prefix);
            SpaceClient.print(spec.commandLine().getOut(), stored);
        }
    }

    private Definition withoutRemoved(Definition space) {
        Set<String> owners = new HashSet<>(space.owners());
        Map<String, String> defaults = new HashMap<>(space.defaults());
        Map<String, String> ranges = new HashMap<>(space.ranges());
        Map<String, Long> totals = new HashMap<>(space.totals());
        for (String part : removed) {
            String[] words = part.split(":", 2);
            String name = words.length > 1 ? words[1] : "";
            boolean wasThere = switch (words[0]) {
                case "owner" ->
                    owners.remove(name) || owners.remove(PrincipalText.USER + PrincipalText.withoutType(name));
                case "default" -> defaults.remove(name) != null;
                case "range" -> ranges.remove(name) != null;
                default -> totals.remove(part.replaceFirst("^max-", "")) != null;
            };
            if (!wasThere) {
                throw new CommandFailedException(
                        "space " + prefix + " has no '" + part + "'; expected " + PARTS + ". Nothing was changed");
            }
        }
        return new Definition(prefix, List.copyOf(owners), defaults, ranges, totals);
    }
}
