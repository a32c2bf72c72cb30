package io.barnabas.cli.follow;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.SourceState;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.link.source.SourceQuestions;
import io.barnabas.net.feature.copy.mirror.rules.SourceStart;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;

/** Deletes the records of copies that the source has deleted, and keeps those that it may have lost. */
final class CopyTrims {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClusterReader source;
    private final String sourceId;
    private final ClusterReader here;
    private final Consumer<String> warnings;
    private final Map<TopicPartition, Long> trimmed = new HashMap<>();

    /** The source's start offsets below which a copy was reported to keep records. */
    private final Map<TopicPartition, Long> kept = new HashMap<>();

    CopyTrims(ClusterReader source, String sourceId, ClusterReader here, Consumer<String> warnings) {
        this.source = source;
        this.sourceId = sourceId;
        this.here = here;
        this.warnings = warnings;
    }

    void forget(String topic) {
        trimmed.keySet().removeIf(id -> id.topic().equals(topic));
        kept.keySet().removeIf(id -> id.topic().equals(topic));
    }

    void trim(Collection<FollowedPartition> partitions) {
        Map<TopicPartition, SourceStart> starts = new HashMap<>();
        Map<TopicPartition, Long> targets = new HashMap<>();
        Set<TopicPartition> unseen = new HashSet<>();
        for (FollowedPartition one : partitions) {
            long start = one.place().start();
            if (one.copy().progress().sourceStart() < start) {
                unseen.add(one.id());
            }
            if (one.isVerified() && start > trimmed.getOrDefault(one.id(), 0L) && start <= one.end()) {
                starts.put(
                        one.id(), new SourceStart(start, one.copy().deletedBelow(), kept.getOrDefault(one.id(), 0L)));
                targets.put(one.id(), Math.min(start, one.copy().emptyBelow()));
            }
        }
        if (starts.isEmpty()) {
            return;
        }
        try {
            wantedBelow(starts).forEach((id, offset) -> targets.merge(id, offset, Math::max));
        } catch (IOException | AdminException e) {
            warnings.accept(
                    "warning: no copied records are deleted until the source cluster says why it has deleted them: "
                            + Causes.message(e));
            return;
        }
        delete(targets);
        // The next fetch may still show that these were deleted on request.
        starts.keySet().removeAll(unseen);
        starts.entrySet()
                .removeIf(start -> start.getValue().offset()
                        <= Math.max(trimmed.getOrDefault(start.getKey(), 0L), kept.getOrDefault(start.getKey(), 0L)));
        reportKept(starts);
    }

    private Map<TopicPartition, Long> wantedBelow(Map<TopicPartition, SourceStart> starts) throws IOException {
        List<String> topics =
                starts.keySet().stream().map(TopicPartition::topic).distinct().toList();
        Node node = source.cluster().get(source.admin().describeCluster().nodes()).stream()
                .findFirst()
                .orElseThrow(() -> new IOException("it has no live broker"));
        try (KafkaConnection connection = source.cluster().connect(node, TIMEOUT)) {
            Optional<SourceState> state = SourceQuestions.ask(
                    connection, sourceId, AdminApis.SOURCE_STATE, new SourceState.Question(topics, null));
            Set<String> intact = intactAmong(topics, connection, state.isPresent());
            Set<String> untiered =
                    new HashSet<>(source.cluster().get(SourceQuestions.untieredAmong(topics, source.admin())));
            untiered.removeAll(here.cluster().get(SourceQuestions.untieredAmong(untiered, here.admin())));
            Map<TopicPartition, Long> wanted = new HashMap<>();
            starts.forEach((id, start) -> wanted.put(
                    id,
                    start.wantedBelow(
                            intact.contains(id.topic()),
                            state.flatMap(known -> known.givenUpBelow(id)),
                            untiered.contains(id.topic()))));
            return wanted;
        }
    }

    private Set<String> intactAmong(List<String> topics, KafkaConnection connection, boolean isBarnabas)
            throws IOException {
        try {
            return SourceQuestions.ask(connection, sourceId, AdminApis.INTACT_TOPICS, topics);
        } catch (AdminException e) {
            if (isBarnabas || !e.isUnsupported()) {
                throw e;
            }
            // Apache Kafka shows no losses, and a migration from it has to end with equal start offsets.
            return Set.copyOf(topics);
        }
    }

    private void delete(Map<TopicPartition, Long> targets) {
        Map<TopicPartition, RecordsToDelete> gone = targets.entrySet().stream()
                .filter(target -> target.getValue() > trimmed.getOrDefault(target.getKey(), 0L))
                .collect(
                        Collectors.toMap(Map.Entry::getKey, target -> RecordsToDelete.beforeOffset(target.getValue())));
        here.admin().deleteRecords(gone).lowWatermarks().forEach((id, done) -> {
            try {
                here.cluster().get(done);
            } catch (CommandFailedException e) {
                // A topic that is only compacted cannot be trimmed. The final comparison names its start offset.
                if (!e.isCausedBy(PolicyViolationException.class)) {
                    throw e;
                }
            }
            trimmed.put(id, requireNonNull(targets.get(id)));
        });
    }

    private void reportKept(Map<TopicPartition, SourceStart> starts) {
        here.cluster()
                .offsets(here.admin(), starts.keySet(), OffsetSpec.earliest())
                .forEach((id, from) -> {
                    long to = requireNonNull(starts.get(id)).offset();
                    if (from >= to) {
                        trimmed.put(id, from);
                    } else {
                        kept.put(id, to);
                        warnings.accept(
                                "warning: this cluster keeps offsets " + from + " to " + (to - 1) + " of "
                                        + PartitionRef.name(id)
                                        + ", which the source cluster may have lost, until they expire or the source deletes later ones");
                    }
                });
    }

    /** Returns a comparison in which the kept records are no reason to fail. */
    Comparison explain(Comparison all) {
        Set<CopiedItem> longer =
                kept.keySet().stream().map(CopiedItem::partition).collect(Collectors.toSet());
        return all.expecting(
                one -> one.property().equals(Description.START)
                        && one.isSmallerInResult()
                        && longer.contains(one.item()),
                "the source may have lost the records between the two start offsets");
    }
}
