package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.Continuation;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.health.rules.Cause;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.admin.report.HeldReplica;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.node.recovery.rules.Loss;
import io.barnabas.net.node.recovery.rules.PartitionChoice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Brings the partitions back after a recovery of the quorum, and compares what they serve with what the survivors held. */
final class PartitionRecovery {

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** After this time without progress the other partitions no longer wait for those that do not come back. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

    /** After this time without progress, a partition whose chosen replica has stopped gets one more choice. */
    private static final Duration SECOND_CHOICE_AFTER = Duration.ofSeconds(5);

    private static final Duration ENDS_TIMEOUT = Duration.ofSeconds(20);

    private final Broker broker;
    private final RecoveryProgress progress;
    private final HealthCheck health;
    private final ReplicaElection election;

    /** Empty if an earlier start of the node has chosen. */
    private final Map<TopicPartition, PartitionChoice> choices = new LinkedHashMap<>();

    private final Set<Loss> losses = new LinkedHashSet<>();
    private final Set<UUID> chosenTwice = new HashSet<>();
    private final Set<TopicPartition> repaired = new HashSet<>();

    /**
     * The state of the partitions in the end.
     *
     * @param ends the high watermarks of those that serve
     * @param failures a sentence for each of the others
     */
    record Result(Map<TopicPartition, Long> ends, List<String> failures, List<Loss> losses) {}

    PartitionRecovery(Broker broker, RecoveryProgress progress) {
        this.broker = broker;
        this.progress = progress;
        this.health = new HealthCheck(broker);
        this.election = new ReplicaElection(broker);
    }

    private MetadataImage image() {
        return broker.image();
    }

    private Set<Integer> survivors() {
        return RecoveryState.of(image()).progress().survivors().keySet();
    }

    /** Chooses a replica for every partition that existed before the recovery. */
    void choose() throws InterruptedException, ExecutionException {
        progress.waitsFor("the surviving nodes to list their replicas");
        Map<UUID, List<HeldReplica>> held = election.survey(survivors());
        choose(image().partitionIds(partition -> partition.recovery().isPresent()), held);
        held.values().stream()
                .flatMap(List::stream)
                .filter(replica -> image().partitionOf(replica.partitionId()).isEmpty())
                .filter(replica -> !image().deletedTopics().contains(replica.partitionId()))
                .filter(replica -> replica.remains().keptOffsets() > 0
                        || !replica.remains().works())
                .map(replica -> replica.name() + " on node " + replica.node()
                        + " is not in the metadata; its files are set aside")
                .sorted()
                .forEach(progress::did);
    }

    private void choose(List<UUID> partitionIds, Map<UUID, List<HeldReplica>> held)
            throws InterruptedException, ExecutionException {
        election.choose(partitionIds, held).forEach((partition, choice) -> {
            choices.putIfAbsent(partition, choice);
            Stream.concat(choice.loss().stream(), choice.missingStart().stream())
                    .filter(losses::add)
                    .map(Loss::sentence)
                    .forEach(progress::did);
            if (image().partition(choice.continuation().topicId(), partition.partition())
                    .filter(PartitionInfo::needsRepairFromBucket)
                    .isPresent()) {
                repaired.add(partition);
            }
        });
    }

    /** Waits for the partitions, but not without limit. */
    Result await() throws InterruptedException, ExecutionException {
        List<PartitionHealth> offline = awaitLeaders();
        List<String> failures = new ArrayList<>(offline.stream()
                .map(partition -> waitsForOwnership(nameOf(partition))
                        ? partition.topic() + ":" + partition.partition()
                                + " stays offline while another copy of this cluster owns the remote storage. Start the node, and run 'barnabas storage take-over', or in a rehearsal 'barnabas storage fork'"
                        : failure(partition))
                .toList());
        Set<TopicPartition> online = new LinkedHashSet<>();
        for (TopicInfo topic : image().topics().values()) {
            topic.partitions()
                    .forEach(partition -> online.add(new TopicPartition(topic.name(), partition.partition())));
        }
        offline.forEach(partition -> online.remove(nameOf(partition)));
        Map<TopicPartition, Long> ends = awaitEnds(online);
        List<Loss> all = new ArrayList<>(losses);
        all.addAll(lossesOfEarlierAttempts());
        for (TopicPartition partition : online) {
            String name = partition.topic() + ":" + partition.partition();
            Long end = ends.get(partition);
            if (end == null) {
                failures.add(name + " has no leader that reports its end offset, so neither its records nor the"
                        + " offsets of its groups were checked");
            } else if (!isWhole(partition, end)) {
                all.add(new Loss(
                        name,
                        Loss.Extent.HELD,
                        name + " ends at offset " + end + ", but a survivor held records up to offset "
                                + heldEnd(partition) + "; see 'barnabas set-aside list'"));
            } else if (repaired.contains(partition) && end > heldEnd(partition)) {
                progress.did(name + " was refilled from the remote storage, and now ends at offset " + end);
            }
        }
        all.addAll(lossesToUploads());
        return new Result(ends, failures, all);
    }

    /** Includes the logs that an earlier attempt has set aside. */
    private List<Loss> lossesToUploads() throws InterruptedException, ExecutionException {
        if (repaired.isEmpty()) {
            return List.of();
        }
        return election.overwritten(survivors()).stream()
                .filter(log -> repaired.contains(new TopicPartition(log.topic(), log.partition())))
                .map(log -> log.topic() + ":" + log.partition())
                .distinct()
                .sorted()
                .map(name -> new Loss(
                        name,
                        Loss.Extent.HELD,
                        name
                                + " continues with uploaded records that differ from a survivor's, perhaps those of a rival"
                                + " history. The survivor's records are set aside; see 'barnabas set-aside list'"))
                .toList();
    }

    private List<Loss> lossesOfEarlierAttempts() {
        Set<String> known = losses.stream().map(Loss::partition).collect(Collectors.toSet());
        return names(image(), RecoveryState.of(image()).progress().incomplete()).stream()
                .filter(name -> !known.contains(name))
                .map(name ->
                        new Loss(name, Loss.Extent.NEWEST, name + " was continued without a majority of its replicas"))
                .toList();
    }

    /** Returns names such as {@code orders:0} for the numbers of partitions by topic id. */
    static Set<String> names(MetadataImage image, Map<UUID, Set<Integer>> partitions) {
        return partitions.entrySet().stream()
                .flatMap(entry -> image.topic(entry.getKey()).stream()
                        .flatMap(topic -> entry.getValue().stream().map(number -> topic.name() + ":" + number)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the partitions that cannot commit, when all others have their members or nothing has changed for too long. */
    private List<PartitionHealth> awaitLeaders() throws InterruptedException, ExecutionException {
        long fewest = Long.MAX_VALUE;
        long changedNs = System.nanoTime();
        while (true) {
            List<PartitionHealth> offline = health.verdict(Access.OPEN).get().unavailable();
            List<PartitionHealth> due = offline.stream()
                    .filter(partition -> offlineDirectory(nameOf(partition)).isEmpty())
                    .filter(partition -> !waitsForOwnership(nameOf(partition)))
                    .toList();
            long copying = choices.values().stream().filter(this::isCopying).count();
            if (due.size() + copying < fewest) {
                fewest = due.size() + copying;
                changedNs = System.nanoTime();
            }
            long stalledNs = System.nanoTime() - changedNs;
            if (fewest == 0 || stalledNs > STALL_TIMEOUT.toNanos()) {
                if (copying > 0) {
                    progress.did(
                            "The replicas of " + copying
                                    + " partitions have not caught up yet. Until 'barnabas status' reports them in sync, new records may be on only one disk");
                }
                return offline;
            }
            progress.waitsFor(
                    due.size() + " partitions to get a leader, and the replicas of " + copying + " to catch up");
            if (stalledNs > SECOND_CHOICE_AFTER.toNanos()) {
                chooseAgain(due);
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Whether a partition needs the remote storage, which another copy of the cluster owns, as in a rehearsal. */
    private boolean waitsForOwnership(TopicPartition name) {
        return image().topic(name.topic())
                        .flatMap(topic -> topic.partition(name.partition()))
                        .filter(PartitionInfo::needsRepairFromBucket)
                        .isPresent()
                && StorageLayout.claim(image()).state() == StorageClaim.State.OVERTAKEN;
    }

    private boolean isCopying(PartitionChoice choice) {
        Continuation chosen = choice.continuation();
        return choice.offlineDirectory().isEmpty()
                && image().partition(chosen.topicId(), chosen.partition())
                        .filter(partition -> !partition.members().voters().containsAll(partition.replicas()))
                        .isPresent();
    }

    /** A replica may find its damage only when it is read. */
    private void chooseAgain(List<PartitionHealth> due) throws InterruptedException, ExecutionException {
        List<UUID> stopped = due.stream()
                .filter(partition -> partition.cause() == Cause.REPLICAS_STOPPED)
                .map(partition -> PartitionIds.of(
                        image().topic(partition.topic()).orElseThrow().id(), partition.partition()))
                .filter(id -> !chosenTwice.contains(id))
                .toList();
        if (!stopped.isEmpty()
                && RecoveryState.of(image()).progress().survivingIndex().isPresent()) {
            chosenTwice.addAll(stopped);
            choose(stopped, election.survey(survivors()));
        }
    }

    private Map<TopicPartition, Long> awaitEnds(Set<TopicPartition> online)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Long> ends = new HashMap<>();
        Set<TopicPartition> open = new HashSet<>(online);
        long changedNs = System.nanoTime();
        while (!open.isEmpty()
                && System.nanoTime() - changedNs < timeoutOfEnds().toNanos()) {
            progress.waitsFor(open.size() + " partitions to report their end offsets");
            ends.putAll(new PartitionEnds(broker).atLeaders(open).get());
            if (open.removeIf(partition -> isWhole(partition, ends.getOrDefault(partition, -1L)))) {
                changedNs = System.nanoTime();
            } else {
                Thread.sleep(PAUSE);
            }
        }
        return ends;
    }

    /** A partition reports no end while it takes records back from the bucket. */
    private Duration timeoutOfEnds() {
        return image().partitionIds(PartitionInfo::needsRepairFromBucket).isEmpty() ? ENDS_TIMEOUT : STALL_TIMEOUT;
    }

    /** The chosen replica may have carried out the truncation of a reverse only now. */
    private boolean isWhole(TopicPartition partition, long end) {
        return end >= heldEnd(partition)
                || image()
                        .topic(partition.topic())
                        .filter(topic -> image().links().owner(topic.id()).isPresent())
                        .flatMap(topic -> topic.partition(partition.partition()))
                        .stream()
                        .flatMap(known -> known.truncations().stream())
                        .anyMatch(truncation -> truncation.offset() == end);
    }

    private long heldEnd(TopicPartition partition) {
        return Optional.ofNullable(choices.get(partition))
                .map(PartitionChoice::heldEnd)
                .orElse(0L);
    }

    private Optional<String> offlineDirectory(TopicPartition partition) {
        return Optional.ofNullable(choices.get(partition))
                .filter(choice -> choice.continuation().kind() != Continuation.Kind.MAJORITY)
                .flatMap(PartitionChoice::offlineDirectory);
    }

    private String failure(PartitionHealth partition) {
        return partition.name() + " cannot commit: "
                + offlineDirectory(nameOf(partition))
                        .map(directory -> "a replica is in the offline log directory " + directory
                                + ". Mount its disk and restart the node, or abandon the replica with"
                                + " 'barnabas partition recover " + partition.name() + "'")
                        .orElse(partition.cause().description());
    }

    private static TopicPartition nameOf(PartitionHealth partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }
}
