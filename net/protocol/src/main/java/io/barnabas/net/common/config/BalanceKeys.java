package io.barnabas.net.common.config;

import static io.barnabas.net.common.config.ValueType.integer;
import static io.barnabas.net.common.config.ValueType.longInteger;
import static io.barnabas.net.common.config.ValueType.word;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;

/** The settings of the balancer. */
public final class BalanceKeys {

    static final SettingTable BALANCING = new SettingTable("Balancing and healing", """
            The leader of the metadata quorum applies its own values, so keep them equal on all nodes. The easiest
            way is 'barnabas config set nodes'.""");

    public static final Setting<String> MODE =
            BALANCING.optional("balance.mode", word("off", "leaders", "heal", "all"), "all", """
            What the balancer does automatically. With 'leaders', it balances leadership. With 'heal', it also replaces
            lost replicas and voters, and moves replicas off full disks. With 'all', it also balances replicas, disk
            usage and traffic. If not set, the mode is 'all' in a cluster that was created at feature level 7 or later,
            and 'off' otherwise.""");
    public static final Setting<Integer> VOTERS = BALANCING.optional(
            "balance.voters",
            new ValueType<>(ConfigDef.Type.INT, "1, 3, 5 or 7", Integer::valueOf, List.of(1, 3, 5, 7)::contains),
            "3",
            """
            Number of voters in the metadata quorum, if the cluster has enough nodes. If not set, the number is 3,
            but a larger quorum keeps its size.""");
    public static final Setting<Long> HEAL_AFTER_MS =
            BALANCING.add("balance.heal.after.ms", longInteger(1_000), 900_000, """
            Time that a node can be down before its replicas are rebuilt on other nodes and another node replaces it
            as a voter.""");
    public static final Setting<Long> INTERVAL_MS = BALANCING.add("balance.interval.ms", longInteger(500), 30_000, """
            Interval at which the balancer plans while nothing moves. The balancer also waits this long after a node
            has joined or restarted before it balances the nodes.""");
    public static final Setting<Long> BUDGET_BYTES =
            BALANCING.add("balance.budget.bytes", longInteger(1), 1 << 30, """
            Maximum total size of the moves that a node sends at the same time. A single move can be larger. A node
            receives from up to eight others at a time. The speed of moves is limited by replica.catchup.bytes.per.second.""");
    public static final Setting<Integer> DISK_MAX_PERCENT =
            BALANCING.add("balance.disk.max.percent", integer(10, 100), 80, """
            Disk usage of a node above which replicas are moved off it, if another node or disk has space.""");
    public static final Setting<Long> MANUAL_HOLD_MS =
            BALANCING.add("balance.manual.hold.ms", longInteger(0), 86_400_000, """
            Time for which the balancer leaves a partition where an operator has moved or created it, unless a node
            is lost or decommissioned.""");
    public static final Setting<Long> TRAFFIC_WINDOW_MS =
            BALANCING.add("balance.traffic.window.ms", longInteger(2_000), 3_600_000, """
            Period over which traffic is averaged. Partitions are moved to balance traffic only when no node has
            joined or restarted for this long. A partition is moved because of its traffic or size at most once in
            this period.""");

    private BalanceKeys() {}

    /** Whether a key is one of these, which hold for the cluster and not for a node. */
    public static boolean contains(String key) {
        return BALANCING.settings().containsKey(key);
    }

    /** Whether the mode in a node's settings lets the balancer replace lost replicas and change the voters. */
    public static boolean heals(Map<String, String> settings) {
        return MODE.find(settings)
                .filter(mode -> mode.equalsIgnoreCase("heal") || mode.equalsIgnoreCase("all"))
                .isPresent();
    }
}
