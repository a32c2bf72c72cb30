package io.barnabas.net.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup of several parts is never in the heap as a whole. {@code -Dbackup.groups=N} makes it N times 30 KB large. */
class LargeBackupTest {

    private static final int GROUPS = Integer.getInteger("backup.groups", 160);
    private static final TopicInfo TOPIC =
            new TopicInfo(new UUID(1, 1), "t", List.of(new PartitionInfo(0, List.of(1), 1, 0)), Map.of());

    @TempDir
    private static Path root;

    @TempDir
    private static Path scratch;

    private static ObjectStore objects;
    private static BackupName name;

    @BeforeAll
    static void write() throws IOException {
        objects = StorageUrl.parse(root.toString()).open();
        objects.put(ObjectStore.MARKER, ObjectStore.Content.of(new byte[1]));
        GroupRecords records = fake(GroupRecords.class, (_, method, arguments) -> switch (method.getName()) {
            case "groupsWithPositions" ->
                IntStream.range(0, GROUPS)
                        .mapToObj(group -> "g" + group)
                        .filter(group -> arguments[0].equals(GroupShards.of(group)))
                        .collect(Collectors.toCollection(TreeSet::new));
            case "offsets" -> List.of(offsetOf((String) arguments[0]));
            default -> List.of();
        });
        MetadataImage image =
                MetadataImage.EMPTY.withFeatureLevel(FeatureLevels.NEWEST).withTopic(TOPIC);
        try (BackupWriter.Encoded backup = new BackupWriter(image, records).encode(1, 1, Map::of, scratch)) {
            assertThat(backup.bytes().size()).isGreaterThan(GROUPS * 30_000L);
            assertThat(scratch).as("a kill would leave no file").isEmptyDirectory();
            BackupWriter.upload(inParts(Long.MAX_VALUE), backup);
            name = backup.name();
        }
    }

    private static GroupRecord.CommittedOffset offsetOf(String group) {
        byte[] noise = new byte[30_000];
        new SplittableRandom(group.hashCode()).nextBytes(noise);
        return new GroupRecord.CommittedOffset(
                group, TOPIC.id(), "t", 0, 7, 0, Base64.getEncoder().encodeToString(noise), 0, Optional.empty());
    }

    /** Returns the store, which serves only parts of the backup, and only those before a position. */
    private static ObjectStore inParts(long failsAt) {
        return fake(ObjectStore.class, (_, method, arguments) -> {
            if (method.getName().equals("get")) {
                assertThat(arguments[0]).isEqualTo(ObjectStore.MARKER);
            }
            if (method.getName().equals("read")) {
                assertThat((long) arguments[2]).isLessThanOrEqualTo(PartStream.PART_BYTES);
                if ((long) arguments[1] >= failsAt) {
                    throw new IOException("the store is away");
                }
            }
            return method.invoke(objects, arguments);
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Optional<MetadataBackup> read(long failsAt) throws IOException {
        return new BackupDirectory(inParts(failsAt)).firstIntact(List.of(name), _ -> {});
    }

    @Test
    void allGroupsAreReadAndFoundAlsoAfterTheBackupIsDeleted() throws IOException {
        MetadataBackup backup = read(Long.MAX_VALUE).orElseThrow();
        assertThat(backup.all(BackupEntry.Topic.class)).hasSize(1);
        backup.download();
        Path object = root.resolve(BackupDirectory.keyOf(name));
        Path away = Files.move(object, root.resolve("away"));
        try {
            List<String> ids = new ArrayList<>();
            backup.forEachGroup(group -> {
                assertThat(group.positions().getFirst().metadata())
                        .isEqualTo(offsetOf(group.id()).metadata());
                ids.add(group.id());
            });
            assertThat(ids).hasSize(GROUPS);

            MetadataBackup.GroupSearch search = backup.search();
            List<String> found = new ArrayList<>();
            search.find(Set.of(ids.get(1), ids.get(3)), group -> found.add(group.id()));
            search.find(Set.of(ids.get(4)), group -> found.add(group.id()));
            search.find(Set.of(ids.get(2), "unknown"), group -> found.add(group.id()));
            assertThat(found).containsExactly(ids.get(1), ids.get(3), ids.get(4), ids.get(2));
        } finally {
            Files.move(away, object);
        }
    }

    @Test
    void aStoreThatFailsInTheMiddleDoesNotMakeTheBackupCountAsDamaged() {
        assertThatThrownBy(() -> read(1)).hasMessage("the store is away");
    }
}
