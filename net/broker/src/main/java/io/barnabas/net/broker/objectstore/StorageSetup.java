package io.barnabas.net.broker.objectstore;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Checks a change of {@code storage.url} against the store and the tiered topics, and claims a directory in a new store. */
public final class StorageSetup {
    private static final String URL = DynamicKeys.STORAGE_URL.name();
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("uuuuMMdd", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String SCHEMAS_ADVICE =
            ". After a recovery, the schemas are read from remote storage. To discard them, set"
                    + " remote.log.delete.on.disable=true for that topic";

    private StorageSetup() {}

    public static boolean isAffectedBy(MetadataCommand.AlterConfigs change) {
        return change.resource() instanceof ConfigResource.AllNodes
                && (changesUrl(change) || TableSetup.isChangedBy(change));
    }

    private static boolean changesUrl(MetadataCommand.AlterConfigs change) {
        return change.set().containsKey(URL) || change.unset().contains(URL);
    }

    /**
     * Returns the command to propose for a change. Waits for the store.
     *
     * @throws IllegalArgumentException when the change is not allowed
     * @throws IOException when the store cannot be used, or another node does not see it
     */
    public static MetadataCommand.AlterConfigs prepare(
            MetadataImage image,
            MetadataCommand.AlterConfigs change,
            SharedStoreCheck.Nodes others,
            boolean validateOnly)
            throws IOException {
        TableSetup.requireSeparate(image, change);
        MetadataCommand.AlterConfigs checked =
                TableSetup.isChangedBy(change) ? TableSetup.prepare(image, change, validateOnly) : change;
        return changesUrl(change) ? prepareUrl(image, checked, others, validateOnly) : checked;
    }

    private static MetadataCommand.AlterConfigs prepareUrl(
            MetadataImage image,
            MetadataCommand.AlterConfigs change,
            SharedStoreCheck.Nodes others,
            boolean validateOnly)
            throws IOException {
        Optional<String> tiered = image.topics().values().stream()
                .filter(topic -> StorageLayout.dependsOnStore(image, topic) && !isGivenUp(topic))
                .map(TopicInfo::name)
                .max(Comparator.comparing(name -> !name.equals(TopicNames.SCHEMAS)));
        String text = change.set().get(URL);
        if (text == null) {
            if (tiered.isPresent()) {
                throw new IllegalArgumentException("topic '" + tiered.get() + "' has records at " + URL
                        + (tiered.get().equals(TopicNames.SCHEMAS)
                                ? SCHEMAS_ADVICE
                                : "; disable remote.storage.enable for all topics first"));
            }
            return change;
        }

        StorageUrl url = StorageUrl.parse(text);

        for (TopicInfo topic : image.topics().values()) {
            Optional<String> error = url.nameError(topic.name());
            if (error.isPresent() && StorageLayout.isTiered(topic.configs())) {
                throw new IllegalArgumentException(error.get());
            }
        }
        Map<String, String> set = new HashMap<>(change.set());
        set.put(URL, url.toString());
        boolean isSame = StorageLayout.url(image).equals(Optional.of(url.toString()));
        Optional<String> id = StorageLayout.id(image).filter(old -> tiered.isPresent() || isSame);
        try {
            ObjectStore store = url.open();
            boolean hasMarker = id.isPresent()
                    && PrefixedStore.under(store, id.get())
                            .get(ObjectStore.MARKER)
                            .isPresent();
            if (id.isPresent() && tiered.isPresent() && !hasMarker) {
                throw new IllegalArgumentException("topic '" + tiered.get()
                        + "' has records in remote storage that are missing from " + url + ": copy the directory "
                        + id.get() + "/ there first" + (tiered.get().equals(TopicNames.SCHEMAS) ? SCHEMAS_ADVICE : ""));
            }
            SharedStoreCheck.check(url, others);
            if (hasMarker && !isSame) {
                requireWholeCopy(image, url, id.get());
            }
            if (!hasMarker && !validateOnly) {
                set.put(StorageLayout.ID, claim(store, image.clusterId()));
            }
        } catch (IOException e) {
            throw new IOException(
                    url + " cannot be used: " + Causes.message(e)
                            + tiered.filter(_ -> !isSame)
                                    .map(StorageSetup::movingAdvice)
                                    .orElse(""),
                    e);
        }
        return new MetadataCommand.AlterConfigs(change.resource(), set, change.unset());
    }

    private static String movingAdvice(String topic) {
        return " (topic '" + topic
                + "' has records in remote storage, so the new location needs a copy of them; if the old"
                + " location is permanently lost, see docs/operate/tiered-storage.md#if-the-old-bucket-is-lost)";
    }

    /** The upload of the schemas has no switch, so the setting that allows switching it off gives their objects up. */
    private static boolean isGivenUp(TopicInfo topic) {
        return !StorageLayout.isTiered(topic.configs()) && TopicConfigs.REMOTE_DELETE_ON_DISABLE.in(topic.configs());
    }

    private static void requireWholeCopy(MetadataImage image, StorageUrl url, String id) throws IOException {
        StorageUrl present = StorageUrl.parse(StorageLayout.url(image).orElseThrow());
        Optional<String> difference = CopyCheck.firstDifference(image, present.child(id), url.child(id));
        if (difference.isPresent()) {
            throw new IllegalArgumentException("the copy at " + url + " is not complete: " + id + "/" + difference.get()
                    + ". Set remote.log.copy.disable=true for the tiered topics, copy the directory " + id
                    + "/ again, and repeat this command");
        }
    }

    /** Writes the marker of a new directory, and returns the directory's name. Nothing else ever writes a marker. */
    static String claim(ObjectStore store, String clusterId) throws IOException {
        Instant now = Instant.now();
        String id = DAY.format(now) + "-" + UUID.randomUUID().toString().substring(0, 8);
        String marker = JsonNodeFactory.instance
                .objectNode()
                .put("format", 1)
                .put("clusterId", clusterId)
                .put("created", now.toString())
                .toString();
        PrefixedStore.under(store, id)
                .put(ObjectStore.MARKER, ObjectStore.Content.of(marker.getBytes(StandardCharsets.UTF_8)));
        return id;
    }
}
