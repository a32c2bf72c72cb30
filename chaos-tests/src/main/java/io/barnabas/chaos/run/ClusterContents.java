package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.Endpoint;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.net.common.text.Causes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The contents of a cluster's tiered topics as clients see them: a checksum of each committed record, and the groups'
 * positions.
 */
final class ClusterContents {
    private static final Duration READING = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(200);

    /** One partition's records, in the order of their offsets. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Log(long[] offsets, long[] checksums) {
        /** Returns the number of records before an offset. */
        int before(long offset) {
            int found = Arrays.binarySearch(offsets, offset);
            return found >= 0 ? found : -found - 1;
        }
    }

    private record Position(String group, TopicPartition partition) {}

    private final Map<TopicPartition, Log> logs = new HashMap<>();
    private final Map<Position, Long> positions = new HashMap<>();

    private ClusterContents() {}

    /** Reads the contents while no client writes. On a compacted topic only the newest record of each key counts. */
    static ClusterContents read(Admin admin, String bootstrap, List<TopicPartition> partitions) {
        ClusterContents contents = new ClusterContents();
        Set<String> compacted = compacted(admin, partitions);
        Map<TopicPartition, LogBuilder> builders = new HashMap<>();
        partitions.forEach(partition -> builders.put(partition, new LogBuilder(compacted.contains(partition.topic()))));
        Map<String, Object> config = Map.of(
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                "read_committed",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "none",
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false);
        KafkaClients kafka = new KafkaClients(Endpoint.plaintext(bootstrap), ClientProfile.DEFAULT);
        try (KafkaConsumer<byte[], byte[]> consumer =
                kafka.consumer(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            consumer.beginningOffsets(partitions).forEach(consumer::seek);
            Map<TopicPartition, Long> unread = new HashMap<>(consumer.endOffsets(partitions));
            long deadline = System.nanoTime() + READING.toNanos();
            while (!unread.isEmpty()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(unread.keySet() + " could not be read within " + READING);
                }
                ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
                builders.forEach(
                        (partition, builder) -> polled.records(partition).forEach(builder::add));
                unread.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
            }
        } catch (KafkaException e) {
            throw new IllegalStateException("the tiered topics cannot be read: " + Causes.message(e), e);
        }
        builders.forEach((partition, builder) -> contents.logs.put(partition, builder.build()));
        TieredTopics.get(admin.listGroups().all()).forEach(group -> contents.readPositions(admin, group));
        return contents;
    }

    private static Set<String> compacted(Admin admin, List<TopicPartition> partitions) {
        Set<ConfigResource> topics = partitions.stream()
                .map(partition -> new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()))
                .collect(Collectors.toSet());
        return TieredTopics.get(admin.describeConfigs(topics).all()).entrySet().stream()
                .filter(topic -> topic.getValue()
                        .get(TopicConfig.CLEANUP_POLICY_CONFIG)
                        .value()
                        .contains(TopicConfig.CLEANUP_POLICY_COMPACT))
                .map(topic -> topic.getKey().name())
                .collect(Collectors.toSet());
    }

    private void readPositions(Admin admin, GroupListing group) {
        String id = group.groupId();
        if (group.type().equals(Optional.of(GroupType.SHARE))) {
            TieredTopics.get(admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo(id))
                    .forEach((partition, info) -> note(id, partition, info == null ? -1 : info.startOffset()));
        } else {
            TieredTopics.get(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata())
                    .forEach((partition, offset) -> note(id, partition, offset == null ? -1 : offset.offset()));
        }
    }

    private void note(String group, TopicPartition partition, long offset) {
        if (offset >= 0 && logs.containsKey(partition)) {
            positions.put(new Position(group, partition), offset);
        }
    }

    /** Reports the first difference in each partition. */
    void compareRecords(ClusterContents restored, Findings findings) {
        logs.forEach((partition, log) -> {
            Log other = Objects.requireNonNull(restored.logs.get(partition));
            findings.checked(log.offsets().length);
            int at = Arrays.mismatch(log.checksums(), other.checksums());
            if (at >= 0) {
                long offset = (at < log.offsets().length ? log : other).offsets()[at];
                findings.broken(
                        partition + " had " + log.offsets().length + " records and has " + other.offsets().length
                                + ", which differ from offset " + offset + " on",
                        Place.of(partition, offset));
            }
        });
    }

    /**
     * Two positions are equal when they lead to the same record, since a restore leaves out aborted records and
     * transaction markers.
     */
    void comparePositions(ClusterContents restored, Findings findings) {
        Set<Position> all = new HashSet<>(positions.keySet());
        all.addAll(restored.positions.keySet());
        for (Position position : all) {
            Log log = Objects.requireNonNull(logs.get(position.partition()));
            Long was = positions.get(position);
            Long is = restored.positions.get(position);
            findings.checked();
            if (was == null || is == null || log.before(was) != log.before(is)) {
                findings.broken(
                        "group " + position.group() + " was at " + was + " in " + position.partition() + " and is at "
                                + is,
                        Place.of(position.group()));
            }
        }
    }

    private static final class LogBuilder {
        private final boolean isCompacted;
        private final LongStream.Builder offsets = LongStream.builder();
        private final LongStream.Builder checksums = LongStream.builder();
        private final SequencedMap<ByteBuffer, ConsumerRecord<byte[], byte[]>> newest = new LinkedHashMap<>();

        LogBuilder(boolean isCompacted) {
            this.isCompacted = isCompacted;
        }

        void add(ConsumerRecord<byte[], byte[]> record) {
            if (isCompacted) {
                newest.putLast(ByteBuffer.wrap(record.key()), record);
            } else {
                keep(record);
            }
        }

        private void keep(ConsumerRecord<byte[], byte[]> record) {
            CRC32C crc = new CRC32C();
            crc.update(ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(record.offset())
                    .putLong(record.timestamp())
                    .flip());
            Stream.of(record.key(), record.value()).filter(Objects::nonNull).forEach(crc::update);
            record.headers().forEach(header -> crc.update(header.value()));
            offsets.add(record.offset());
            checksums.add(crc.getValue());
        }

        Log build() {
            newest.values().forEach(this::keep);
            return new Log(offsets.build().toArray(), checksums.build().toArray());
        }
    }
}
