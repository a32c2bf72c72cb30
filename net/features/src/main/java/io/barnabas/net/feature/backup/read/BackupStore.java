package io.barnabas.net.feature.backup.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.broker.objectstore.PrefixedStore;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.feature.backup.BackupDirectory;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The clusters that have a directory at a storage URL.
 *
 * @param root the {@code storage.url} that they were given; empty when the URL names a cluster's directory that was renamed
 * @param clusters oldest first
 */
public record BackupStore(Optional<StorageUrl> root, List<StoredCluster> clusters) {

    private static final Pattern STORAGE_ID = Pattern.compile("\\d{8}-[0-9a-f]{8}");
    private static final Set<String> CONTENTS = Set.of("metadata/", StorageLayout.TOPICS);

    /**
     * Finds the clusters at a URL, which may also name the directory of one. A store that fails now is not tried again: the URL
     * or the credentials are more likely wrong.
     */
    public static BackupStore open(StorageUrl url, Waits.Backoff retry) throws IOException {
        ObjectStore store = url.open();
        List<String> names =
                store.list("").stream().map(ObjectStore.Listed::name).toList();
        Optional<StoredCluster> itself =
                names.stream().anyMatch(name -> name.equals(ObjectStore.MARKER) || CONTENTS.contains(name))
                        ? cluster(url.name(), store, retry)
                        : Optional.empty();
        if (itself.isPresent()) {
            return new BackupStore(
                    url.parent().filter(_ -> STORAGE_ID.matcher(url.name()).matches()), List.of(itself.get()));
        }
        List<String> ids = names.stream()
                .filter(name -> name.endsWith("/"))
                .map(name -> name.substring(0, name.length() - 1))
                .filter(STORAGE_ID.asMatchPredicate())
                .toList();
        return new BackupStore(
                Optional.of(url),
                ReadLimits.forAll(ids, id -> cluster(id, PrefixedStore.under(store, id), retry)).stream()
                        .flatMap(Optional::stream)
                        .sorted(Comparator.comparing(StoredCluster::created))
                        .toList());
    }

    private static Optional<StoredCluster> cluster(String id, ObjectStore objects, Waits.Backoff retry)
            throws IOException {
        Optional<ObjectStore.Versioned> marker = objects.get(ObjectStore.MARKER);
        if (marker.isEmpty()) {
            return withoutMarker(id, objects, retry);
        }
        ByteBuffer content = marker.get().bytes().duplicate();
        String clusterId = "";
        Instant created;
        try {
            JsonNode json = new ObjectMapper()
                    .readTree(new ByteBufferBackedInputStream(marker.get().bytes()));
            clusterId = json.path("clusterId").asText();
            created = Instant.parse(json.path("created").asText());
        } catch (IOException | DateTimeException damaged) {
            // The marker only helps to choose among clusters.
            created = Instant.EPOCH;
        }
        RetryingStore.Identity sameMarker = now -> now.get(ObjectStore.MARKER)
                .filter(found -> found.bytes().equals(content))
                .isPresent();
        return Optional.of(
                new StoredCluster(id, clusterId, created, true, new RetryingStore(objects, retry, sameMarker)));
    }

    /** Finds a cluster whose marker is lost. If it were passed over, another cluster's backup might be taken for the only one. */
    private static Optional<StoredCluster> withoutMarker(String id, ObjectStore objects, Waits.Backoff retry)
            throws IOException {
        RetryingStore.Identity hasObjects = now -> STORAGE_ID.matcher(id).matches()
                ? now.list("").stream().anyMatch(listed -> CONTENTS.contains(listed.name()))
                : !new BackupDirectory(now).names().isEmpty();
        if (!hasObjects.holdsFor(objects)) {
            return Optional.empty();
        }
        StoredCluster cluster =
                new StoredCluster(id, "", Instant.EPOCH, false, new RetryingStore(objects, retry, hasObjects));
        // Some servers go on listing the directories of a cluster whose objects were all deleted.
        return cluster.hasObjects() ? Optional.of(cluster) : Optional.empty();
    }
}
