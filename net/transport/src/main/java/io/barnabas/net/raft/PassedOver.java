package io.barnabas.net.raft;

import io.barnabas.net.RefusalLog;
import io.netty.channel.Channel;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs frames and calls of newer releases that this one does not know and skips. Neighbouring releases run in one cluster.
 */
final class PassedOver {

    private static final RefusalLog LOG = new RefusalLog(LoggerFactory.getLogger(PassedOver.class), Level.WARN);

    private PassedOver() {}

    static void tell(Channel channel, String what) {
        LOG.refused(
                what,
                channel.remoteAddress(),
                "ignoring " + what + " from " + channel.remoteAddress() + ": this node runs an older release");
    }
}
