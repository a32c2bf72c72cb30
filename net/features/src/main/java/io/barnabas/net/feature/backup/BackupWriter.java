package io.barnabas.net.feature.backup;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetMarks;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.config.StoredDefaults;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.BackupFormat;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.jspecify.annotations.Nullable;

/** The writer of one metadata backup, from an image and the groups' positions. */
final class BackupWriter {

    /** Constant deletions must not prevent all backups. */
    private static final int MAX_ATTEMPTS = 5;

    /** Earlier releases take a larger backup for damaged. */
    private static final int EARLIER_MAX_BYTES = 64 << 20;

    private final MetadataImage image;
    private final GroupRecords groups;

    BackupWriter(MetadataImage image, GroupRecords groups) {
        this.image = image;
        this.groups = groups;
    }

    private Stream<TopicInfo> uploadedTopics() {
        return image.topics().values().stream()
                .filter(topic -> StorageLayout.directoryOf(image, topic).isPresent());
    }

    /** The partitions whose high watermarks belong into the backup. */
    private List<TopicPartition> uploadedPartitions() {
        return uploadedTopics()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
    }

    /** Whether a group has a position in one of these topics. */
    boolean hasPositionsIn(Set<String> topics) {
        return positions()
                .flatMap(group -> group.positions().stream())
                .anyMatch(position -> topics.contains(position.topic()));
    }

    /** A backup that is not uploaded yet. */
    record Encoded(MetadataImage image, BackupName name, Spool bytes) implements Closeable {
        @Override
        public void close() throws IOException {
            bytes.close();
        }
    }

    /**
     * Reads a backup from this node's metadata. It starts again if an uploaded topic is deleted meanwhile, since it might list
     * that topic without its positions, and so hide the backup that has them.
     *
     * @param directory for a backup that is too large for the heap
     */
    static Encoded capture(ReplicaAccess broker, MetadataQuorum quorum, long term, Path directory) throws IOException {
        for (int attempt = 1; ; attempt++) {
            long timeMs = broker.nowMs();
            BackupWriter writer = new BackupWriter(quorum.image(), quorum.groupRecords());
            Encoded backup =
                    writer.encode(term, timeMs, () -> writer.highWatermarks(new PartitionEnds(broker)), directory);
            if (attempt == MAX_ATTEMPTS
                    || writer.uploadedTopics()
                            .allMatch(topic -> quorum.image().topic(topic.id()).isPresent())) {
                return backup;
            }
            backup.close();
        }
    }

    Encoded encode(long term, long timeMs, Supplier<Map<TopicPartition, Long>> highWatermarks, Path directory)
            throws IOException {
        Spool buffer = new Spool(directory);
        try (BackupFormat.Writer writer = new BackupFormat.Writer(buffer.output(), image.clusterId(), timeMs)) {
            writer.add(new BackupEntry.Origin(image.index()));
            // An application commits after it has written, so only later high watermarks cover the output of these
            // positions.
            positions().forEach(entry -> add(writer, entry, buffer));
            entriesOf(image, highWatermarks.get()).forEach(entry -> add(writer, entry, buffer));
        } catch (IOException | RuntimeException e) {
            buffer.close();
            throw e;
        }
        return new Encoded(image, new BackupName(timeMs, term, topicsHash()), buffer);
    }

    /** A follower may be behind, so it counts only where no leader answers. */
    private Map<TopicPartition, Long> highWatermarks(PartitionEnds ends) {
        List<TopicPartition> partitions = uploadedPartitions();
        Map<TopicPartition, Long> known =
                new HashMap<>(ends.atLeaders(partitions).join());
        known.putAll(ends.of(partitions.stream()
                        .filter(partition -> !known.containsKey(partition))
                        .toList())
                .join());
        return known;
    }

    /** Returns the entries that describe an image. */
    static Stream<BackupEntry> entriesOf(MetadataImage image, Map<TopicPartition, Long> highWatermarks) {
        return Stream.<Stream<? extends BackupEntry>>of(
                        image.topics().values().stream().map(topic -> topic(image, topic, highWatermarks)),
                        image.configs().entrySet().stream().flatMap(configs -> settings(image, configs)),
                        image.security().users().entrySet().stream().flatMap(BackupWriter::credentials),
                        image.security().rules().all().map(BackupWriter::acl),
                        image.security().quotas().limits().entrySet().stream().map(BackupWriter::quota),
                        image.spaces().all().stream()
                                .map(SpaceMessages.Definition::of)
                                .map(space -> new BackupEntry.Space(
                                        space.prefix(),
                                        space.owners(),
                                        space.defaults(),
                                        space.ranges(),
                                        space.totals())))
                .flatMap(Function.identity());
    }

    /** Writes a backup, and reads it back. */
    static void upload(ObjectStore objects, Encoded backup) throws IOException {
        String key = BackupDirectory.keyOf(backup.name());
        objects.put(key, backup.bytes());
        if (checksum(PartStream.of(objects, key, backup.bytes().size()))
                != checksum(backup.bytes().open())) {
            throw new IOException(key + " was written, but the store does not return it intact");
        }
        ObjectStore.requireMarker(objects);
    }

    private static long checksum(InputStream bytes) throws IOException {
        try (CheckedInputStream checked = new CheckedInputStream(bytes, new CRC32C())) {
            checked.transferTo(OutputStream.nullOutputStream());
            return checked.getChecksum().getValue();
        }
    }

    private void add(BackupFormat.Writer writer, BackupEntry entry, Spool buffer) {
        try {
            writer.add(entry);
            // The rest is for what the compressor still holds.
            if (buffer.size() > EARLIER_MAX_BYTES - (1 << 20) && !image.has(FeatureLevels.Feature.LARGE_BACKUPS)) {
                throw new IOException("the compressed metadata is larger than " + (EARLIER_MAX_BYTES >> 20)
                        + " MB; run 'barnabas upgrade finish', or delete unused groups");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int topicsHash() {
        CRC32C hash = new CRC32C();
        for (TopicInfo topic : image.topics().values()) {
            StorageLayout.directoryOf(image, topic)
                    .ifPresent(directory ->
                            hash.update((directory + topic.partitions().size()).getBytes(StandardCharsets.UTF_8)));
        }
        return (int) hash.getValue();
    }

    private static BackupEntry.Topic topic(
            MetadataImage image, TopicInfo topic, Map<TopicPartition, Long> highWatermarks) {
        Map<Integer, Long> ends = new HashMap<>();
        for (PartitionInfo partition : topic.partitions()) {
            Optional.ofNullable(highWatermarks.get(new TopicPartition(topic.name(), partition.partition())))
                    .ifPresent(end -> ends.put(partition.partition(), end));
        }
        Map<String, String> settings = without(OffsetMarks.removedFrom(topic.configs()), StorageLayout.GENERATION);
        if (image.defaults().relaxedPairs().contains(topic.id())) {
            // In a restored topic this setting would never end.
            settings.remove(TopicConfigs.MIN_INSYNC_REPLICAS.name());
        }
        return new BackupEntry.Topic(
                topic.id().toString(),
                topic.name(),
                topic.partitions().size(),
                // A partition that is being moved has more replicas for the time.
                topic.partitions().stream()
                        .mapToInt(partition -> partition.replicas().size())
                        .min()
                        .orElse(1),
                settings,
                StorageLayout.directoryOf(image, topic).orElse(""),
                ends);
    }

    private static Map<String, String> without(Map<String, String> settings, String key) {
        Map<String, String> rest = new HashMap<>(settings);
        rest.remove(key);
        return rest;
    }

    private static Stream<BackupEntry.Settings> settings(
            MetadataImage image, Map.Entry<ConfigResource, Map<String, String>> configs) {
        Map<String, String> values = configs.getValue();
        return switch (configs.getKey()) {
            case ConfigResource.AllNodes _ -> {
                // The nodes' files may be lost together with the cluster.
                Map<String, String> all = without(values, StorageLayout.ID);
                all.keySet().removeAll(TableSetup.erasures(image).keySet());
                all.putAll(StoredDefaults.keepingMore(image.defaults()));
                yield Stream.of(new BackupEntry.Settings(BackupEntry.Settings.NODES, "", all));
            }
            case ConfigResource.Group(String id) ->
                Stream.of(new BackupEntry.Settings(BackupEntry.Settings.GROUP, id, values));
            case ConfigResource.ClientMetrics(String name) ->
                Stream.of(new BackupEntry.Settings(BackupEntry.Settings.CLIENT_METRICS, name, values));
            case ConfigResource.Node _, ConfigResource.Topic _, ConfigResource.Recovery _, ConfigResource.Storage _ ->
                Stream.empty();
        };
    }

    private static Stream<BackupEntry.Credential> credentials(Map.Entry<String, Map<String, String>> user) {
        Base64.Encoder base64 = Base64.getEncoder();
        return user.getValue().entrySet().stream().map(mechanism -> {
            ScramCredential stored = ScramCredentialUtils.credentialFromString(mechanism.getValue());
            return new BackupEntry.Credential(
                    user.getKey(),
                    mechanism.getKey(),
                    stored.iterations(),
                    base64.encodeToString(stored.salt()),
                    base64.encodeToString(stored.storedKey()),
                    base64.encodeToString(stored.serverKey()));
        });
    }

    private static BackupEntry.Acl acl(AccessRule rule) {
        AclBinding acl = AclBindings.of(rule);
        return new BackupEntry.Acl(
                acl.pattern().resourceType().name(),
                acl.pattern().patternType().name(),
                acl.pattern().name(),
                acl.entry().principal(),
                acl.entry().host(),
                acl.entry().operation().name(),
                acl.entry().permissionType().name());
    }

    private static BackupEntry.Quota quota(Map.Entry<QuotaEntity, Map<String, Double>> quota) {
        Map<String, @Nullable String> entity = new HashMap<>();
        quota.getKey().parts().forEach((type, name) -> entity.put(type, name.orElse(null)));
        return new BackupEntry.Quota(entity, quota.getValue());
    }

    private Stream<BackupEntry.Group> positions() {
        return IntStream.range(0, GroupShards.COUNT)
                .boxed()
                .flatMap(shard -> groups.groupsWithPositions(shard).stream())
                .flatMap(this::positions);
    }

    private Stream<BackupEntry.Group> positions(String group) {
        List<BackupEntry.Position> committed = groups.offsets(group).stream()
                .filter(offset -> image.topic(offset.topicId()).isPresent())
                .map(offset -> new BackupEntry.Position(
                        offset.topic(), offset.partition(), offset.offset(), offset.metadata()))
                .toList();
        List<BackupEntry.Position> shared = groups.progress(group).stream()
                .filter(progress -> progress.startOffset() >= 0
                        && image.topic(progress.topic()).isPresent())
                .map(progress ->
                        new BackupEntry.Position(progress.topic(), progress.partition(), progress.startOffset(), ""))
                .toList();
        return Stream.of(new BackupEntry.Group(group, false, committed), new BackupEntry.Group(group, true, shared))
                .filter(entry -> !entry.positions().isEmpty());
    }
}
