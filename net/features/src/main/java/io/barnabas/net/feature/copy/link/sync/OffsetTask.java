package io.barnabas.net.feature.copy.link.sync;

import static java.util.Objects.requireNonNull;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkProblem.Kind;
import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.GroupPages;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.Origin;
import io.barnabas.net.feature.copy.link.status.LinkSurvey;
import io.barnabas.net.feature.copy.link.sync.rules.ItemKind;
import io.barnabas.net.feature.copy.link.sync.rules.MirrorEnds;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetPlan;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetPlan.Sides;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetSnapshots;
import io.barnabas.net.feature.copy.link.sync.rules.PackedOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;

/**
 * One round of mirroring the offsets of consumer groups and Streams groups, and the start offsets of share groups. It reads the
 * groups in pages and keeps those that differ, has the {@link OffsetGate} decide once for all of them, and writes them in pages.
 */
final class OffsetTask {

    /** The limit for the groups that differ. The gate keeps those of one earlier round too. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final int MAX_REMOVALS = 50_000;

    private final Standby standby;
    private final SyncRound round;
    private final Link link;
    private final Map<String, TopicInfo> mirrors;
    private final Set<CopiedItem> owned = new HashSet<>();

    /** The groups that the link is to own after this round. */
    private final Set<CopiedItem> owning = new HashSet<>();

    private final PackedOffsets differing = new PackedOffsets();
    private final Set<TopicPartition> ahead = new HashSet<>();
    private final Set<Removal> removals = new HashSet<>();
    private final long expiringBeforeMs;
    private boolean hasOutdated;
    private boolean isComplete = true;

    private record Removal(CopiedItem group, TopicPartition id) {}

    OffsetTask(Standby standby, SyncRound round) {
        this.standby = standby;
        this.round = round;
        this.link = standby.link();
        this.mirrors = standby.mirrors();
        ItemKind.GROUP_OFFSETS.names(link.items()).forEach(id -> owned.add(CopiedItem.group(id, false)));
        ItemKind.SHARE_OFFSETS.names(link.items()).forEach(id -> owned.add(CopiedItem.group(id, true)));
        owning.addAll(owned);
        this.expiringBeforeMs = standby.broker().nowMs()
                - TimeUnit.MINUTES.toMillis(GroupConfigs.OFFSETS_RETENTION_MINUTES.in(
                                standby.broker().nodeSettings().inForce()))
                        / 2;
    }

    void run(OffsetGate gate) {
        long atNs = System.nanoTime();
        GroupPages pages = new GroupPages(list(), this::read);
        readAll(pages);
        long readNs = System.nanoTime();
        leaveOutHeldRemovals();
        MirrorEnds ends = hasOutdated ? ends(readNs) : MirrorEnds.NONE;
        PackedOffsets source = differing.without(ends.diverged()::contains);
        ahead.removeAll(ends.diverged());
        removals.removeIf(removal -> ends.diverged().contains(removal.id()));
        BiConsumer<CopiedItem, Sides> holdBack =
                gate.holdBack(round, new OffsetGate.Read(atNs, readNs, source, isComplete, ahead), ends);
        OffsetRequests requests = new OffsetRequests(standby, mirrors);
        for (List<CopiedItem> batch : source.groups().stream()
                .gather(Gatherers.windowFixed(pages.fitting()))
                .toList()) {
            Map<CopiedItem, CompletableFuture<Errors>> writes = new HashMap<>();
            for (CopiedItem group : batch) {
                Sides sides = sides(group, source.of(group));
                // Any other offset that the source lacks was left out or is held.
                sides.here()
                        .keySet()
                        .removeIf(id -> !sides.source().containsKey(id) && !removals.contains(new Removal(group, id)));
                holdBack.accept(group, sides);
                OffsetPlan plan = OffsetPlan.of(group.name(), sides, ends.verified());
                plan.waiting().forEach(id -> reportWaiting(id, ends));
                if (!plan.isEmpty()) {
                    writes.put(group, requests.write(group, plan));
                } else if (!sides.source().isEmpty() && plan.waiting().isEmpty()) {
                    owning.add(group);
                }
            }
            writes.forEach((group, write) -> written(group, Standby.await(write)));
        }
        standby.own(keys(owning, owned), keys(owned, owning));
    }

    /** The groups that this round makes equal leave room in the next one. */
    private void readAll(GroupPages pages) {
        while (pages.hasNext() && differing.bytes() <= 2 * MAX_BYTES) {
            Map<CopiedItem, Sides> groups = new HashMap<>();
            pages.next().forEach((group, committed) -> {
                Sides sides = sides(group, new HashMap<>(committed));
                sides.source().keySet().removeIf(id -> mirror(id).isEmpty());
                if (sides.source().isEmpty() && sides.here().isEmpty()) {
                    owning.remove(group);
                }
                groups.put(group, sides);
            });
            leaveOutOtherTopics(groups);
            groups.forEach(this::keepIfDifferent);
        }
        isComplete &= !pages.hasNext();
        if (!isComplete) {
            round.delays()
                    .add(new LinkProblem(
                            Kind.OTHER,
                            "The group offsets that differ from the source's exceed the limit of "
                                    + (MAX_BYTES >> 20) + " MB for one round, so some groups are not up to date"
                                    + (pages.hasNext() ? ", or have no offsets here yet." : "."),
                            "If this lasts, raise -Xmx in conf/jvm.options on all nodes."));
        }
    }

    /** A consumer without an offset would skip records, so missing offsets are mirrored also beyond the limit, without metadata. */
    private void keepMissing(CopiedItem group, Sides sides) {
        Map<TopicPartition, GroupPosition> missing = new HashMap<>();
        sides.source().forEach((id, position) -> {
            if (!sides.here().containsKey(id)) {
                missing.put(id, new GroupPosition(position.offset()));
            }
        });
        if (!missing.isEmpty()) {
            hasOutdated = true;
            differing.add(group, missing);
            ahead.addAll(missing.keySet());
        }
    }

    private void keepIfDifferent(CopiedItem group, Sides sides) {
        boolean isOutdated = !sides.outdated().isEmpty();
        Set<TopicPartition> removable = sides.removable();
        if ((isOutdated || !removable.isEmpty()) && differing.bytes() > MAX_BYTES) {
            isComplete = false;
            keepMissing(group, sides);
            return;
        }
        hasOutdated |= isOutdated;
        if (isOutdated || !removable.isEmpty()) {
            differing.add(group, sides.source());
            ahead.addAll(OffsetSnapshots.ahead(sides, Map.of()));
        } else if (!sides.source().isEmpty()) {
            owning.add(group);
        }
        if (removals.size() < MAX_REMOVALS) {
            removable.forEach(id -> removals.add(new Removal(group, id)));
        } else if (!removable.isEmpty()) {
            (round.isRequested() ? round.delays() : round.problems())
                    .add(new LinkProblem(
                            Kind.OTHER,
                            "The source has deleted more than " + MAX_REMOVALS
                                    + " group offsets, so some are still here.",
                            "Wait for the next rounds to remove them."));
        }
    }

    /** Also returns the link's groups that are not listed: a listing leaves out what this user may not see, without an error. */
    private Set<CopiedItem> list() {
        ListGroupsResult listing = round.source().admin().listGroups();
        Set<CopiedItem> groups = new HashSet<>(ClusterReader.withPositions(round.get(listing.valid())));
        if (!round.get(listing.errors()).isEmpty()) {
            round.delays()
                    .add(new LinkProblem(
                            Kind.SOURCE_UNREACHABLE,
                            "A broker of the source does not list its groups, so new groups may be missing here.",
                            "Check the source's brokers."));
        }
        groups.addAll(owned);
        return groups;
    }

    private Map<CopiedItem, Map<TopicPartition, GroupPosition>> read(List<CopiedItem> groups) {
        return round.source().committed(groups, (group, failure) -> {
            if (failure.isCausedBy(AuthorizationException.class)) {
                round.problems()
                        .add(
                                Kind.AUTHORIZATION,
                                "The link's user may not describe these groups, so their offsets are not mirrored",
                                group.name(),
                                "Allow the link's user DESCRIBE on the groups at the source.");
            } else if (Thread.currentThread().isInterrupted()) {
                throw failure;
            } else {
                round.delays()
                        .add(
                                Kind.SOURCE_UNREACHABLE,
                                "The source does not return the offsets of these groups",
                                group.name(),
                                "Check their coordinators at the source.");
            }
        });
    }

    private Sides sides(CopiedItem group, Map<TopicPartition, GroupPosition> source) {
        Sides sides = new Sides(source, new HashMap<>(), new HashSet<>(), owned.contains(group));
        GroupRecords store = standby.quorum().groupRecords();
        if (group.kind() == CopiedItem.Kind.SHARE_GROUP) {
            store.progress(group.name()).forEach(progress -> {
                TopicPartition id = new TopicPartition(progress.topic(), progress.partition());
                mirror(id).ifPresent(_ -> sides.here().put(id, new GroupPosition(progress.startOffset())));
            });
            return sides;
        }
        store.offsets(group.name()).forEach(offset -> {
            TopicPartition id = new TopicPartition(offset.topic(), offset.partition());
            if (mirror(id).filter(topic -> topic.id().equals(offset.topicId())).isPresent()) {
                sides.here().put(id, new GroupPosition(offset.offset(), offset.metadata()));
                if (offset.committedMs() < expiringBeforeMs) {
                    sides.expiring().add(id);
                }
            }
        });
        return sides;
    }

    private Optional<TopicInfo> mirror(TopicPartition id) {
        return Optional.ofNullable(mirrors.get(id.topic()))
                .filter(topic -> topic.partition(id.partition()).isPresent());
    }

    /**
     * Leaves out the topics that the source has deleted, hidden, shrunk or created again. Their offsets there are missing or belong to
     * other records. This is checked after the offsets were read, so that it holds for them.
     */
    private void leaveOutOtherTopics(Map<CopiedItem, Sides> groups) {
        Set<String> changed = new HashSet<>();
        groups.values().forEach(sides -> {
            sides.outdated().forEach(id -> changed.add(id.topic()));
            sides.removable().forEach(id -> changed.add(id.topic()));
        });
        Set<String> others = new HashSet<>();
        round.source().admin().describeTopics(changed).topicNameValues().forEach((name, answer) -> {
            try {
                String clusterId = link.source().clusterId();
                Origin now = Origin.of(clusterId, round.get(answer).topicId());
                String follows = requireNonNull(mirrors.get(name)).configs().get(Link.FOLLOWS);
                boolean hasShrunk = round.get(answer).partitions().size()
                        < requireNonNull(mirrors.get(name)).partitions().size();
                if (hasShrunk
                        || Origin.parse(clusterId, follows)
                                .map(now::isAnotherTopicThan)
                                .orElse(true)) {
                    others.add(name);
                }
            } catch (ClusterException e) {
                if (!e.isCausedBy(UnknownTopicOrPartitionException.class)
                        && !e.isCausedBy(AuthorizationException.class)) {
                    throw e;
                }
                others.add(name);
            }
        });
        for (Sides sides : groups.values()) {
            sides.source().keySet().removeIf(id -> others.contains(id.topic()));
            sides.here().keySet().removeIf(id -> others.contains(id.topic()));
        }
    }

    private void leaveOutHeldRemovals() {
        for (Removal held : round.held(new HashSet<>(removals))) {
            removals.remove(held);
            round.reportHeld("group offsets", held.group().name());
        }
    }

    /** Asks the leaders of the mirror partitions. A requested round waits for their next fetches. */
    private MirrorEnds ends(long readNs) {
        while (true) {
            long askedNs = System.nanoTime();
            MirrorEnds ends = MirrorEnds.of(Standby.await(new LinkSurvey(standby.broker()).status(link)), askedNs);
            if (!round.isRequested()
                    || askedNs - readNs > DeletionGuard.WAIT_NS
                    || ends.verifiedAfter(readNs).equals(ends.verified())) {
                return ends;
            }
            LockSupport.parkNanos(DeletionGuard.POLL_NS);
        }
    }

    private void reportWaiting(TopicPartition id, MirrorEnds ends) {
        if (ends.unverified().contains(id)) {
            round.delays()
                    .add(
                            Kind.NOT_MIRRORED,
                            "Group offsets are not mirrored until these partitions have been compared"
                                    + " with the source",
                            id.topic() + ":" + id.partition(),
                            "");
            return;
        }
        round.delays()
                .add(
                        Kind.NO_LEADER,
                        "Group offsets are not mirrored for these partitions, which have no leader here",
                        id.topic() + ":" + id.partition(),
                        "Run 'barnabas status'.");
    }

    private void written(CopiedItem group, Errors error) {
        if (error == Errors.NONE) {
            owning.add(group);
        } else if (error == Errors.NON_EMPTY_GROUP) {
            owning.remove(group);
            round.problems()
                    .add(
                            Kind.NOT_MIRRORED,
                            "These groups have members in this cluster, so their offsets are not mirrored",
                            group.name(),
                            "A group's offsets are mirrored again when its members have left. If the"
                                    + " group has moved here permanently, delete it at the source.");
        } else if (error == Errors.GROUP_ID_NOT_FOUND) {
            round.problems()
                    .add(
                            Kind.WRITE_FAILED,
                            "These groups are share groups in only one of the clusters, so their offsets are not"
                                    + " mirrored",
                            group.name(),
                            "Delete them here with 'barnabas group delete GROUP'.");
        } else {
            (error.exception() instanceof RetriableException || error == Errors.FENCED_LEADER_EPOCH
                            ? round.delays()
                            : round.problems())
                    .add(
                            Kind.WRITE_FAILED,
                            "The offsets of these groups cannot be stored here (" + error.name() + ")",
                            group.name(),
                            "Run 'barnabas status'.");
        }
    }

    /** Returns the keys of the groups that only the first set has. */
    private static List<String> keys(Set<CopiedItem> groups, Set<CopiedItem> without) {
        List<String> keys = new ArrayList<>();
        for (CopiedItem group : groups) {
            if (!without.contains(group)) {
                ItemKind kind =
                        group.kind() == CopiedItem.Kind.SHARE_GROUP ? ItemKind.SHARE_OFFSETS : ItemKind.GROUP_OFFSETS;
                keys.add(kind.key(group.name()));
            }
        }
        return keys;
    }
}
