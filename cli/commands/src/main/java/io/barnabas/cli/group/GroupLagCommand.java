package io.barnabas.cli.group;

import io.barnabas.cli.group.GroupOffsetsClient.Position;
import io.barnabas.cli.group.rules.LagWindow;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.TrailingMarkers;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the lag of a group, and whether it is a problem. */
@Command(
        name = "lag",
        description = {
            "Show a group's lag on each partition, and whether the group is keeping up.",
            "The command watches the group's commits for a while, and reports one of these states:",
            "  ok       the group reached the end, or is keeping up",
            "  lagging  the group commits, but its lag keeps growing",
            "  stalled  there are records to read, but the group commits nothing",
            "  none     the group has not committed an offset yet",
            "Records that were deleted before the group read them do not count as lag. The DELETED column"
                    + " shows them.",
            "A group has no lag if only transaction markers are left. Seeing that needs the read permission"
                    + " on the topic.",
            "The window should be longer than the time between the group's commits."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas group lag billing",
            "  barnabas group lag billing --watch --window 30s",
            "  barnabas group lag billing --now --output json"
        })
final class GroupLagCommand extends ClientCommand implements Runnable {

    private static final long SAMPLE_MS = 1_000;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "GROUP", description = "The group's id.")
    private String group;

    @Option(
            names = "--window",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = Durations.Converter.class,
            description = "How long to watch the commits, such as 30s or 5m (default: ${DEFAULT-VALUE}).")
    private Duration window;

    @Option(
            names = "--now",
            description = "Show the lag immediately, with a state only where no observation is needed.")
    private boolean now;

    @Option(names = "--watch", description = "Refresh the output every second until interrupted.")
    private boolean watch;

    private final Map<TopicPartition, LagWindow> windows = new HashMap<>();

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        try (Admin admin = cluster.admin();
                TrailingMarkers markers = new TrailingMarkers(cluster)) {
            GroupOffsetsClient group = new GroupOffsetsClient(cluster, admin, this.group);
            if (group.isShare()) {
                throw new CommandFailedException("'" + this.group
                        + "' is a share group, which does not commit offsets; 'barnabas group describe "
                        + Program.quoted(this.group)
                        + "' shows how many records are left");
            }
            SortedMap<TopicPartition, Position> positions = look(group, markers);
            if (!now && !watch && !settled(positions)) {
                spec.commandLine()
                        .getErr()
                        .println("watching the group's commits for " + window.toSeconds() + " s ...");
            }
            while (watch || !(now || settled(positions))) {
                if (watch && output.isJson()) {
                    Map<String, Object> sample = new LinkedHashMap<>();
                    sample.put(
                            "time",
                            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
                    sample.put("partitions", rows(positions));
                    Output.jsonLine(out, sample);
                } else if (watch) {
                    out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS));
                    output.rows(out, rows(positions));
                    out.println();
                    out.flush();
                }
                Pause.ofMillis(SAMPLE_MS);
                positions = look(group, markers);
            }
            output.rows(out, rows(positions));
            if (!output.isJson()) {
                warnOfOtherPartitions(admin, positions.keySet());
            }
        }
    }

    /** Records on partitions without an offset and without a member are in no row, so the lag could look smaller than it is. */
    private void warnOfOtherPartitions(Admin admin, Set<TopicPartition> shown) {
        Map<String, Long> counts =
                shown.stream().collect(Collectors.groupingBy(TopicPartition::topic, Collectors.counting()));
        cluster.get(admin.describeTopics(counts.keySet()).allTopicNames()).forEach((topic, description) -> {
            long others = description.partitions().size() - counts.getOrDefault(topic, 0L);
            if (others > 0) {
                spec.commandLine()
                        .getErr()
                        .println("Not counted: " + Words.count(others, "partition") + " of " + topic
                                + ", on which the group has no offset");
            }
        });
    }

    private SortedMap<TopicPartition, Position> look(GroupOffsetsClient group, TrailingMarkers markers) {
        SortedMap<TopicPartition, Position> positions = group.positions();
        long nowMs = System.currentTimeMillis();
        markers.check(positions.entrySet().stream()
                .map(one -> one.getValue().unread(one.getKey()))
                .collect(Collectors.toSet()));
        windows.keySet().retainAll(positions.keySet());
        positions.forEach(
                (partition, position) -> windows.computeIfAbsent(partition, added -> new LagWindow(window.toMillis()))
                        .add(position.sample(nowMs, markers.areAllOf(position.unread(partition)))));
        return positions;
    }

    private boolean settled(SortedMap<TopicPartition, Position> positions) {
        return positions.keySet().stream()
                .allMatch(partition ->
                        Objects.requireNonNull(windows.get(partition)).verdict().isFinal());
    }

    private List<Map<String, Object>> rows(SortedMap<TopicPartition, Position> positions) {
        List<Map<String, Object>> rows = new ArrayList<>();
        boolean anyDeleted = positions.values().stream().anyMatch(position -> position.deleted() > 0);
        positions.forEach((partition, position) -> {
            boolean known = position.committed().isPresent();
            LagWindow samples = Objects.requireNonNull(windows.get(partition));
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("topic", partition.topic());
            row.put("partition", partition.partition());
            row.put("committed", known ? position.committed().getAsLong() : null);
            row.put("end", position.end());
            row.put("lag", known ? samples.lag() : null);
            row.put("verdict", samples.verdict().toString());
            row.put("member", position.owner().orElse(null));
            if (output.format() == Output.Format.JSON || anyDeleted) {
                row.put("deleted", position.deleted());
            }
            rows.add(row);
        });
        return rows;
    }
}
