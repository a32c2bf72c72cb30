package io.barnabas.cli.restore;

import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.feature.backup.read.Gap;
import io.barnabas.net.feature.backup.read.PartitionBackup;
import io.barnabas.net.feature.backup.read.StoredTopic;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.schema.rules.SchemaIds;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/**
 * The schema ids of restored records. The target's registry must never give one of them to a second schema, even if the backup
 * lacks its registration: consumers would then decode old records with the wrong schema, often without an error. So such ids are
 * reserved before the topics are opened. If the registry is not restored, it is compared with the backup's for those ids.
 */
final class RestoredSchemaIds {

    private static final TopicPartition REGISTRY = new TopicPartition(RestorePlan.SCHEMAS, 0);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    private static final int REPLICAS = 3;

    private final RestorePlan plan;
    private final Notes notes;
    private final NavigableMap<Integer, String> used;
    private final Optional<RestorePlan.Topic> restored;
    private final SchemaIds source = new SchemaIds();
    private final Map<String, Integer> toReserve = new HashMap<>();
    private Optional<StoredTopic> stored = Optional.empty();

    /** @param used the numbers that look like ids in the restored records, each with a topic that has it */
    RestoredSchemaIds(RestorePlan plan, NavigableMap<Integer, String> used, Notes notes) {
        this.plan = plan;
        this.notes = notes;
        this.used = used;
        this.restored =
                plan.topics().stream().filter(RestorePlan.Topic::isRegistry).findFirst();
        try {
            if (restored.isPresent() || !used.isEmpty()) {
                readSource();
            }
        } catch (IOException e) {
            throw new CommandFailedException(
                    "the backup of " + RestorePlan.SCHEMAS + " cannot be read: " + Failures.line(e), e);
        }
    }

    /** Reads the registry to its end also for {@code --until}: the ids that it gave later stay taken. */
    private void readSource() throws IOException {
        stored = restored.map(RestorePlan.Topic::stored).filter(StoredTopic::isUploaded);
        List<String> directories =
                stored.isPresent() || !plan.source().topicNames().contains(RestorePlan.SCHEMAS)
                        ? List.of()
                        : plan.source().directoriesOf(RestorePlan.SCHEMAS);
        if (!directories.isEmpty()) {
            stored = Optional.of(plan.source().topic(directories, Long.MAX_VALUE, _ -> false, _ -> {}));
        }
        long missing = 0;
        if (stored.isPresent()) {
            PartitionBackup backup = plan.source().partition(stored.get(), 0, OptionalLong.empty());
            try (PartitionBackup.Reader reader = backup.reader(0)) {
                for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
                    for (Record record :
                            MemoryRecords.readableRecords(next.get().batches()).records()) {
                        if (record.hasKey()) {
                            source.apply(Utils.toArray(record.key()), Utils.toNullableArray(record.value()));
                        }
                    }
                }
            }
            // Each missing record has given one id at most. A registry that comes alone may serve topics that are not
            // read here.
            missing = backup.gaps().stream()
                            .mapToLong(gap -> gap.to() == Gap.UNKNOWN ? SchemaIds.MARGIN : gap.to() - gap.from())
                            .sum()
                    + (backup.isRebuilt() || plan.cluster().isEmpty() ? SchemaIds.MARGIN : 0);
        }
        if (restored.isPresent()) {
            toReserve.putAll(source.highestAfter(missing));
        }
        if (stored.isPresent() || plan.cluster().isPresent()) {
            source.highestAmong(used.navigableKeySet())
                    .forEach((context, id) -> toReserve.merge(context, id, Math::max));
        }
    }

    /** Notes the ids in records that the backup has no schema for. */
    void noteUnknownIds() {
        int highest = toReserve.values().stream().reduce(0, Math::max);
        if (highest > source.highest()) {
            Map<Integer, String> unknown = used.subMap(source.highest(), false, highest, true);
            if (!unknown.isEmpty()) {
                notes.add("warning: records of " + Notes.named(Set.copyOf(unknown.values()))
                        + " appear to use schema ids whose registrations are not in the backup: "
                        + Notes.named(
                                unknown.keySet().stream().map(String::valueOf).toList())
                        + ". They cannot be decoded until their schemas are imported with these ids");
            }
        }
    }

    /**
     * Reserves the ids in the target, and returns how its registry differs from the backup's for the ids in the records.
     *
     * @param copy empty in a dry run, which reserves nothing
     */
    Comparison protect(TargetCluster target, Optional<RecordCopy> copy) {
        Description expected = new Description();
        Description found = new Description();
        Uuid topicId = target.topicIds().get(RestorePlan.SCHEMAS);
        if (toReserve.isEmpty() || (restored.isEmpty() && topicId != null && isSource(topicId))) {
            return Comparison.of(expected, found);
        }
        noteUnknownIds();
        boolean isRestored = restored.isPresent() || plan.cluster().isPresent();
        try {
            boolean exists = topicId != null || (restored.isPresent() && copy.isPresent());
            long end = exists ? endOffset(target) : 0;
            SchemaIds present = end == 0 ? new SchemaIds() : target.retries().call(() -> read(target, end));
            if (!isRestored) {
                describe(source, expected);
                describe(present, found);
            }
            // An empty registry is left empty, so that the backup's can still be restored into it.
            if (copy.isPresent() && (isRestored || end > 0)) {
                reserve(present.unreserved(toReserve), exists, end, target, copy.get());
            }
        } catch (CommandFailedException e) {
            if (isRestored) {
                throw e;
            }
            e.rethrowUnlessRefusal();
            notes.failed("the schema ids in the records cannot be compared with the registry and reserved: "
                    + e.getMessage());
        }
        Comparison comparison = Comparison.of(expected, found);
        if (!comparison.isEqual()) {
            notes.add("the records use schemas that this cluster's registry does not have under the same"
                    + " ids; while the registry is empty, a restore with --cluster "
                    + plan.source().id() + " --topic " + RestorePlan.SCHEMAS + " restores them");
        }
        return comparison;
    }

    private boolean isSource(Uuid topicId) {
        return stored.filter(topic -> topic.hasId(topicId)).isPresent();
    }

    private void describe(SchemaIds registry, Description into) {
        registry.schemas().forEach((id, guid) -> {
            if (used.containsKey(id.id())) {
                into.put(new CopiedItem(CopiedItem.Kind.SCHEMA, id.toString()), "GUID", guid);
            }
        });
    }

    private static long endOffset(TargetCluster target) {
        return Objects.requireNonNull(target.endOffsets(List.of(REGISTRY)).get(REGISTRY));
    }

    private static SchemaIds read(TargetCluster target, long end) {
        SchemaIds ids = new SchemaIds();
        long deadlineNs = System.nanoTime() + READ_TIMEOUT.toNanos();
        try (Consumer<byte[], byte[]> consumer =
                target.cluster().consumer(Map.of(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20))) {
            consumer.assign(List.of(REGISTRY));
            consumer.seekToBeginning(List.of(REGISTRY));
            while (consumer.position(REGISTRY) < end) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new TimeoutException("timed out reading its records");
                }
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    if (record.key() != null) {
                        ids.apply(record.key(), record.value());
                    }
                }
            }
        } catch (KafkaException e) {
            throw new CommandFailedException(RestorePlan.SCHEMAS + " cannot be read: " + Failures.line(e), e);
        }
        return ids;
    }

    private void reserve(Map<String, Integer> ids, boolean exists, long end, TargetCluster target, RecordCopy copy) {
        if (ids.isEmpty()) {
            return;
        }
        if (!exists) {
            NewTopic topic = new NewTopic(RestorePlan.SCHEMAS, 1, (short)
                            Math.min(REPLICAS, target.nodes().size()))
                    .configs(Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT));
            target.ask(admin -> admin.createTopics(List.of(topic)).all());
        }
        long nowMs = System.currentTimeMillis();
        SimpleRecord[] records = ids.entrySet().stream()
                .map(id -> SchemaIds.reservation(id.getKey(), id.getValue()))
                .map(change -> new SimpleRecord(nowMs, change.key(), change.value()))
                .toArray(SimpleRecord[]::new);
        boolean isCopy = restored.isPresent()
                && target.settingsOf(RestorePlan.SCHEMAS::equals).values().stream()
                        .anyMatch(settings -> settings.containsKey(Copies.FOLLOWS));
        copy.append(
                REGISTRY,
                isCopy
                        ? CopiedBatches.of(
                                MemoryRecords.withRecords(end, Compression.NONE, records)
                                        .buffer(),
                                List.of(),
                                end)
                        : new CopiedBatches(
                                MemoryRecords.withRecords(Compression.NONE, records)
                                        .buffer(),
                                end));
        notes.add("restored records may use schema ids that the registry does not know, so the registry"
                + " skips all ids up to "
                + ids.entrySet().stream()
                        .map(id -> new SchemaIds.Id(id.getKey(), id.getValue()).toString())
                        .collect(Collectors.joining(", ")));
    }
}
