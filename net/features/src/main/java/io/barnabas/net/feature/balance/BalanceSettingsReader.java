package io.barnabas.net.feature.balance;

import io.barnabas.net.admin.message.balance.BalanceSettings;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.config.BalanceKeys;
import io.barnabas.net.common.config.NodeKeys;
import java.util.Locale;
import java.util.Map;

/** Reads the balancer's settings. */
public final class BalanceSettingsReader {

    private BalanceSettingsReader() {}

    /** Returns the settings of this node.  */
    public static BalanceSettings of(BrokerView broker) {
        Map<String, String> node = broker.nodeSettings().inForce();
        Mode mode = BalanceKeys.MODE
                .find(node)
                .map(name -> Mode.valueOf(name.toUpperCase(Locale.ROOT)))
                .orElse(Mode.OFF);
        return new BalanceSettings(
                mode,
                NodeKeys.AUTO_LEADER_REBALANCE_ENABLE.in(node),
                BalanceKeys.VOTERS.find(node),
                BalanceKeys.INTERVAL_MS.in(node),
                BalanceKeys.HEAL_AFTER_MS.in(node),
                BalanceKeys.MANUAL_HOLD_MS.in(node),
                BalanceKeys.TRAFFIC_WINDOW_MS.in(node),
                BalanceKeys.DISK_MAX_PERCENT.in(node),
                BalanceKeys.BUDGET_BYTES.in(node));
    }
}
