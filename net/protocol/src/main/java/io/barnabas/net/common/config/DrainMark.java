package io.barnabas.net.common.config;

import java.util.Optional;

/**
 * The value of {@code follows} with which {@code link failover --drain} closes the topics of a source: {@code
 * STANDBY_CLUSTER/drained:LINK_ID}. Any value closes a topic to producers. This one also says which link may open it again, and
 * lets {@code link reverse} recognize the topic.
 */
public record DrainMark(String standbyClusterId, String linkId) implements Follows {

    private static final String SEPARATOR = "/drained:";

    static Optional<DrainMark> parse(String follows) {
        int at = follows.indexOf(SEPARATOR);
        return at < 0
                ? Optional.empty()
                : Optional.of(new DrainMark(follows.substring(0, at), follows.substring(at + SEPARATOR.length())));
    }

    /** Returns the message for a producer of a topic with this mark. */
    public String refusal(String topic) {
        return "'barnabas link failover --drain' has closed topic '" + topic + "' to move it to cluster "
                + standbyClusterId
                + "; write to that cluster. If the failover was abandoned, reopen the topic here"
                + " with 'barnabas topic alter " + topic + " --unset follows'";
    }

    @Override
    public String toString() {
        return standbyClusterId + SEPARATOR + linkId;
    }
}
