package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.feature.copy.link.status.LinkSurvey;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Delays each trim of a mirror partition until the standby has group offsets that are newer than the source's deletion. An
 * application such as Kafka Streams deletes its input after a commit, and needs that input again if a failover loses its output.
 *
 * <p>Belongs to the thread of {@link LinkFetchers}, and never waits.
 */
final class PendingTrims {

    private final LinkSurvey survey;
    private final Link link;
    private final Map<LocalCopy, Trim> pending = new HashMap<>();
    private CompletableFuture<?> question = CompletableFuture.completedFuture(null);

    /** The mirrored group offsets were read from the source at or after this time. */
    private volatile long offsetsNs = System.nanoTime();

    private record Trim(long offset, long sinceNs) {}

    PendingTrims(PeerAccess broker, Link link) {
        this.survey = new LinkSurvey(broker);
        this.link = link;
    }

    /** Works towards deleting the records below an offset. Has to be called again until they are gone. */
    void trim(LocalCopy copy, long offset) {
        if (offset <= copy.partition().emptyBelow() || copy.isSchedule()) {
            copy.trim(offset);
        } else if (offset > copy.replica().offsets().logStartOffset()) {
            Trim trim = pending.computeIfAbsent(copy, _ -> new Trim(offset, System.nanoTime()));
            if (offsetsNs - trim.sinceNs() > 0) {
                pending.remove(copy);
                copy.trim(Math.min(offset, trim.offset()));
            } else if (question.isDone()) {
                question = ask();
            }
        }
    }

    void retainAll(Set<LocalCopy> copies) {
        pending.keySet().retainAll(copies);
    }

    private CompletableFuture<?> ask() {
        long askedNs = System.nanoTime();
        return survey.reports(link)
                .thenAccept(nodes -> nodes.values().stream()
                        .flatMap(node -> Stream.ofNullable(node.sync()))
                        .flatMap(sync -> Stream.ofNullable(sync.ageMs().get(SyncReport.Subject.GROUPS)))
                        .min(Long::compare)
                        .ifPresent(ageMs -> offsetsNs = askedNs - TimeUnit.MILLISECONDS.toNanos(ageMs)));
    }
}
