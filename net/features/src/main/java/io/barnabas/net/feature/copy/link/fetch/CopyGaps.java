package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorGap.Cause;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.net.feature.copy.mirror.MirrorPartition;
import io.barnabas.net.feature.copy.mirror.MirrorProblem;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored gaps of one mirror partition at one moment. Its leader compares them with its findings every second, which also
 * repeats a proposal that has failed.
 */
record CopyGaps(MetadataQuorum quorum, Link.Ref link, LocalCopy copy, MirrorTopic stored) {

    private static final Logger LOG = LoggerFactory.getLogger(CopyGaps.class);

    static Optional<CopyGaps> of(MetadataQuorum quorum, Link.Ref link, LocalCopy copy) {
        return copy.stored().map(stored -> new CopyGaps(quorum, link, copy, stored));
    }

    Optional<MirrorGap> find(Cause cause) {
        return stored.gap(copy.replica().partition(), cause);
    }

    /** Proposes a gap unless it is stored; returns whether nothing was left to do. */
    boolean record(Cause cause, long from, long to) {
        boolean isDone = find(cause).filter(gap -> gap.to() >= to).isPresent();
        if (!isDone) {
            LOG.info(
                    "{}: storing a gap from offset {} to {} ({})",
                    copy.partition().id(),
                    from,
                    to - 1,
                    cause);
            copy.propose(new LinkCommand.RecordMirrorGap(
                    link, copy.topicId(), new MirrorGap(copy.replica().partition(), cause, from, to)));
        }
        return isDone;
    }

    void resolve(Cause cause) {
        find(cause)
                .ifPresent(gap ->
                        copy.propose(new LinkCommand.ResolveMirrorGap(link, copy.topicId(), gap.partition(), cause)));
    }

    /** Stores why the copy cannot be continued. Only a copy that is continued removes that, not another failure. */
    void recordProblem(MirrorPartition.Progress progress) {
        MirrorProblem.Kind kind = progress.problem().map(MirrorProblem::kind).orElse(null);
        long end = copy.replica().offsets().highWatermark();
        if (progress.isVerified()) {
            resolve(Cause.DIVERGED);
            resolve(Cause.DENIED);
        } else if (kind == MirrorProblem.Kind.DIVERGED && end > 0) {
            record(Cause.DIVERGED, end - 1, end);
        } else if (kind == MirrorProblem.Kind.NOT_AUTHORIZED) {
            record(Cause.DENIED, end, end + 1);
        }
    }
}
