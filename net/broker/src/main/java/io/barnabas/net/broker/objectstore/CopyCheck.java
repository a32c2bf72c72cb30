package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the copy of a cluster's directory at a new {@code storage.url} with the original, before the cluster moves there.
 * The copy must have each tiered partition's manifest with its pages, and each live segment with its size.
 */
final class CopyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CopyCheck.class);
    private static final int PARTITIONS_AT_ONCE = 32;

    /** The original may be gone for good, and must not hold the move up then. */
    private static final Duration ORIGINAL_DEADLINE = Duration.ofSeconds(10);

    private CopyCheck() {}

    /** Returns the first object that the copy lacks; empty when it is whole, or the original cannot be read. */
    static Optional<String> firstDifference(MetadataImage image, StorageUrl from, StorageUrl to) throws IOException {
        ObjectStore original = from.open(ORIGINAL_DEADLINE);
        try {
            ObjectStore.requireMarker(original);
        } catch (IOException e) {
            LOG.warn(
                    "{} was not compared with {}: {}. 'barnabas status' reports any missing records",
                    to,
                    from,
                    e.getMessage());
            return Optional.empty();
        }
        ObjectStore copy = to.open();
        List<Callable<Optional<String>>> checks = new ArrayList<>();
        for (TopicInfo topic : image.topics().values()) {
            if (StorageLayout.dependsOnStore(image, topic)) {
                String directory = StorageLayout.directoryOf(image, topic).orElseThrow();
                topic.partitions()
                        .forEach(partition -> checks.add(() -> difference(
                                StoredPartition.of(original, directory, partition.partition()),
                                StoredPartition.of(copy, directory, partition.partition()))));
            }
        }
        ExecutorService threads = Executors.newFixedThreadPool(
                PARTITIONS_AT_ONCE, Thread.ofVirtual().factory());
        try {
            for (Future<Optional<String>> check :
                    checks.stream().map(threads::submit).toList()) {
                if (check.get().isPresent()) {
                    return check.get();
                }
            }
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IOException("it cannot be compared with " + from + ": " + Causes.message(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        } finally {
            threads.shutdownNow();
        }
    }

    static Optional<String> difference(StoredPartition original, StoredPartition copy) throws IOException {
        Optional<StoredPartition.Current> manifest = original.manifest();
        Map<SegmentName, Long> sizes = original.objects();
        // Without a whole manifest, any object may be the only one that has its records.
        List<SegmentName> needed = manifest.filter(known -> known.lost().isEmpty())
                .map(known -> known.manifest().live().stream().map(RemoteSegment::name))
                .orElseGet(() -> sizes.keySet().stream())
                .filter(sizes::containsKey)
                .toList();
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        Map<SegmentName, Long> copied = copy.objects();
        for (SegmentName name : needed) {
            Long size = copied.get(name);
            if (size == null) {
                return Optional.of(copy.directory() + name + " is missing");
            } else if (size < sizes.getOrDefault(name, 0L)) {
                return Optional.of(copy.directory() + name + " has " + size + " bytes instead of " + sizes.get(name));
            }
        }
        return manifest.isEmpty() ? Optional.empty() : manifestDifference(manifest.get(), copy);
    }

    private static Optional<String> manifestDifference(StoredPartition.Current original, StoredPartition copy)
            throws IOException {
        Optional<StoredPartition.Current> copied = copy.manifest();
        if (copied.isEmpty()) {
            return Optional.of(copy.directory() + "manifest is missing");
        }
        return copied.get().lost().stream()
                .filter(page -> !original.lost().contains(page))
                .findFirst()
                .map(page -> copy.directory() + page + " is missing or unreadable");
    }
}
