package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MirrorGap.Cause;
import io.barnabas.net.admin.message.link.SourcePosition;
import io.barnabas.net.admin.message.link.SourceState;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import io.barnabas.net.feature.copy.link.source.SourceQuestions;
import io.barnabas.net.feature.copy.link.sync.rules.ItemKind;
import io.barnabas.net.feature.copy.mirror.MirrorPartition;
import io.barnabas.net.feature.copy.mirror.rules.SourceStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the log start offsets of mirror partitions with those of the source.
 *
 * <p>Records that only the mirror has are deleted as {@link SourceStart} decides, and never while the source has older
 * metadata. Records that only the source has are a gap, unless they are past the
 * topic's retention: the clusters delete whole segments, which end at different offsets.
 *
 * <p>Belongs to the thread of {@link LinkFetchers}, except {@link #isPending}. It never waits for the source.
 */
final class StartOffsets {

    private static final Logger LOG = LoggerFactory.getLogger(StartOffsets.class);
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Link link;
    private final PendingTrims trims;
    private final Map<LocalCopy, State> states = new ConcurrentHashMap<>();
    private long repeatedNs = System.nanoTime();

    /** The answers of the source, as an action that notes them. */
    private CompletableFuture<Runnable> answers = CompletableFuture.completedFuture(() -> {});

    private static final class State {
        /** The offset below which the source has confirmed the deletion. */
        long confirmed;

        /** The highest start offset that the source was asked to confirm. */
        long asked;

        /** The highest end of a reported gap, which outlasts a start offset of the source that falls and rises again. */
        long keptBelow;

        /** The mirror's start offset when it was found to lack records, otherwise 0; negative before the first check. */
        long missingBelow = -1;

        volatile boolean isCompared;
    }

    /** The start offsets of a partition in both clusters. */
    private record Starts(LocalCopy copy, State state, long start, long sourceStart, long deletedBelow) {

        TopicPartition id() {
            return copy.partition().id();
        }

        Optional<Long> givenUpBelow(Optional<SourceState> source) {
            return source.flatMap(known -> known.givenUpBelow(id()));
        }

        void confirm(Optional<SourceState> source, Set<String> intact, Set<String> untiered) {
            long wanted = new SourceStart(sourceStart, deletedBelow, state.keptBelow)
                    .wantedBelow(
                            intact.contains(id().topic()) && !hasOriginals(),
                            givenUpBelow(source),
                            untiered.contains(id().topic()));
            state.asked = sourceStart;
            state.confirmed = Math.max(state.confirmed, wanted);
        }

        /** Whether the copy begins with records that its source may never have had. */
        boolean hasOriginals() {
            return !copy.isSchedule()
                    && copy.stored()
                            .filter(mirror -> mirror.mayHaveOriginals(id().partition(), start))
                            .isPresent();
        }
    }

    StartOffsets(Link link, PendingTrims trims) {
        this.trims = trims;
        this.link = link;
    }

    /** Whether a copy begins after its source, and the metadata does not show yet whether that is a gap. */
    boolean isPending(LocalCopy copy, MirrorPartition.Progress progress) {
        State state = states.get(copy);
        return (state == null || !state.isCompared)
                && progress.sourceStart() >= 0
                && progress.sourceStart() < copy.replica().offsets().logStartOffset();
    }

    /** @param mayTrim false while the source is known to be damaged */
    void compare(Link now, List<CopyGaps> all, boolean mayTrim) {
        states.keySet().retainAll(all.stream().map(CopyGaps::copy).collect(Collectors.toSet()));
        trims.retainAll(states.keySet());
        boolean isIdle = answers.isDone();
        if (isIdle) {
            answers.join().run();
        }
        List<Starts> longer = new ArrayList<>();
        List<Starts> shorter = new ArrayList<>();
        boolean isRepeated = isIdle && System.nanoTime() - repeatedNs > REPEAT_NS;
        if (isRepeated) {
            repeatedNs = System.nanoTime();
        }
        for (CopyGaps gaps : all) {
            MirrorPartition.Progress progress = gaps.copy().partition().progress();
            if (progress.isVerified() && progress.sourceStart() >= 0) {
                Starts starts = new Starts(
                        gaps.copy(),
                        states.computeIfAbsent(gaps.copy(), _ -> new State()),
                        gaps.copy().replica().offsets().logStartOffset(),
                        progress.sourceStart(),
                        gaps.copy().partition().deletedBelow());
                if (mayTrim
                        && keepsRecords(gaps, starts, progress.end())
                        && (isRepeated || starts.state().asked < starts.sourceStart())) {
                    longer.add(starts);
                }
                if (mayLackRecords(gaps, starts) && (isRepeated || starts.state().missingBelow < 0)) {
                    shorter.add(starts);
                }
            }
        }
        if (isIdle) {
            answers = ask(now, longer, shorter);
        }
    }

    /** Trims a copy as far as is safe; returns whether it keeps records that the source does not have. */
    private boolean keepsRecords(CopyGaps gaps, Starts starts, long end) {
        State state = starts.state();
        gaps.find(Cause.KEPT_START).ifPresent(gap -> state.keptBelow = Math.max(state.keptBelow, gap.to()));
        long target = Math.min(starts.sourceStart(), end);
        if (starts.start() >= target) {

            state.asked = 0;
            gaps.resolve(Cause.KEPT_START);
            return false;
        }
        long safe = Math.min(
                target, Math.max(state.confirmed, gaps.copy().partition().emptyBelow()));
        trims.trim(gaps.copy(), safe);
        if (safe < target && state.asked >= target) {
            gaps.record(Cause.KEPT_START, Math.max(safe, starts.start()), target);
        }
        return safe < target;
    }

    /** Stores or resolves a missing start; returns whether the source has to say if its older records have expired. */
    private static boolean mayLackRecords(CopyGaps gaps, Starts starts) {
        State state = starts.state();
        if (gaps.find(Cause.MISSING_START)
                .filter(gap -> Math.min(gap.to(), starts.start()) <= starts.sourceStart())
                .isPresent()) {
            gaps.resolve(Cause.MISSING_START);
        }
        boolean isInDoubt = starts.start() > starts.sourceStart() && !mayBeFull(gaps.copy());
        if (!isInDoubt) {
            state.missingBelow = 0;
        }
        if (state.missingBelow > starts.sourceStart()
                ? gaps.record(Cause.MISSING_START, starts.sourceStart(), state.missingBelow)
                : state.missingBelow >= 0) {
            state.isCompared = true;
        }
        return isInDoubt;
    }

    /** Whether {@code retention.bytes} can explain the start offset. Tiering and compaction make the local log smaller. */
    private static boolean mayBeFull(LocalCopy copy) {
        LogConfig config = copy.config();
        PartitionReplica.Offsets offsets = copy.replica().offsets();
        return config.retention().enabled()
                && config.retention().bytes() >= 0
                && (config.compaction().enabled()
                        || offsets.isRemote(offsets.logStartOffset())
                        || copy.replica().status().sizeInBytes()
                                >= config.retention().bytes());
    }

    /** Never fails. A question without an answer is repeated later. */
    private CompletableFuture<Runnable> ask(Link now, List<Starts> longer, List<Starts> shorter) {

        CompletableFuture<Set<TopicPartition>> lacking = shorter.isEmpty()
                ? CompletableFuture.completedFuture(Set.of())
                : CompletableFuture.supplyAsync(() -> lackingUnexpiredRecords(shorter), Thread::startVirtualThread)
                        .exceptionally(_ -> Set.of());
        return confirmDeletions(now, longer).thenCombine(lacking, (confirmations, partitions) -> () -> {
            confirmations.run();
            shorter.forEach(one -> one.state().missingBelow = partitions.contains(one.id()) ? one.start() : 0);
        });
    }

    private CompletableFuture<Runnable> confirmDeletions(Link now, List<Starts> longer) {
        if (longer.isEmpty()) {
            return CompletableFuture.completedFuture(() -> {});
        }
        Set<String> topics = longer.stream().map(one -> one.id().topic()).collect(Collectors.toSet());
        return SourceQuestions.stateOf(topics, link)
                .thenApplyAsync(source -> confirmations(now, longer, topics, source), Thread::startVirtualThread)
                .exceptionally(_ -> () -> {});
    }

    /** Asks the source what its state leaves open. A source with older metadata may delete by a retention that was raised since. */
    private Runnable confirmations(Link now, List<Starts> longer, Set<String> topics, Optional<SourceState> source) {
        if (source.filter(known -> isReverted(known.position(), now)).isPresent()) {
            return () -> longer.forEach(one -> one.state().asked = one.sourceStart());
        }
        Set<String> intact = longer.stream().allMatch(one -> one.deletedBelow() >= one.sourceStart())
                ? Set.of()
                : (source.isPresent()
                                ? SourceQuestions.requireIntactAmong(topics, link)
                                : SourceQuestions.intactAmong(topics, link))
                        .join();
        Set<String> untiered = untieredAtSource(longer.stream()
                .filter(one -> one.givenUpBelow(source).isEmpty() && one.copy().isTiered())
                .map(one -> one.id().topic())
                .collect(Collectors.toSet()));
        return () -> longer.forEach(one -> one.confirm(source, intact, untiered));
    }

    private Set<String> untieredAtSource(Set<String> topics) {
        if (topics.isEmpty()) {
            return topics;
        }
        Admin admin = SourceClients.admin(link);
        try {
            return SourceQuestions.untieredAmong(topics, admin)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private Set<TopicPartition> lackingUnexpiredRecords(List<Starts> questions) {
        Set<TopicPartition> lacking = new HashSet<>();
        Admin admin = SourceClients.admin(link);
        try {
            ListOffsetsResult oldest = admin.listOffsets(
                    questions.stream().collect(Collectors.toMap(Starts::id, one -> oldestUnexpired(one.copy()))));
            for (Starts one : questions) {
                try {
                    long offset = oldest.partitionResult(one.id())
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join()
                            .offset();
                    if (offset >= 0 && offset < one.start()) {
                        lacking.add(one.id());
                    }
                } catch (CompletionException e) {
                    LOG.debug("link {}: cannot look up the oldest record of {}", link.name(), one.id(), e);
                }
            }
        } finally {
            admin.close(Duration.ZERO);
        }
        return lacking;
    }

    private static OffsetSpec oldestUnexpired(LocalCopy copy) {
        LogConfig.Retention retention = copy.config().retention();
        boolean expires = retention.enabled() && retention.ms() >= 0;
        return OffsetSpec.forTimestamp(expires ? Math.max(0, copy.expiryMs() - retention.ms()) : 0);
    }

    /** Whether the source has lost changes, judged by a link as it was before the source gave this position. */
    private static boolean isReverted(SourcePosition position, Link link) {
        return link.items().contains(Link.SOURCE_REVERTED)
                || ItemKind.SOURCE_POSITION.names(link.items()).stream()
                        .map(SourcePosition::parse)
                        .anyMatch(position::isRevertedFrom);
    }
}
