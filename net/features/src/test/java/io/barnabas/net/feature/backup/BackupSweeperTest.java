package io.barnabas.net.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.BackupFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSweeperTest {

    private static final long WEEK = Duration.ofDays(7).toMillis();
    private static final TopicInfo TOPIC = new TopicInfo(
            UUID.randomUUID(),
            "t",
            List.of(new PartitionInfo(0, List.of(1), 1, 0)),
            Map.of("remote.storage.enable", "true"));
    private static final MetadataImage WITH = MetadataImage.EMPTY.withTopic(TOPIC);
    private static final MetadataImage DELETED =
            WITH.withFeatureLevel(FeatureLevels.NEWEST).withTopicDeleted(TOPIC);
    private static final String DIRECTORY =
            StorageLayout.directoryOf(WITH, TOPIC).orElseThrow();

    @TempDir
    private Path root;

    private ObjectStore objects;
    private BackupSweeper sweeper;
    private long nowMs = 10 * WEEK;
    /** The images of the next barriers; the last one stays. */
    private final Deque<MetadataImage> images = new ArrayDeque<>();

    @BeforeEach
    void fill() throws IOException {
        objects = StorageUrl.parse(root.toString()).open();
        for (String key : List.of(ObjectStore.MARKER, DIRECTORY + "0/manifest", "topics/t/notes/mine")) {
            objects.put(key, ObjectStore.Content.of(new byte[1]));
        }
        sweeper = new BackupSweeper(objects, () -> images.size() > 1 ? images.remove() : images.element(), () -> nowMs);
    }

    private void sweep(long laterMs, MetadataImage... next) throws IOException {
        nowMs += laterMs;
        images.clear();
        images.addAll(List.of(next));
        sweeper.sweep();
    }

    private BackupName backup(int topicsHash, BackupEntry... entries) throws IOException {
        BackupName name = new BackupName(topicsHash, 1, topicsHash);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (BackupFormat.Writer writer = new BackupFormat.Writer(bytes, "c", name.timeMs())) {
            for (BackupEntry entry : entries) {
                writer.add(entry);
            }
        }
        objects.put(BackupDirectory.keyOf(name), ObjectStore.Content.of(bytes.toByteArray()));
        return name;
    }

    @Test
    void aDeletedTopicAndItsLastBackupGoARetentionAfterItWasNoticed() throws IOException {
        BackupEntry topic = new BackupEntry.Topic("i", "t", 1, 1, Map.of(), DIRECTORY, Map.of());
        backup(1, topic);
        BackupName last = backup(2, topic);
        BackupName newest = backup(3);

        sweep(0, DELETED);
        sweep(WEEK - 1, DELETED);
        assertThat(root.resolve(DIRECTORY)).exists();
        assertThat(new BackupDirectory(objects).names()).containsExactly(last, newest);

        sweep(1, DELETED);
        assertThat(root.resolve(DIRECTORY)).doesNotExist();
        assertThat(new BackupDirectory(objects).names()).containsExactly(newest);
        assertThat(objects.list("deleted/")).isEmpty();
        assertThat(root.resolve("topics/t/notes/mine")).exists();
    }

    @Test
    void aDirectoryStaysWithItsLastBackupUntilItsTopicIsKnownToBeDeleted() throws IOException {
        MetadataImage unlisted = MetadataImage.EMPTY.withFeatureLevel(FeatureLevels.NEWEST);
        BackupName last = backup(1, new BackupEntry.Topic("i", "t", 1, 1, Map.of(), DIRECTORY, Map.of()));
        backup(2);
        sweep(0, unlisted);
        sweep(2 * WEEK, unlisted);
        assertThat(sweeper.kept(unlisted)).containsExactly(DIRECTORY);
        assertThat(sweeper.kept(unlisted.withTopicDeleted(TOPIC))).isEmpty();
        sweep(0, unlisted.withTopicDeleted(TOPIC));

        assertThat(root.resolve(DIRECTORY)).exists();
        assertThat(new BackupDirectory(objects).names()).contains(last);

        // The metadata remembers only the latest deletions.
        sweep(WEEK, unlisted);

        assertThat(root.resolve(DIRECTORY)).doesNotExist();
    }

    @Test
    void aDirectoryStaysWhenTheMetadataHasLostThatItsTopicIsTiered() throws IOException {
        MetadataImage older = WITH.withTopic(new TopicInfo(TOPIC.id(), "t", TOPIC.partitions(), Map.of()));
        sweep(0, older);
        sweep(WEEK, older);

        assertThat(root.resolve(DIRECTORY)).exists();
    }

    @Test
    void nothingIsDeletedUntilTheSettingsAreConfirmed() throws IOException {
        List<BackupName> all = List.of(backup(1), backup(2));
        sweep(0, DeletionHold.untilConfirmed(DELETED));
        sweep(2 * WEEK, DeletionHold.untilConfirmed(DELETED));
        assertThat(root.resolve(DIRECTORY)).exists();
        assertThat(new BackupDirectory(objects).names()).isEqualTo(all);

        sweep(0, DELETED);
        assertThat(root.resolve(DIRECTORY)).doesNotExist();
        assertThat(new BackupDirectory(objects).names()).containsExactly(all.getLast());
    }

    @Test
    void anImageFromBeforeTheListingCondemnsNothing() throws IOException {
        sweep(0, DELETED, WITH);

        assertThat(objects.list("deleted/")).isEmpty();
    }

    @Test
    void anOldGenerationGoesThoughItsTopicLives() throws IOException {
        TopicInfo again = new TopicInfo(
                TOPIC.id(),
                "t",
                TOPIC.partitions(),
                Map.of("remote.storage.enable", "true", StorageLayout.GENERATION, "9"));
        MetadataImage later = WITH.withTopic(again);
        String live = StorageLayout.directoryOf(later, again).orElseThrow();
        sweep(0, WITH);
        objects.put(live + "0/manifest", ObjectStore.Content.of(new byte[1]));

        sweep(1, later);
        sweep(WEEK, later);

        assertThat(root.resolve(DIRECTORY)).doesNotExist();
        assertThat(root.resolve(live)).exists();
    }

    @Test
    void aRetentionThatIsRaisedInTheLastMomentHolds() throws IOException {
        MetadataImage raised = DELETED.withConfigs(
                new ConfigResource.AllNodes(), Map.of("storage.backup.retention.ms", Long.toString(2 * WEEK)));
        sweep(0, DELETED);

        sweep(WEEK, DELETED, DELETED, raised);

        assertThat(root.resolve(DIRECTORY)).exists();
    }

    @Test
    void nothingHappensWithoutTheClustersMarker() throws IOException {
        objects.delete(List.of(ObjectStore.MARKER));

        assertThatThrownBy(() -> sweep(0, DELETED)).hasMessageContaining("must be mounted");
        assertThat(objects.list("deleted/")).isEmpty();
    }

    @Test
    void olderBackupsStayWhileTheNewestIsDamaged() throws IOException {
        BackupName intact = backup(1);
        BackupName damaged = backup(2);
        Files.write(root.resolve(BackupDirectory.keyOf(damaged)), new byte[9]);

        sweep(0, WITH);
        assertThat(new BackupDirectory(objects).names()).containsExactly(intact, damaged);

        BackupName newest = backup(3);
        sweep(0, WITH);
        assertThat(new BackupDirectory(objects).names()).containsExactly(newest);
    }
}
