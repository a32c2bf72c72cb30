package io.barnabas.net.feature.backup.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.broker.objectstore.StorageUrl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetryingStoreTest {

    @TempDir
    private Path root;

    @Test
    void anEmptyMountPointIsWaitedForAndAShortObjectIsNot() throws IOException {
        ObjectStore store = StorageUrl.parse(root.toString()).open();
        List<String> causes = new ArrayList<>();
        RetryingStore retrying = new RetryingStore(store, (cause, _, _) -> {
            causes.add(cause.getMessage());
            try {
                store.put(ObjectStore.MARKER, ObjectStore.Content.of(new byte[1]));
                store.put("a/object", ObjectStore.Content.of(new byte[] {1, 2, 3}));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            return Optional.of(Duration.ZERO).filter(_ -> causes.size() < 3);
        });
        ByteArrayOutputStream read = new ByteArrayOutputStream();

        retrying.read("a/object", 1, 2, read);

        assertThat(read.toByteArray()).containsExactly(2, 3);
        assertThatThrownBy(() -> retrying.read("a/object", 1, 3, read)).isInstanceOf(NoSuchFileException.class);
        assertThat(causes).singleElement().asString().contains("is the directory mounted?");
    }

    @Test
    void aDownloadThatMissesEveryDeadlineGoesOnWhereItWas() throws IOException {
        byte[] content = new byte[1_000_000];
        new SplittableRandom(1).nextBytes(content);
        Files.write(root.resolve("object"), content);
        ObjectStore slow = new ObservedStore(StorageUrl.parse(root.toString()).open()) {
            @Override
            public void read(String key, long position, long length, OutputStream into) throws IOException {
                super.read(key, position, Math.min(length, 70_000), into);
                throw new IOException("the store did not respond within 31 s");
            }
        };
        ByteArrayOutputStream read = new ByteArrayOutputStream();

        new RetryingStore(slow, (_, attempts, _) -> Optional.of(Duration.ZERO).filter(_ -> attempts < 2))
                .read("object", 5, content.length - 5, read);

        assertThat(read.toByteArray()).isEqualTo(Arrays.copyOfRange(content, 5, content.length));
    }

    @Test
    void aDownloadThatOnlyTricklesIsGivenUp() throws IOException {
        Files.write(root.resolve("object"), new byte[100]);
        ObjectStore trickling =
                new ObservedStore(StorageUrl.parse(root.toString()).open()) {
                    @Override
                    public void read(String key, long position, long length, OutputStream into) throws IOException {
                        into.write(0);
                        throw new IOException("the server is overloaded");
                    }
                };
        RetryingStore retrying = new RetryingStore(
                trickling, (_, attempts, _) -> Optional.of(Duration.ZERO).filter(_ -> attempts < 3));

        assertThatThrownBy(() -> retrying.read("object", 0, 100, new ByteArrayOutputStream()))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("overloaded");
    }

    @Test
    void givingUpIsNotTakenForDamage() {
        RetryingStore retrying = new RetryingStore(
                StorageUrl.parse(root.resolve("away").toString()).open(), (_, _, _) -> Optional.empty());

        assertThatThrownBy(() -> retrying.read("a", 0, 1, new ByteArrayOutputStream()))
                .isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void anotherClustersDirectoryIsNotTakenForOneThatHasLostItsObjects() throws IOException {
        Files.writeString(root.resolve(ObjectStore.MARKER), "{\"clusterId\":\"one\"}");
        StoredCluster cluster = BackupStore.open(StorageUrl.parse(root.toString()), (_, _, _) -> Optional.empty())
                .clusters()
                .getFirst();
        assertThat(cluster.topicNames()).isEmpty();

        Files.writeString(root.resolve(ObjectStore.MARKER), "{\"clusterId\":\"another\"}");

        assertThatThrownBy(cluster::topicNames).hasMessageContaining("has changed");
    }

    @Test
    void aMountThatReturnsBeforeTheMarkerIsCheckedHasLostNothing() throws IOException {
        ObjectStore store = StorageUrl.parse(root.toString()).open();
        RetryingStore retrying = new RetryingStore(store, (_, _, _) -> Optional.empty(), _ -> {
            Files.writeString(root.resolve("manifest"), "back");
            return true;
        });

        assertThat(retrying.get("manifest")).isPresent();
    }
}
