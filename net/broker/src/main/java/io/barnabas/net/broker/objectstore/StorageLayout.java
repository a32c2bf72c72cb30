package io.barnabas.net.broker.objectstore;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.StorageGenerations;
import io.barnabas.metadata.rules.image.TieredLogState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides which topics are tiered, and where their objects are under {@code storage.url}.
 *
 * <pre>
 *   STORAGE_ID/cluster.json
 *   STORAGE_ID/owner, objections/ and earlier/
 *   STORAGE_ID/erased/NAME
 *   STORAGE_ID/topics/NAME/TOPIC_ID.GENERATION/PARTITION/manifest, and the segments beside it
 * </pre>
 *
 * The storage id is drawn when the URL is set, so clusters may share a bucket, even two with the same cluster id. The
 * generation changes when tiering is switched off, so that a manifest which has missed deletions is never used again. The
 * metadata has both among the settings, under keys that clients can neither see nor change.
 */
public final class StorageLayout {
    /** The directory of all topics. */
    public static final String TOPICS = "topics/";

    /** The directory of the metadata backups. */
    public static final String BACKUPS = "metadata/";
    /** The directory of the markers of unused topic directories. */
    public static final String DELETED = "deleted/";
    /** The directory with an object for each topic, which lists the records that its tables must not have. */
    public static final String ERASED = "erased/";

    /** The manual's page on the ownership of a directory. */
    public static final String CLONES_PAGE = "docs/operate/clones.md";
    /** The key of the storage id among the settings of all nodes. */
    public static final String ID = "storage.id";

    /** The key of the generation among a topic's settings. */
    public static final String GENERATION = StorageGenerations.KEY;

    private StorageLayout() {}

    /** Returns {@code storage.url}; empty when it is not set. */
    public static Optional<String> url(MetadataImage image) {
        return DynamicKeys.STORAGE_URL.find(NodeOverrides.ofAll(image));
    }

    /** Returns the storage id; empty when the cluster never had a URL. */
    public static Optional<String> id(MetadataImage image) {
        return Optional.ofNullable(NodeOverrides.ofAll(image).get(ID));
    }

    /** Returns the claim to the present directory. */
    public static StorageClaim claim(MetadataImage image) {
        return StorageClaim.of(id(image).orElse(""), image.safety().claim());
    }

    /** Whether leaders have to read their manifests again. */
    public static boolean changesView(MetadataImage before, MetadataImage after) {
        return !id(before).equals(id(after))
                || !claim(before).view().equals(claim(after).view());
    }

    /** Returns a topic's directory within the cluster's objects; empty when the topic is not uploaded. */
    public static Optional<String> directoryOf(MetadataImage image, TopicInfo topic) {
        boolean isUploaded = isTiered(topic.configs())
                || topic.name().equals(TopicNames.SCHEMAS) && url(image).isPresent();
        return isUploaded
                ? Optional.of(TOPICS + topic.name() + "/" + topic.id() + "." + generationOf(topic) + "/")
                : Optional.empty();
    }

    /** Whether a topic is or was uploaded to a directory, and not another one of its name. */
    public static boolean isDirectoryOf(TopicInfo topic, String directory) {
        return directory.startsWith(TOPICS + topic.name() + "/" + topic.id() + ".");
    }

    /** Returns the topic that is uploaded to a directory; empty when none is. */
    static Optional<TopicInfo> topicAt(MetadataImage image, String directory) {
        return image.topic(directory.split("/", -1)[1])
                .filter(topic -> directoryOf(image, topic).equals(Optional.of(directory)));
    }

    /** Returns what tells a topic's present directory from its earlier ones, also those in other stores. */
    static String directoryId(MetadataImage image, TopicInfo topic) {
        return id(image).orElse("") + "." + generationOf(topic);
    }

    /** Whether a topic has been tiered, and is not now. */
    public static boolean wasTiered(TopicInfo topic) {
        return !isTiered(topic.configs()) && topic.configs().containsKey(GENERATION);
    }

    private static String generationOf(TopicInfo topic) {
        return topic.configs().getOrDefault(GENERATION, "0");
    }

    /** Returns the log start offset that a partition's leaders have reported for its present directory. */
    static OptionalLong reportedStart(MetadataImage image, TopicInfo topic, int partition) {
        // While a topic is tiered, only a fork changes the storage id, and that copies the records.
        String present = isTiered(topic.configs()) ? "." + generationOf(topic) : directoryId(image, topic);
        return image.partition(topic.id(), partition).flatMap(PartitionInfo::tiered).stream()
                .filter(state -> state.directory().endsWith(present))
                .mapToLong(TieredLogState::startOffset)
                .findFirst();
    }

    /**
     * Returns a topic's tiering. The schemas are uploaded as a backup only, since every node reads them, and at once, since
     * records that are uploaded soon after cannot be read without them.
     */
    public static LogConfig.Tiering tiering(MetadataImage image, TopicInfo topic, LogConfig.Retention retention) {
        return directoryOf(image, topic)
                .map(directory -> topic.name().equals(TopicNames.SCHEMAS)
                        ? new LogConfig.Tiering(directory, true, -1, -1, true, false)
                        : TopicConfigs.tiering(directory, topic.configs(), retention))
                .orElse(LogConfig.Tiering.OFF);
    }

    /**
     * Whether the store may have records of a topic that no disk has. For the schemas that is so only after a recovery, which
     * reads what the disks have lost from the store.
     */
    public static boolean dependsOnStore(MetadataImage image, TopicInfo topic) {
        return isTiered(topic.configs())
                || directoryOf(image, topic).isPresent()
                        && topic.partitions().stream()
                                .anyMatch(partition -> partition.needsRepairFromBucket()
                                        || reportedStart(image, topic, partition.partition())
                                                .isPresent());
    }

    static boolean isTiered(Map<String, String> configs) {
        return TopicConfigs.REMOTE_STORAGE_ENABLE.in(configs);
    }

    /** Returns why a topic's settings, which are valid by themselves, cannot change so; empty when they can. */
    public static Optional<String> validationError(
            MetadataImage image, String topic, Map<String, String> before, Map<String, String> after) {
        return TableSetup.validationError(image, before, after).or(() -> tieringError(image, topic, before, after));
    }

    private static Optional<String> tieringError(
            MetadataImage image, String topic, Map<String, String> before, Map<String, String> after) {
        if (!isTiered(before) && isTiered(after) && url(image).isEmpty()) {
            return Optional.of("remote.storage.enable requires a bucket or a directory; first run 'barnabas config"
                    + " set nodes storage.url=URL'");
        }
        if (!isTiered(before) && isTiered(after)) {
            return url(image).map(StorageUrl::parse).flatMap(url -> url.nameError(topic));
        }
        if (isTiered(before) && !isTiered(after) && !TopicConfigs.REMOTE_DELETE_ON_DISABLE.in(after)) {
            return Optional.of(
                    "disabling remote.storage.enable deletes the records that exist only in remote storage: set"
                            + " remote.log.delete.on.disable=true to confirm, or pause uploads with"
                            + " remote.log.copy.disable=true instead");
        }
        return Optional.empty();
    }

    /** Returns the keys that a change of a topic sets, with a new generation when it switches tiering off. */
    public static Map<String, String> withGeneration(
            Map<String, String> set, MetadataImage image, Map<String, String> before, Map<String, String> after) {
        Map<String, String> all = new HashMap<>(set);
        if (isTiered(before) && !isTiered(after)) {
            all.put(GENERATION, StorageGenerations.afterDisabling(before, image.index()));
        }
        return all;
    }

    /** Returns the time between two backups of the metadata. */
    static long backupIntervalMs(MetadataImage image) {
        return DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(NodeOverrides.ofAll(image));
    }
}
