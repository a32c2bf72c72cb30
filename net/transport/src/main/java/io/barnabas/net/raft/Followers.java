package io.barnabas.net.raft;

import io.barnabas.net.common.text.CatchUp;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/** The appenders of one Raft server. Tells which of their followers make the fastest majority. */
final class Followers {

    private final List<EventLogAppender> appenders = new CopyOnWriteArrayList<>();

    void add(EventLogAppender appender) {
        appenders.add(appender);
    }

    void remove(EventLogAppender appender) {
        appenders.remove(appender);
    }

    /** See {@link io.barnabas.metadata.LogReaders#keepLog}. */
    void keepLog(long upTo) {
        appenders.forEach(appender -> appender.backlog().keep(upTo));
    }

    /** See {@link io.barnabas.metadata.LogReaders#sendAtOnce}. */
    void sendAtOnce(String node) {
        for (EventLogAppender appender : appenders) {
            if (appender.getFollowerId().toString().equals(node)) {
                appender.sendAtOnce();
            }
        }
    }

    /** Returns the bytes that the followers lack that are catching up, by node id. */
    Map<Integer, CatchUp.Trend> backlogs() {
        Map<Integer, CatchUp.Trend> backlogs = new TreeMap<>();
        for (EventLogAppender appender : appenders) {
            appender.backlog()
                    .trend()
                    .ifPresent(trend -> backlogs.put(
                            Integer.valueOf(appender.getFollowerId().toString()), trend));
        }
        return backlogs;
    }

    /** Whether the leader has a majority without this follower, of voters whose logs are as long. One that stalls loses its place. */
    boolean isSpare(EventLogAppender appender) {
        RaftConfiguration configuration = appender.getServer().getRaftConf();
        if (!configuration.getPreviousPeers().isEmpty()
                || appender.getLeaderState().isFollowerBootstrapping(appender.getFollower())) {
            return false;
        }
        Collection<RaftPeer> voters = configuration.getCurrentPeers();
        if (configuration.getPeer(appender.getFollowerId()) == null) {
            return true;
        }
        int ahead = 0;
        boolean winsTies = true;
        for (EventLogAppender other : appenders) {
            winsTies &= !other.equals(appender);
            long lead =
                    other.getFollower().getMatchIndex() - appender.getFollower().getMatchIndex();
            if ((lead > 0 || lead == 0 && winsTies)
                    && other.isRunning()
                    && configuration.getPeer(other.getFollowerId()) != null) {
                ahead++;
            }
        }
        return ahead >= voters.size() / 2;
    }
}
