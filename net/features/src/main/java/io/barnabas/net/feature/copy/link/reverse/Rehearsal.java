package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.metadata.rules.TruncationRules;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.message.link.ReverseMessages.Plan;
import io.barnabas.net.admin.message.link.ReverseMessages.PlannedTopic;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.config.LostTopic;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.link.reverse.rules.DivergentTail;
import io.barnabas.net.feature.copy.link.reverse.rules.LogStarts;
import io.barnabas.net.feature.copy.link.reverse.rules.ReverseMachine;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Counts the records that a reverse would truncate and save, by the comparison that the reverse itself makes. */
final class Rehearsal {

    /** Less than the time for which a command waits for its answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final ReplicaAccess broker;
    private final MetadataImage image;
    private final List<TopicInfo> topics;
    private final Map<TopicPartition, DivergentTail> tails = new ConcurrentHashMap<>();
    private final Set<TopicPartition> partlyCounted = ConcurrentHashMap.newKeySet();
    private final Map<TopicPartition, LogStarts> starts = new ConcurrentHashMap<>();
    private volatile String failure = "counting takes more than " + TIMEOUT.toSeconds() + " s";

    private Rehearsal(ReplicaAccess broker, MetadataImage image, Link link) {
        this.broker = broker;
        this.image = image;
        this.topics = image.topics().values().stream()
                .filter(topic -> link.mirror(topic.id()).isPresent())
                .toList();
    }

    /** @param image the image as it would be with the link */
    static Plan of(ReplicaAccess broker, MetadataImage image, Link link, NodeSteps steps, List<String> notes)
            throws IOException {
        Rehearsal rehearsal = new Rehearsal(broker, image, link);
        rehearsal.compare(steps);
        List<String> all = new ArrayList<>(rehearsal.notes());
        all.addAll(notes);
        return new Plan(false, rehearsal.topics.stream().map(rehearsal::planned).toList(), all);
    }

    private void compare(NodeSteps steps) throws IOException {
        ReverseMachine machine = steps.machine();
        List<TopicPartition> partitions =
                topics.stream().flatMap(topic -> partitions(topic).stream()).toList();
        Map<TopicPartition, Long> ends =
                new PartitionEnds(broker).atLeaders(partitions).join();
        Thread thread = Thread.startVirtualThread(new FutureTask<>(() -> steps.forEach(partitions, partition -> {
            try {
                starts.put(partition, machine.starts(partition));
                DivergentTail tail = machine.preview(partition);
                tails.put(partition, tail);
                if (tail.to() < ends.getOrDefault(partition, 0L)) {
                    partlyCounted.add(partition);
                    failure = "an open transaction hides the records behind it";
                }
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                failure = String.valueOf(e.getMessage());
            }
            return partition;
        })));
        try {
            if (!thread.join(TIMEOUT)) {
                thread.interrupt();
                thread.join();
            }
        } catch (InterruptedException e) {
            thread.interrupt();
            throw Waits.IO.interrupted(e);
        }
    }

    private static List<TopicPartition> partitions(TopicInfo topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(number -> new TopicPartition(topic.name(), number))
                .toList();
    }

    private List<DivergentTail> tails(TopicInfo topic) {
        return partitions(topic).stream()
                .flatMap(partition -> Optional.ofNullable(tails.get(partition)).stream())
                .toList();
    }

    private PlannedTopic planned(TopicInfo topic) {
        List<DivergentTail> known = tails(topic);
        return new PlannedTopic(
                topic.name(),
                known.stream().mapToLong(DivergentTail::records).sum(),
                known.stream().mapToLong(DivergentTail::lost).sum(),
                LostTopic.name(image, topic.name()),
                (int) partitions(topic).stream()
                        .filter(partition -> !tails.containsKey(partition) || partlyCounted.contains(partition))
                        .count());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        note(notes, topic -> planned(topic).uncounted() > 0, "Not all partitions were counted (" + failure + ")");
        note(
                notes,
                topic -> has(topic, tail -> tail.belowFork() == DivergentTail.Agreement.DIFFERENT),
                "The clusters may also differ below the fork offset, so records are saved starting after the"
                        + " last one that both have");
        note(
                notes,
                topic -> has(topic, tail -> tail.belowFork() == DivergentTail.Agreement.UNKNOWN),
                "The new primary has deleted the records at the fork offset, so they cannot be compared");
        note(
                notes,
                topic -> has(topic, tail -> !tail.isEmpty()) && beginsAnew(topic),
                "These topics are compacted or tiered, so they are emptied and copied again in full");
        note(
                notes,
                topic -> begins(topic, LogStarts::hasOlderRecords),
                "The new primary lacks old records that the old cluster still has. These records"
                        + " are not saved. Those that it has deleted since the failover are deleted on the old cluster too."
                        + " Others are deleted when the new primary deletes later ones. All stay set aside if their partition is emptied");
        note(
                notes,
                topic -> begins(topic, LogStarts::isTailDeleted),
                "The old cluster has already deleted records beyond the fork offset, so they cannot be saved");
        topics.stream()
                .filter(topic -> topic.name().equals(TopicNames.SCHEMAS))
                .map(this::planned)
                .filter(schemas -> schemas.saved() > 0)
                .forEach(schemas ->
                        notes.add("Schemas were changed on the old cluster after the failover. The new primary may"
                                + " use the same ids for other schemas: decode the saved records with the schemas in "
                                + schemas.lostTopic() + "."));
        return notes;
    }

    private boolean has(TopicInfo topic, Predicate<DivergentTail> condition) {
        return tails(topic).stream().anyMatch(condition);
    }

    private boolean begins(TopicInfo topic, Predicate<LogStarts> condition) {
        return partitions(topic).stream()
                .flatMap(partition -> Optional.ofNullable(starts.get(partition)).stream())
                .anyMatch(condition);
    }

    private boolean beginsAnew(TopicInfo topic) {
        return TruncationRules.needsNewId(topic)
                || TopicConfigs.resolve(topic.configs(), broker.nodeSettings().inForce())
                        .compaction()
                        .enabled();
    }

    private void note(List<String> notes, Predicate<TopicInfo> concerns, String text) {
        List<String> names =
                topics.stream().filter(concerns).map(TopicInfo::name).toList();
        if (!names.isEmpty()) {
            notes.add(text + ": " + Words.some(names) + ".");
        }
    }
}
