package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.link.PartitionReport;
import io.barnabas.net.feature.copy.link.source.SourceQuestions;
import io.barnabas.net.feature.copy.link.status.LinkSurvey;
import io.barnabas.net.feature.copy.link.status.rules.LinkLayout;
import io.barnabas.net.feature.copy.link.sync.rules.SourceEvidence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;

/**
 * Holds back the changes of one task that delete or overwrite something here, until all mirror partitions have agreed with
 * the source at a later time than the change was read; see {@link SourceEvidence} and {@link SourceHistory}.
 * For one thread.
 */
final class DeletionGuard {

    static final String REASON =
            "the source may be damaged: a mirror partition has diverged or cannot be compared, or the source has older metadata or awaits 'quorum confirm-settings'";

    /** The time for which a round waits for the next fetches. */
    static final long WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Standby standby;
    private final SourceHistory history;

    /** The changes that are held back, with the time at which each was first read. */
    private final Map<Object, Long> sinceNs = new HashMap<>();

    DeletionGuard(Standby standby, SourceHistory history) {
        this.standby = standby;
        this.history = history;
    }

    /** Whether even additions have to wait: a source with older metadata has the users and rights that were revoked since. */
    boolean holdsAdditions(Node source) {
        return !history.check(source);
    }

    /** Returns those of the changes that must wait. They are all such changes that the task has just read from the source. */
    <T> Set<T> held(Set<T> changes, Node source) {
        long readNs = System.nanoTime();
        sinceNs.keySet().retainAll(changes);
        boolean hasNew = sinceNs.size() < changes.size();
        changes.forEach(change -> sinceNs.putIfAbsent(change, readNs));
        if (!changes.isEmpty() && (mayBeUnconfirmed(source) || !history.check(source))) {
            return changes;
        }
        while (!sinceNs.isEmpty() && !standby.link().hasDiverged()) {
            release();
            if (sinceNs.isEmpty() || !hasNew || System.nanoTime() - readNs > WAIT_NS) {
                break;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return changes.stream().filter(sinceNs::containsKey).collect(Collectors.toSet());
    }

    private boolean mayBeUnconfirmed(Node source) {
        try {
            return SourceQuestions.ask(standby.link(), source, AdminApis.UNCONFIRMED_RECOVERY, Nothing.INSTANCE);
        } catch (AdminException _) {
            return true;
        }
    }

    private void release() {
        long askedNs = System.nanoTime();
        List<PartitionReport> reports =
                Standby.await(new LinkSurvey(standby.broker()).reports(standby.link())).values().stream()
                        .flatMap(node -> node.partitions().stream())
                        .toList();
        SourceEvidence.agreedWithinMs(LinkLayout.of(standby.image(), standby.link(), Long.MAX_VALUE), reports)
                .ifPresent(ms -> sinceNs.values().removeIf(ns -> askedNs - ns >= TimeUnit.MILLISECONDS.toNanos(ms)));
    }
}
