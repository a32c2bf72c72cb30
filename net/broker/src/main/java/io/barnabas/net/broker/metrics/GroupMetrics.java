package io.barnabas.net.broker.metrics;

import io.barnabas.net.broker.metrics.GroupLagReader.Group;
import io.barnabas.net.broker.metrics.GroupLagReader.Lags;
import io.barnabas.net.broker.metrics.GroupLagReader.Position;
import java.io.IOException;
import java.io.Writer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Writes the gauges of groups line by line, in the syntax that Prometheus' text format and OpenMetrics share. The Prometheus library
 * would hold several objects for each series, and there are two series for each offset.
 */
public final class GroupMetrics {

    private final Lags lags;
    private final ToLongFunction<Position> ageSeconds;
    private final boolean byPartition;

    GroupMetrics(Lags lags, ToLongFunction<Position> ageSeconds, boolean byPartition) {
        this.ageSeconds = ageSeconds;
        this.lags = lags;
        this.byPartition = byPartition;
    }

    /** Returns the metrics that lack the series of some groups. */
    List<Metric> incomplete() {
        return lags.isComplete()
                ? List.of()
                : Stream.of(Metric.values())
                        .filter(metric -> metric.subject() == Metric.Subject.GROUPS)
                        .filter(metric -> byPartition || !metric.labels().contains("partition"))
                        .toList();
    }

    public void write(Writer out) throws IOException {
        if (lags.groups().isEmpty()) {
            return;
        }
        header(out, Metric.GROUP_MEMBERS);
        for (Group group : lags.groups()) {
            value(out.append(start(Metric.GROUP_MEMBERS, group)), group.members());
        }
        Function<Position, OptionalLong> committed = position -> OptionalLong.of(position.committed());
        byTopic(out, Metric.GROUP_LAG_SUM, lags::lag, Long::sum);
        byTopic(out, Metric.GROUP_OFFSET_SUM, committed, Long::sum);
        byTopic(
                out,
                Metric.GROUP_LAG_SECONDS,
                position -> lags.lag(position).stream()
                        .map(lag -> lag == 0 ? 0 : ageSeconds.applyAsLong(position))
                        .findFirst(),
                Math::max);
        if (byPartition) {
            each(out, Metric.GROUP_LAG, lags::lag);
            each(out, Metric.GROUP_OFFSET, committed);
        }
    }

    private void byTopic(Writer out, Metric metric, Function<Position, OptionalLong> value, BinaryOperator<Long> merge)
            throws IOException {
        header(out, metric);
        for (Group group : lags.groups()) {
            Map<String, Long> sums = new TreeMap<>();
            Set<String> unknown = new HashSet<>();
            for (Position position : group.positions()) {
                String topic = position.partition().topic();
                value.apply(position)
                        .ifPresentOrElse(known -> sums.merge(topic, known, merge), () -> unknown.add(topic));
            }
            // A partial sum would understate the lag.
            sums.keySet().removeAll(unknown);
            for (Map.Entry<String, Long> sum : sums.entrySet()) {
                out.write(start(metric, group));
                label(out, "topic", sum.getKey());
                value(out, sum.getValue());
            }
        }
    }

    private void each(Writer out, Metric metric, Function<Position, OptionalLong> value) throws IOException {
        header(out, metric);
        for (Group group : lags.groups()) {
            String start = start(metric, group);
            for (Position position : group.positions()) {
                OptionalLong known = value.apply(position);
                if (known.isPresent()) {
                    out.write(start);
                    label(
                            out,
                            "partition",
                            Integer.toString(position.partition().partition()));
                    label(out, "topic", position.partition().topic());
                    value(out, known.getAsLong());
                }
            }
        }
    }

    private static void header(Writer out, Metric metric) throws IOException {
        out.write("# HELP " + metric.familyName() + " " + metric.help() + "\n");
        out.write("# TYPE " + metric.familyName() + " gauge\n");
    }

    /** Returns the start of a series. Only the names of groups can contain characters that must be escaped. */
    private static String start(Metric metric, Group group) {
        String escaped =
                group.name().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return metric.familyName() + "{consumergroup=\"" + escaped + "\"";
    }

    private static void label(Writer out, String name, String value) throws IOException {
        out.write("," + name + "=\"" + value + "\"");
    }

    private static void value(Writer out, double value) throws IOException {
        out.write("} " + value + "\n");
    }
}
