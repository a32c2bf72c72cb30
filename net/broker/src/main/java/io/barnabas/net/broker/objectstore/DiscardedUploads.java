package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.DamagedObjectException;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Names the records that a take-over discards, for the operator's confirmation. */
record DiscardedUploads(ObjectStore objects) {

    private static final int MOST_NAMED = 50;
    private static final int READS_AT_ONCE = 32;

    /**
     * Returns a line for each partition that the other owner has uploaded to.
     *
     * @param last this cluster's last renewal
     * @param undone the undo periods that the take-over undoes; none if it cannot
     */
    List<String> of(MetadataImage image, OwnerRecord last, List<Long> undone) throws IOException {
        List<String> all = undone.isEmpty() ? byManifests(image, last.renewedMs()) : byUndoRecords(undone);
        return all.size() <= MOST_NAMED
                ? all
                : Stream.concat(
                                all.stream().limit(MOST_NAMED),
                                Stream.of("and " + (all.size() - MOST_NAMED) + " more partitions"))
                        .toList();
    }

    private List<String> byUndoRecords(List<Long> undone) throws IOException {
        Map<String, LongSummaryStatistics> offsets = new TreeMap<>();
        for (long undoPeriod : undone) {
            new UndoRecords(objects).forEachWritten(undoPeriod, StorageLayout.TOPICS, key -> {
                // topics/NAME/TOPIC_ID.GENERATION/PARTITION/OBJECT
                String[] names = key.split("/", -1);
                SegmentName.parse(names[names.length - 1]).ifPresent(segment -> {
                    LongSummaryStatistics range =
                            offsets.computeIfAbsent(names[1] + ":" + names[3], _ -> new LongSummaryStatistics());
                    range.accept(segment.baseOffset());
                    range.accept(segment.nextOffset() - 1);
                });
            });
        }
        return offsets.entrySet().stream()
                .map(range -> range.getKey() + ": offsets " + range.getValue().getMin() + " to "
                        + range.getValue().getMax())
                .toList();
    }

    /** Without undo records, only the time of a manifest shows who has written it. */
    private List<String> byManifests(MetadataImage image, long ownedUntilMs) throws IOException {
        try {
            return image.topics().values().stream()
                    .filter(topic -> StorageLayout.directoryOf(image, topic).isPresent())
                    .flatMap(topic ->
                            topic.partitions().stream().map(partition -> Map.entry(topic, partition.partition())))
                    .gather(Gatherers.mapConcurrent(
                            READS_AT_ONCE,
                            partition -> manifest(image, partition.getKey(), partition.getValue())
                                    .filter(manifest ->
                                            manifest.stamp().writtenMs() > ownedUntilMs && manifest.endOffset() > 0)
                                    .map(manifest -> partition.getKey().name() + ":" + partition.getValue()
                                            + ": those of the offsets up to " + (manifest.endOffset() - 1)
                                            + " that this cluster's log lacks, if any")))
                    .flatMap(Optional::stream)
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Optional<Manifest> manifest(MetadataImage image, TopicInfo topic, int partition) {
        try {
            return StoredPartition.of(
                            objects, StorageLayout.directoryOf(image, topic).orElseThrow(), partition)
                    .manifestWithoutSegments();
        } catch (DamagedObjectException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
