package io.barnabas.cli.follow;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.mirror.CopiedTopics;
import io.barnabas.net.feature.copy.mirror.CopiedTopics.Copy;
import io.barnabas.net.feature.copy.mirror.Destination;
import io.barnabas.net.feature.copy.mirror.Mirror;
import io.barnabas.net.feature.copy.mirror.MirrorPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;

/** Looks at both clusters at intervals, and updates topics and groups, while a {@link Mirror} copies the records. */
final class Following implements AutoCloseable {

    private static final int PAUSE_MS = 1_000;
    /** The number of rounds from one thorough look, with a report of progress, to the next. */
    private static final int BRIEF_LOOKS = 5;

    private static final int NAMED = 5;

    /** A look waits this long for new partitions to be verified, so that it knows how far they are behind. */
    private static final int VERIFICATION_MS = 15_000;

    private static final int POLL_MS = 10;

    /** The part of the heap that fetched batches may take. */
    private static final int HEAP_SHARE = 4;

    private final ClusterReader source;
    private final CopiedTopics topics;
    private final CopiedGroups groups;
    private final Progress progress;
    private final Map<TopicPartition, FollowedPartition> partitions = new HashMap<>();
    private final Map<String, Uuid> copyIds = new HashMap<>();
    private final CopyTrims trims;
    private final Queue<String> warnings = new ConcurrentLinkedQueue<>();
    private final RemoteCopies destinations;
    private final Mirror mirror;
    /** Partitions without a leader in the other cluster, whose end offsets are unknown. */
    private List<String> leaderless = List.of();

    private String said = "";
    private boolean isCatchingUp;

    Following(
            ClusterReader source,
            String sourceId,
            ClusterReader here,
            CopiedTopics topics,
            CopiedGroups groups,
            Progress progress) {
        this.source = source;
        this.topics = topics;
        this.groups = groups;
        this.progress = progress;
        this.trims = new CopyTrims(source, sourceId, here, this::say);
        this.destinations = new RemoteCopies(here, this::warnOf);
        this.mirror = Mirror.start(
                "follow",
                new Mirror.Source(
                        sourceId, List.of(source.cluster().bootstrap().split(",")), source.cluster()::connect),
                () -> Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    private void warnOf(TopicPartition id, Destination.Removed removed) {
        if (removed.cause() == Destination.Removed.Cause.RETENTION && removed.from() > 0) {
            warnings.add("warning: the source cluster deleted offsets " + removed.from() + " to " + (removed.to() - 1)
                    + " of " + PartitionRef.name(id) + " before they were copied");
        }
    }

    /**
     * The state of the copies.
     *
     * @param recordsBehind the offsets that the copies lack
     * @param problems a phrase for each reason why partitions are not copied
     */
    record Status(int partitions, long recordsBehind, List<String> problems) {

        String inWords() {
            return Counts.of(partitions, "partition") + ", "
                    + (recordsBehind == 0 && problems.isEmpty()
                            ? "all copied"
                            : String.format(Locale.ROOT, "%,d records behind", recordsBehind))
                    + problems.stream().map(problem -> "; " + problem).collect(Collectors.joining());
        }
    }

    /**
     * Follows until the process ends.
     *
     * @param changes receives each status that is printed
     */
    void goOn(Consumer<Status> changes) {
        boolean caughtUp = false;
        for (int looks = 0; true; looks++) {
            boolean thoroughly = looks % BRIEF_LOOKS == 0;
            if (isSeen(thoroughly)) {
                boolean first = !caughtUp && isCaughtUp();
                caughtUp |= first;
                Status status = status();
                if ((first || thoroughly) && say(status)) {
                    changes.accept(status);
                }
            }
            pause();
        }
    }

    /** Shows the progress after the pause, when a copy that keeps up with its producers has reached the ends that were seen. */
    private void pause() {
        Pause.ofMillis(PAUSE_MS);
        Work work =
                partitions.values().stream().map(FollowedPartition::work).reduce(Work.ofOffsets(0, 0, 0), Work::plus);
        isCatchingUp = work.remaining() > 0;
        if (isCatchingUp) {
            progress.show("Catching up", work);
        } else {
            progress.close();
            partitions.values().forEach(FollowedPartition::resetWork);
        }
    }

    /** Whether every copy has the end offset of its original, apart from those that cannot go on. */
    private boolean isCaughtUp() {
        return partitions.values().stream()
                .allMatch(partition ->
                        partition.isComplete() || partition.mismatch().isPresent());
    }

    /** Copies the rest, and returns the partitions once no more records are written to the other cluster. */
    Collection<FollowedPartition> awaitEnd() {
        Map<TopicPartition, Long> before = Map.of();
        while (true) {
            if (isSeen(true)) {
                Map<TopicPartition, Long> ends = ends();
                if (!leaderless.isEmpty()) {
                    say("waiting for partitions that have no leader in the source cluster: " + named(leaderless));
                } else if (!isCaughtUp()) {
                    say(status());
                } else if (ends.equals(before)) {
                    trims.trim(partitions.values());
                    return List.copyOf(partitions.values());
                } else if (!before.isEmpty()) {
                    say("waiting until the source cluster has had no writes for one second");
                }
                before = ends;
            }
            pause();
        }
    }

    /** Looks at both clusters and copies all changes but records; returns false when one does not answer for the moment. */
    private boolean isSeen(boolean thoroughly) {
        try {
            look(thoroughly);
            return true;
        } catch (CommandFailedException e) {
            if (e.isTransient()) {
                say(Causes.message(e));
                return false;
            }
            throw e;
        }
    }

    private void look(boolean thoroughly) {
        Map<String, Copy> copies = topics.follow(thoroughly);
        forgetReplaced(copies);
        copyRecords();
        locate(copies.values());
        awaitVerification();
        for (String warning = warnings.poll(); warning != null; warning = warnings.poll()) {
            say(warning);
        }
        if (thoroughly) {
            Set<String> inDoubt = partitions.values().stream()
                    .filter(partition -> !partition.isVerified())
                    .map(partition -> partition.id().topic())
                    .collect(Collectors.toSet());
            copies.values().stream()
                    .filter(copy -> leaderless.isEmpty()
                            && !inDoubt.contains(copy.topic().name()))
                    .forEach(topics::rememberOrigin);
            trims.trim(partitions.values());
            // A position beyond the end of a copy waits for its records.
            groups.copy(groups.read((id, offset) -> {
                FollowedPartition partition = partitions.get(id);
                return partition != null && partition.isVerified() && offset <= partition.end();
            }));
        }
    }

    /** Stops the copying into topics that have lost their original, and forgets what is known of copies that were deleted. */
    private void forgetReplaced(Map<String, Copy> copies) {
        copyIds.entrySet().removeIf(known -> {
            String topic = known.getKey();
            Copy copy = copies.get(topic);
            if (copy != null && copy.topic().topicId().equals(known.getValue())) {
                return false;
            }
            partitions.keySet().removeIf(id -> id.topic().equals(topic));
            trims.forget(topic);
            groups.forget(topic);
            return true;
        });
        // An original without an id may have been replaced by one with fewer partitions.
        partitions
                .keySet()
                .removeIf(id -> id.partition()
                        >= requireNonNull(copies.get(id.topic()))
                                .original()
                                .partitions()
                                .size());
        copies.forEach((name, copy) -> copyIds.put(name, copy.topic().topicId()));
    }

    /** Updates the leaders and the offsets of all partitions. */
    private void locate(Collection<Copy> copies) {
        List<TopicDescription> originals = copies.stream().map(Copy::original).toList();
        Map<TopicPartition, Node> leaders = leaders(originals);
        leaderless = originals.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() == null)
                        .map(partition -> topic.name() + ":" + partition.partition()))
                .toList();
        Map<TopicPartition, Node> copyLeaders =
                leaders(copies.stream().map(Copy::topic).toList());
        Map<TopicPartition, Long> starts =
                source.cluster().offsets(source.admin(), leaders.keySet(), OffsetSpec.earliest());
        Map<TopicPartition, Long> ends =
                source.cluster().offsets(source.admin(), leaders.keySet(), OffsetSpec.latest());
        destinations.seen(
                copyLeaders,
                copies.stream()
                        .filter(copy -> copy.hasPolicy(TopicConfig.CLEANUP_POLICY_COMPACT))
                        .map(copy -> copy.topic().name())
                        .collect(Collectors.toSet()));
        Map<String, Uuid> topicIds = originals.stream()
                .collect(Collectors.toMap(
                        TopicDescription::name, topic -> Objects.requireNonNullElse(topic.topicId(), Uuid.ZERO_UUID)));
        for (TopicPartition id : leaders.keySet()) {
            FollowedPartition.Place place =
                    new FollowedPartition.Place(requireNonNull(starts.get(id)), requireNonNull(ends.get(id)));
            Uuid topicId = requireNonNull(topicIds.get(id.topic()));
            partitions
                    .computeIfAbsent(
                            id,
                            _ -> new FollowedPartition(new MirrorPartition(id, topicId, destinations.of(id)), place))
                    .seen(place);
        }
        copyRecords();
    }

    private void copyRecords() {
        mirror.copy(partitions.values().stream().map(FollowedPartition::copy).toList());
    }

    private void awaitVerification() {
        for (int waitedMs = 0; waitedMs < VERIFICATION_MS && isVerifying(); waitedMs += POLL_MS) {
            Pause.ofMillis(POLL_MS);
        }
    }

    private boolean isVerifying() {
        return partitions.values().stream()
                .anyMatch(partition ->
                        !partition.isVerified() && partition.trouble().isEmpty());
    }

    private static Map<TopicPartition, Node> leaders(Collection<TopicDescription> topics) {
        Map<TopicPartition, Node> leaders = new HashMap<>();
        for (TopicDescription topic : topics) {
            topic.partitions().stream()
                    .filter(partition -> partition.leader() != null)
                    .forEach(partition ->
                            leaders.put(new TopicPartition(topic.name(), partition.partition()), partition.leader()));
        }
        return leaders;
    }

    CopyTrims trims() {
        return trims;
    }

    private Map<TopicPartition, Long> ends() {
        return partitions.values().stream()
                .collect(Collectors.toMap(
                        FollowedPartition::id, partition -> partition.place().end()));
    }

    private Status status() {
        long behind = partitions.values().stream()
                .mapToLong(FollowedPartition::behind)
                .sum();
        List<String> problems = new ArrayList<>();
        List<FollowedPartition> stuck = partitions.values().stream()
                .filter(partition -> partition.trouble().isPresent())
                .toList();
        if (!stuck.isEmpty()) {
            problems.add("not copied: "
                    + named(stuck.stream().map(FollowedPartition::toString).toList()) + ": "
                    + stuck.getFirst().trouble().orElse(""));
        }
        if (!leaderless.isEmpty()) {
            problems.add("without a leader in the source cluster: " + named(leaderless));
        }
        if (!topics.abandoned().isEmpty()) {
            problems.add("copied topics whose source topic is gone: "
                    + named(topics.abandoned().keySet()));
        }
        return new Status(partitions.size(), behind, problems);
    }

    static String named(Collection<String> some) {
        List<String> names = new ArrayList<>(some.stream().sorted().limit(NAMED).toList());
        if (some.size() > NAMED) {
            names.add("and " + (some.size() - NAMED) + " more");
        }
        return String.join(", ", names);
    }

    /** Prints a line unless it was the last one; returns whether it is new. */
    private boolean say(String now) {
        boolean isNew = !now.equals(said);
        if (isNew) {
            said = now;
            progress.out().println(now);
            progress.out().flush();
        }
        return isNew;
    }

    /** Prints a status, which on a terminal the line of progress replaces while there are no problems. */
    private boolean say(Status status) {
        String now = status.inWords();
        if (now.equals(said)
                || status.recordsBehind() == 0
                || !status.problems().isEmpty()
                || !isCatchingUp) {
            return say(now);
        }
        said = now;
        progress.step(now);
        return true;
    }

    @Override
    public void close() {
        mirror.close();
        destinations.close();
    }
}
