package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.PartitionReport;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.common.config.LinkKeys;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import io.barnabas.net.feature.copy.mirror.Mirror;
import io.barnabas.net.feature.copy.mirror.MirrorPartition;
import io.barnabas.net.feature.copy.mirror.MirrorProblem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fetching for one epoch of a link on this node. Belongs to the thread of {@link LinkFetchers}, except {@link #reports} and {@link #trend}. */
final class LinkFetch {

    private static final Logger LOG = LoggerFactory.getLogger(LinkFetch.class);

    private final LocalCopy.Shared shared;
    private final Link link;
    private final Consumer<CompletableFuture<?>> draining;
    private final Mirror mirror;
    private final StartOffsets starts;
    private final Map<UUID, LocalCopy> copies = new ConcurrentHashMap<>();
    private Set<LinkProblem.Kind> logged = Set.of();
    private volatile boolean isStopped;
    private final CatchUp catchUp = new CatchUp();
    private volatile CatchUp.Trend trend = CatchUp.Trend.NONE;

    /** @param draining receives the appends that are still under way when a partition is given up */
    LinkFetch(LocalCopy.Shared shared, Link link, LongSupplier memory, Consumer<CompletableFuture<?>> draining) {
        this.shared = shared;
        this.link = link;
        this.draining = draining;
        this.starts = new StartOffsets(link, new PendingTrims(shared.broker(), link));
        this.mirror = Mirror.start(
                "link-" + link.name(),
                new Mirror.Source(
                        link.source().clusterId(),
                        link.source().addresses(),
                        (broker, timeout) -> SourceClients.connect(link, broker, timeout)),
                memory);
    }

    Link.Ref link() {
        return link.ref();
    }

    /** Fetches the mirror partitions that this node leads now, and no others. */
    void follow(MetadataImage image, Link now) {

        boolean hasChanged = copies.values().removeIf(copy -> {
            boolean isOver = !copy.stillLeads() || now.mirror(copy.topicId()).isEmpty();
            if (isOver) {
                draining.accept(copy.close());
            }
            return isOver;
        });
        for (UUID topicId : now.mirrors().keySet()) {
            TopicInfo topic = image.topic(topicId).orElseThrow();
            for (int number = 0; number < topic.partitions().size(); number++) {
                hasChanged |= shared.broker()
                        .replica(topicId, number)
                        .filter(replica -> adopt(now, topic, replica))
                        .isPresent();
            }
        }
        if (hasChanged) {
            mirror.copy(copies.values().stream().map(LocalCopy::partition).toList());
        }
    }

    private boolean adopt(Link now, TopicInfo topic, PartitionReplica replica) {
        PartitionReplica.Leadership leadership = replica.leadership();
        if (!leadership.local() || copies.containsKey(replica.partitionId())) {
            return false;
        }
        copies.put(replica.partitionId(), new LocalCopy(shared, now, topic, replica, leadership.epoch()));
        return true;
    }

    /** Stores the problems of the partitions, logs each kind when it begins, and trims the partitions. */
    void maintain(Link now) {
        List<CopyGaps> all = new ArrayList<>();
        Set<LinkProblem.Kind> kinds = new HashSet<>();
        long maxLagMs = LinkKeys.LAG_MAX_MS.in(shared.broker().nodeSettings().inForce());
        long behind = 0;
        for (LocalCopy copy : copies.values()) {
            MirrorPartition.Progress progress = copy.partition().progress();
            if (progress.lagMs() == MirrorPartition.UNKNOWN || progress.lagMs() > maxLagMs) {
                behind += Math.max(0, progress.sourceEnd() - progress.end());
            }
            CopyGaps.of(shared.quorum(), link.ref(), copy).ifPresent(gaps -> {
                gaps.recordProblem(progress);
                copy.recheckTombstones(gaps);
                all.add(gaps);
            });
            FetchProblems.of(link, progress)
                    .filter(problem -> kinds.add(problem.kind()) && !logged.contains(problem.kind()))
                    .ifPresent(problem -> LOG.warn(
                            "link {}, {}: {} {}",
                            link.name(),
                            copy.partition().id(),
                            problem.text(),
                            problem.advice()));
        }
        if (kinds.isEmpty() && !logged.isEmpty()) {
            LOG.info("link {}: the problems of the partitions that this node leads are resolved", link.name());
        }
        logged = kinds;
        catchUp.observe(ClusterClock.elapsedMs(), behind);
        trend = catchUp.trend();
        starts.compare(now, all, !now.hasDiverged() && !kinds.contains(LinkProblem.Kind.DIVERGED));
    }

    /** The records that the lagging partitions lack. */
    CatchUp.Trend trend() {
        return isStopped ? CatchUp.Trend.NONE : trend;
    }

    /** Returns the progress of the partitions. After {@link #stop} that is what was known of the source until then. */
    List<PartitionReport> reports() {
        // Open connections outlast a password, so fetching works until the next one is needed.
        Optional<LinkProblem> login = mirror.metadataProblem()
                .map(problem -> FetchProblems.of(link, problem))
                .filter(problem -> problem.kind() == LinkProblem.Kind.AUTHENTICATION);
        return copies.values().stream()
                .filter(LocalCopy::stillLeads)
                .map(copy -> report(copy, login))
                .toList();
    }

    private PartitionReport report(LocalCopy copy, Optional<LinkProblem> login) {
        MirrorPartition.Progress progress = copy.partition().progress();
        boolean isMismatch =
                progress.problem().filter(MirrorProblem::isMismatch).isPresent();
        boolean isPending = starts.isPending(copy, progress);
        return new PartitionReport(
                copy.topicId(),
                copy.replica().partition(),
                copy.leaderEpoch(),
                copy.replica().currentHighWatermark().orElse(PartitionReport.UNKNOWN),
                isMismatch || isPending ? PartitionReport.UNKNOWN : progress.sourceEnd(),
                isPending ? PartitionReport.UNKNOWN : progress.lagMs(),
                progress.contactAgeMs(),
                FetchProblems.of(link, progress)
                        .or(() -> login)
                        .filter(_ -> isMismatch || !isStopped)
                        .orElse(null));
    }

    void stop() {
        if (!isStopped) {
            isStopped = true;
            mirror.close();
            copies.values().forEach(copy -> draining.accept(copy.close()));
        }
    }
}
