package io.barnabas.net.common.config;

import static io.barnabas.net.common.config.ValueType.longInteger;

/** The settings of links to other clusters. */
public final class LinkKeys {

    static final SettingTable LINKS = new SettingTable("Links to other clusters", """
            These settings apply to all links of a standby cluster. Keep them equal on all nodes. The easiest way is
            'barnabas config set nodes'.""");

    public static final Setting<Long> LAG_MAX_MS = LINKS.add("link.lag.max.ms", longInteger(1_000), 60_000, """
            Lag of a link's records, groups or topics above which 'barnabas status' reports a warning and the alert
            fires.""");

    private LinkKeys() {}
}
