package io.barnabas.net.broker.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.RemoteBytes;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PagedSegments;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TieredLogState;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cluster's directory in a store: who creates it, and when a copy of it is whole. */
class ClusterDirectoryTest {
    private static final SegmentName NAME = new SegmentName(0, 10, 0, 1);

    @TempDir
    Path root;

    @Test
    void aNodeWritesNothingIntoAnEmptyMountPoint() throws IOException {
        MetadataImage image = MetadataImage.EMPTY
                .withConfigs(
                        new ConfigResource.AllNodes(), Map.of("storage.url", root.toString(), StorageLayout.ID, "id"))
                .withIndex(1);
        ObjectStore objects = new ClusterStorage().at(image).orElseThrow();

        assertThatThrownBy(() -> objects.put("topics/t/a", ObjectStore.Content.of(new byte[1])))
                .hasMessageContaining("mounted");
        assertThatThrownBy(() -> objects.replace("topics/t/b", Optional.empty(), new byte[1]))
                .hasMessageContaining("mounted");
        assertThatThrownBy(() -> objects.list("topics/")).hasMessageContaining("mounted");
        assertThat(root).isEmptyDirectory();

        Files.createDirectory(root.resolve("id"));
        objects.put("topics/t/a", ObjectStore.Content.of(new byte[1]));
        assertThat(root.resolve("id/topics/t/a")).exists();
    }

    private MetadataImage withSchemas(TieredLogState state, Map<String, String> configs) {
        PartitionInfo partition = new PartitionInfo(0, List.of(1), 1, 0).withTiered(state);
        return MetadataImage.EMPTY
                .withFeatureLevel(5)
                .withConfigs(
                        new ConfigResource.AllNodes(), Map.of("storage.url", root + "/old", StorageLayout.ID, "id"))
                .withTopic(new TopicInfo(new UUID(1, 1), "_schemas", List.of(partition), configs));
    }

    @ParameterizedTest
    @CsvSource({
        "id.0, false, false, true",
        "'', true, false, true",
        "id.0, false, true, false",
        "'', false, false, false",
        "earlier.0, false, false, false"
    })
    void theStoreIsKeptWhileItHasTheOnlyCopyOfTheSchemas(
            String directory, boolean needsRepair, boolean isGivenUp, boolean isKept) throws IOException {
        MetadataImage image = withSchemas(
                new TieredLogState(directory, 0, needsRepair), Map.of("remote.log.delete.on.disable", "" + isGivenUp));
        ConfigResource nodes = new ConfigResource.AllNodes();
        for (MetadataCommand.AlterConfigs change : List.of(
                new MetadataCommand.AlterConfigs(nodes, Map.of(), List.of("storage.url")),
                new MetadataCommand.AlterConfigs(
                        nodes, Map.of("storage.url", root.toUri().toString()), List.of()))) {
            if (isKept) {
                assertThatThrownBy(() -> StorageSetup.prepare(image, change, _ -> new TreeMap<>(), true))
                        .hasMessageContainingAll("'_schemas' has records", "remote.log.delete.on.disable=true");
            } else {
                assertThat(StorageSetup.prepare(image, change, _ -> new TreeMap<>(), true)
                                .unset())
                        .isEqualTo(change.unset());
            }
        }
    }

    @Test
    void aCopyNeedsThePagesOfItsManifest() throws IOException {
        ObjectStore store = new DirectoryStore(root);
        StoredPartition original = StoredPartition.of(store, "old/", 0);
        StoredPartition copy = StoredPartition.of(store, "new/", 0);
        PagedSegments segments = PagedSegments.of(LongStream.range(0, 2 * PagedSegments.PAGE_SIZE)
                .mapToObj(i -> new RemoteSegment(NAME, i, i + 1, 90, 10, 1, 0))
                .toList());
        byte[] manifest = RemoteBytes.withPagesIn(
                original, Manifest.empty(0).withSegments(segments).stamped(0, 1, 0, false));
        List<ObjectStore.Listed> pages = store.list("old/0/");
        store.put(ObjectStore.MARKER, ObjectStore.Content.of(new byte[1]));
        for (String directory : List.of("old/0/", "new/0/")) {
            store.put(directory + NAME, ObjectStore.Content.of(new byte[100]));
            store.put(directory + "manifest", ObjectStore.Content.of(manifest));
        }

        assertThat(pages).hasSize(2);
        for (ObjectStore.Listed page : pages) {
            assertThat(CopyCheck.difference(original, copy).orElseThrow()).endsWith(".page is missing or unreadable");
            Files.copy(root.resolve("old/0/" + page.name()), root.resolve("new/0/" + page.name()));
        }
        assertThat(CopyCheck.difference(original, copy)).isEmpty();
    }

    @Test
    void aCopyIsWholeWithEachSegmentInItsSizeAndTheManifest() throws IOException {
        ObjectStore store = new DirectoryStore(root);
        StoredPartition original = StoredPartition.of(store, "old/", 0);
        StoredPartition copy = StoredPartition.of(store, "new/", 0);
        assertThat(CopyCheck.difference(original, copy)).isEmpty();

        byte[] manifest =
                RemoteBytes.of(Manifest.empty(0).with(new RemoteSegment(NAME, 0, 10, 90, 10, 1, 0), List.of()));
        store.put("old/0/" + NAME, ObjectStore.Content.of(new byte[100]));
        store.put("old/0/manifest", ObjectStore.Content.of(manifest));
        assertThat(CopyCheck.difference(original, copy)).contains("new/0/" + NAME + " is missing");

        store.put("new/0/" + NAME, ObjectStore.Content.of(new byte[99]));
        assertThat(CopyCheck.difference(original, copy)).contains("new/0/" + NAME + " has 99 bytes instead of 100");

        Files.write(root.resolve("new/0/" + NAME), new byte[100]);
        assertThat(CopyCheck.difference(original, copy)).contains("new/0/manifest is missing");

        store.put("new/0/manifest", ObjectStore.Content.of(manifest));
        assertThat(CopyCheck.difference(original, copy)).isEmpty();
    }
}
