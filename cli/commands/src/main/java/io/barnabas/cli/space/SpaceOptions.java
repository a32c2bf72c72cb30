package io.barnabas.cli.space;

import io.barnabas.cli.config.TypedValue;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.message.SpaceMessages.Definition;
import io.barnabas.net.common.text.PrincipalText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that set the parts of a space. */
final class SpaceOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--owner",
            paramLabel = "USER",
            description = "A user, or Group:NAME, that gets all rights in the space. May be repeated.")
    private List<String> owners = List.of();

    @Option(
            names = "--default",
            paramLabel = "KEY=VALUE",
            description = "A setting of new topics, or their partitions or replication.factor. May be repeated.")
    private Map<String, String> defaults = Map.of();

    @Option(
            names = "--range",
            paramLabel = "KEY=MIN..MAX",
            description =
                    "The allowed values of such a number, as in retention.ms=1h..7d or replication.factor=3.. May be repeated.")
    private Map<String, String> ranges = Map.of();

    @Option(names = "--max-partitions", paramLabel = "N", description = "The most partitions of all topics.")
    private @Nullable String partitions;

    @Option(
            names = "--max-bytes",
            paramLabel = "SIZE",
            description = "The size of all replicas on the nodes' disks at which producers are refused, such as 200GB.")
    private @Nullable String bytes;

    @Option(names = "--max-groups", paramLabel = "N", description = "The most groups.")
    private @Nullable String groups;

    @Option(names = "--max-transactional-ids", paramLabel = "N", description = "The most transactional ids.")
    private @Nullable String transactionalIds;

    /** Returns a space with the given parts added or replaced. */
    Definition appliedTo(Definition space) {
        Map<String, String> allDefaults = new HashMap<>(space.defaults());
        allDefaults.putAll(TypedValue.all(defaults));
        Map<String, String> allRanges = new HashMap<>(space.ranges());
        Map<String, Long> totals = new HashMap<>(space.totals());
        try {
            ranges.forEach((key, range) -> allRanges.put(key.strip(), SpaceMessages.storedRange(key.strip(), range)));
            put(totals, "partitions", partitions);
            put(totals, SpaceMessages.BYTES, bytes);
            put(totals, "groups", groups);
            put(totals, "transactional-ids", transactionalIds);
            return new Definition(
                    space.prefix(),
                    Stream.concat(space.owners().stream(), owners.stream().map(PrincipalText::principal))
                            .toList(),
                    allDefaults,
                    allRanges,
                    totals);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    private static void put(Map<String, Long> totals, String total, @Nullable String text) {
        if (text != null) {
            totals.put(total, SpaceMessages.limit(total, text));
        }
    }
}
