package io.barnabas.net.raft;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a leader that lacks entries which this follower has committed. Raft excludes that unless a voter has run on an outdated
 * disk. Ratis then rejects the leader's entries for ever, and logs no error.
 */
final class LostCommits {

    private static final Logger LOG = LoggerFactory.getLogger(LostCommits.class);

    private final AtomicLong reportedTerm = new AtomicLong(-1);

    /** Examines a request that Ratis has rejected as inconsistent, and logs at most one error for each term. */
    void examine(RaftLog log, AppendEntriesRequestProto rejected) {
        Optional<TermIndex> conflict = Stream.concat(
                        Stream.of(TermIndex.valueOf(rejected.getPreviousLog())).filter(_ -> rejected.hasPreviousLog()),
                        rejected.getEntriesList().stream().map(TermIndex::valueOf))
                .takeWhile(entry -> entry.getIndex() <= log.getLastCommittedIndex())
                .filter(entry -> {
                    TermIndex own = log.getTermIndex(entry.getIndex());
                    return own != null && own.getTerm() != entry.getTerm();
                })
                .findFirst();
        if (conflict.isPresent() && reportedTerm.getAndSet(rejected.getLeaderTerm()) != rejected.getLeaderTerm()) {
            LOG.error(
                    "node {} leads the metadata quorum, but lacks entry {}, which this node has committed. A voter has"
                            + " run on an outdated disk, and changes of the metadata are lost. This node cannot follow"
                            + " the leader; see docs/operate/recover/nodes.md#a-node-cannot-join-the-quorum",
                    rejected.getServerRequest().getRequestorId().toStringUtf8(),
                    conflict.get().getIndex());
        }
    }
}
