package io.barnabas.net.common.config;

import java.util.Optional;
import java.util.UUID;

/**
 * The value of {@code follows} with which {@code link failover --drain} closes the topics of a source: {@code
 * STANDBY_CLUSTER/drained:LINK_ID}. Any value closes a topic to producers. This one also says which link may open it again, and
 * lets {@code link reverse} recognize the topic.
 */
public final class DrainMark {

    private static final String SEPARATOR = "/drained:";

    private DrainMark() {}

    public static String of(String standbyClusterId, UUID link) {
        return standbyClusterId + SEPARATOR + link;
    }

    /** Returns the message for a producer of a topic with this value of {@code follows}; empty unless it is such a mark. */
    public static Optional<String> refusal(String topic, String follows) {
        int at = follows.indexOf(SEPARATOR);
        return at < 0
                ? Optional.empty()
                : Optional.of("'barnabas link failover --drain' has closed topic '" + topic + "' to move it to cluster "
                        + follows.substring(0, at)
                        + "; write to that cluster. If the failover was abandoned, reopen the topic here"
                        + " with 'barnabas topic alter " + topic + " --unset follows'");
    }
}
