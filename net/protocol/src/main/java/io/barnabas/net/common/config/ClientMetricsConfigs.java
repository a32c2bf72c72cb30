package io.barnabas.net.common.config;

import static io.barnabas.net.common.config.ValueType.integer;
import static io.barnabas.net.common.config.ValueType.items;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.barnabas.metadata.rules.regex.BoundedRegex;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings of a subscription to client metrics (KIP-714). */
public final class ClientMetricsConfigs {

    private static final List<String> SELECTORS = List.of(
            "client_id",
            "client_instance_id",
            "client_software_name",
            "client_software_version",
            "client_source_address",
            "client_source_port");
    private static final SettingTable SUBSCRIPTION = new SettingTable("client metrics", "");

    public static final Setting<List<String>> METRICS = SUBSCRIPTION.add(
            "metrics",
            items("*, or a comma-separated list of metric name prefixes", names -> !names.contains("")),
            "",
            """
            Metrics that the clients report. For example, org.apache.kafka.consumer selects all consumer metrics.""");
    public static final Setting<Integer> INTERVAL_MS =
            SUBSCRIPTION.add("interval.ms", integer(100, 3_600_000), 300_000, """
            Interval at which the clients report. If a client matches several subscriptions, the shortest interval
            applies.""");
    private static final Setting<List<String>> MATCH = SUBSCRIPTION.add(
            "match",
            items(
                    "a comma-separated list of NAME=EXPRESSION, where NAME is one of " + String.join(", ", SELECTORS),
                    items -> items.stream().allMatch(ClientMetricsConfigs::isSelector)),
            "",
            """
            Selects the clients that match all of these regular expressions (RE2). If empty, the subscription applies
            to all clients.""");

    private ClientMetricsConfigs() {}

    /** All these settings by name. */
    public static Map<String, Setting<?>> all() {
        return SUBSCRIPTION.settings();
    }

    /** Returns why a subscription cannot have these settings; empty when it can. */
    public static Optional<String> validationError(Map<String, String> changed) {
        return SUBSCRIPTION.validationError(
                changed,
                name -> "unknown client metrics config '" + name + "'; expected one of "
                        + String.join(", ", all().keySet()));
    }

    /** Whether a subscription applies to a client, which is given by its values for the names in {@code match}. */
    public static boolean matches(Map<String, String> subscription, Map<String, String> client) {
        return MATCH.in(subscription).stream()
                .map(item -> item.split("=", 2))
                .allMatch(pair -> Pattern.matches(pair[1].strip(), client.getOrDefault(pair[0].strip(), "")));
    }

    private static boolean isSelector(String item) {
        String[] pair = item.split("=", 2);
        if (pair.length != 2 || !SELECTORS.contains(pair[0].strip())) {
            return false;
        }
        try {
            BoundedRegex.compile(pair[1].strip());
            return true;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }
}
