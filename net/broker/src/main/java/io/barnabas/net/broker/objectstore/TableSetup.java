package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.MetadataCommand.AlterConfigs;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decides which topics can have a table, and checks a change of {@code table.url}. */
public final class TableSetup {
    /** The object at the top of {@code table.url} that tells it from an empty mount point. */
    public static final String MARKER = "tables.json";

    /** The start of the key of an unfinished erasure. Clients can neither see nor change it. */
    public static final String ERASURE = "table.erasure.";

    private static final String URL = DynamicKeys.TABLE_URL.name();

    private TableSetup() {}

    /** Returns {@code table.url}; empty when it is not set. */
    public static Optional<String> url(MetadataImage image) {
        return DynamicKeys.TABLE_URL.find(NodeOverrides.ofAll(image));
    }

    /** Whether a topic's {@code table.mode} is not {@code off}. */
    public static boolean isConverted(Map<String, String> topicConfigs) {
        return !TopicConfigs.TABLE_MODE.in(topicConfigs).equals(TopicConfigs.TABLE_OFF);
    }

    /** Whether a table has to know of a topic's trims. It may be off, or be turned on before the manifests show a trim. */
    public static boolean needsTrims(MetadataImage image, TopicInfo topic) {
        return url(image).isPresent()
                && StorageLayout.isTiered(topic.configs())
                && image.has(FeatureLevels.Feature.FORGETTING_TABLES);
    }

    /** Returns the topics of the erasures that are not finished, by their keys among the settings of all nodes. */
    public static Map<String, String> erasures(MetadataImage image) {
        Map<String, String> erasures = new HashMap<>(NodeOverrides.ofAll(image));
        erasures.keySet().removeIf(key -> !key.startsWith(ERASURE));
        return erasures;
    }

    /** Returns why the cluster cannot use something of tables yet; empty if it can. */
    public static Optional<String> levelError(MetadataImage image, String subject) {
        return image.has(FeatureLevels.Feature.FORGETTING_TABLES)
                ? Optional.empty()
                : Optional.of(subject + " needs feature level " + FeatureLevels.Feature.FORGETTING_TABLES.level()
                        + "; run 'barnabas upgrade finish' when all nodes run this release");
    }

    /** Returns why a topic with these settings cannot be converted; empty if it can, or has no table. */
    public static Optional<String> obstacle(MetadataImage image, Map<String, String> topic, Map<String, String> node) {
        String mode = "table.mode=" + TopicConfigs.TABLE_MODE.in(topic);
        boolean keepsLatest = TopicConfigs.TABLE_MODE.in(topic).equals(TopicConfigs.TABLE_LATEST);
        boolean expires = TopicConfigs.TABLE_RETENTION_MS.in(topic) >= 0;
        Optional<String> levelError =
                levelError(image, keepsLatest ? mode : expires ? "table.retention.ms" : "table.columns");
        if (!isConverted(topic)) {
            return Optional.empty();
        } else if (levelError.isPresent()
                && (keepsLatest
                        || expires
                        || !TopicConfigs.TABLE_COLUMNS.in(topic).isEmpty())) {
            return levelError;
        } else if (keepsLatest && expires) {
            return Optional.of(mode + " cannot be combined with table.retention.ms: a key that has not changed for that"
                    + " time would lose its row");
        } else if (!keepsLatest
                && TopicConfigs.resolve(topic, node).compaction().enabled()) {
            return Optional.of(mode + " cannot be combined with cleanup.policy=compact: compaction could remove records"
                    + " before they are converted; table.mode=latest keeps the last record of each key");
        } else if (url(image).isEmpty()) {
            return Optional.of(mode + " requires a bucket or a directory for the tables; first run 'barnabas"
                    + " config set nodes " + (StorageLayout.url(image).isEmpty() ? "storage.url=URL " : "") + URL
                    + "=URL'");
        } else if (!StorageLayout.isTiered(topic)) {
            return Optional.of(mode + " requires a tiered topic, because tables are made from the uploaded"
                    + " records; also set remote.storage.enable=true, or set table.mode=off");
        }
        return Optional.empty();
    }

    /** Returns why a topic's settings, which are valid by themselves, cannot change so; empty when they can. */
    static Optional<String> validationError(
            MetadataImage image, Map<String, String> before, Map<String, String> after) {
        Map<String, String> node = NodeSettings.ofCluster(image);
        return obstacle(image, after, node)
                .filter(_ -> obstacle(image, before, node).isEmpty());
    }

    static boolean isChangedBy(AlterConfigs change) {
        return change.set().containsKey(URL) || change.unset().contains(URL);
    }

    /** Fails if the sweeper of one store could reach the objects of the other. */
    static void requireSeparate(MetadataImage image, AlterConfigs change) {
        Map<String, String> after = new HashMap<>(NodeOverrides.ofAll(image));
        after.keySet().removeAll(change.unset());
        after.putAll(change.set());
        Optional<StorageUrl> tables = DynamicKeys.TABLE_URL.find(after).map(TableSetup::parse);
        Optional<StorageUrl> log = DynamicKeys.STORAGE_URL.find(after).map(StorageUrl::parse);
        if (tables.isPresent() && log.isPresent() && tables.get().overlaps(log.get())) {
            throw new IllegalArgumentException(
                    URL + " and storage.url must not contain each other; use two buckets, or two directories in one");
        }
    }

    private static StorageUrl parse(String text) {
        try {
            return StorageUrl.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    URL + " is not valid: " + e.getMessage()
                            + (text.contains(":") ? "; external catalogs are not supported" : ""),
                    e);
        }
    }

    /** Returns the command to propose for a change, as {@link StorageSetup#prepare} does. */
    static AlterConfigs prepare(MetadataImage image, AlterConfigs change, boolean validateOnly) throws IOException {
        String text = change.set().get(URL);
        if (text == null) {
            Optional<TopicInfo> converted = image.topics().values().stream()
                    .filter(topic -> isConverted(topic.configs()))
                    .findFirst();
            StorageUrl.require(
                    converted.isEmpty(),
                    "topic '" + converted.map(TopicInfo::name).orElse("")
                            + "' has a table; set table.mode=off for all topics first");
            return change;
        }

        StorageUrl url = parse(text);
        StorageUrl.require(
                !url.readerLocation().matches(".*[?#%].*"),
                URL + " must not have ?, # or % in its path, because Iceberg's readers do not agree on their meaning");
        try {
            StorageProbe.check(url);
            if (!validateOnly) {
                url.open().put(MARKER, ObjectStore.Content.of("{\"format\":1}".getBytes(StandardCharsets.UTF_8)));
            }
        } catch (IOException e) {
            throw new IOException(url + " cannot be used: " + Causes.message(e), e);
        }
        Map<String, String> set = new HashMap<>(change.set());
        set.put(URL, url.toString());
        return new AlterConfigs(change.resource(), set, change.unset());
    }
}
