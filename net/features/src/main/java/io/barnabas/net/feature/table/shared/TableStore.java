package io.barnabas.net.feature.table.shared;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.broker.objectstore.TableSetup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The tables of one cluster under {@code table.url}. Every call blocks.
 *
 * <pre>
 *   tables.json
 *   STORAGE_ID/TOPIC/BUILD/metadata/version-hint.text, and Iceberg's metadata beside it
 *   STORAGE_ID/TOPIC/BUILD/data/
 *   STORAGE_ID/TOPIC/BUILD/stage.json, for a build that was made to replace another
 * </pre>
 *
 * Only the hint and the stage change, and a conditional write of the hint is the commit. A topic gets another build when its log or
 * its mode is another one, or when the operator asks for it.
 *
 * @param location the address of {@code table.url} for readers
 */
public record TableStore(ObjectStore objects, String location, String storageId) {
    public static final String DATA = "data/";
    public static final String METADATA = "metadata/";
    public static final String HINT = METADATA + "version-hint.text";
    public static final String STAGE = "stage.json";
    public static final String METADATA_SUFFIX = ".metadata.json";

    /** The hint of a build that the converter has to create. */
    public static final String REQUESTED = "requested";

    /** The hint of a build whose files are being deleted. It fences the converter. */
    public static final String DELETING = "deleting";

    /** Stands for the missing hint of a build that has data files. */
    private static final String LOST = "lost";

    private static final Pattern BUILD = Pattern.compile("[1-9]\\d{0,8}/");
    private static final Pattern VERSION = Pattern.compile("\\d{5,18}-[0-9a-f-]{36}");
    private static final ObjectMapper JSON = ReportJson.mapper();

    /**
     * One of a topic's tables, as it was just read. Each rebuild makes another.
     *
     * @param directory its directory in the store
     * @param hint the name of its version, or one of the constants
     * @param hintVersion the condition for replacing the hint; empty if there is none yet
     */
    public record StoredBuild(String topic, int number, String directory, String hint, Optional<String> hintVersion) {
        public boolean isReadable() {
            return VERSION.matcher(hint).matches();
        }

        public String metadataKey() {
            return directory + METADATA + hint + METADATA_SUFFIX;
        }

        public StoredBuild at(String version) {
            return new StoredBuild(topic, number, directory, version, hintVersion);
        }
    }

    /**
     * The builds of a topic.
     *
     * @param all the newest first
     * @param serving the one that the topic's name means
     * @param staged the newest, if it is made to replace that one and is not being deleted
     */
    public record Lineup(List<StoredBuild> all, Optional<StoredBuild> serving, Optional<StoredBuild> staged) {
        public int nextNumber() {
            return all.isEmpty() ? 1 : all.getFirst().number() + 1;
        }
    }

    /** The part of Iceberg's metadata that a node reads. */
    private record Properties(Map<String, String> properties) {}

    public static TableStore open(StorageUrl url, String storageId) {
        return new TableStore(url.open(), url.readerLocation(), storageId);
    }

    /** Fails for an empty mount point, which must not be taken for a store without tables. */
    public void requireMarker() throws IOException {
        if (objects.get(TableSetup.MARKER).isEmpty()) {
            throw new IOException("this node cannot find " + TableSetup.MARKER + " at table.url; a shared directory"
                    + " must be mounted on all nodes. If it is lost, set table.url again");
        }
    }

    public String locationOf(String key) {
        return location + "/" + key.replaceFirst("/$", "");
    }

    /** Returns the names of the topics that may have builds. */
    public List<String> topics() throws IOException {
        requireMarker();
        return objects.list(storageId + "/").stream()
                .map(ObjectStore.Listed::name)
                .filter(name -> name.endsWith("/"))
                .map(name -> name.substring(0, name.length() - 1))
                .sorted()
                .toList();
    }

    /** Returns the builds of a topic, the newest first. */
    public List<StoredBuild> builds(String topic) throws IOException {
        List<StoredBuild> builds = new ArrayList<>();
        for (ObjectStore.Listed listed : objects.list(storageId + "/" + topic + "/")) {
            if (BUILD.matcher(listed.name()).matches()) {
                StoredBuild unused =
                        unused(topic, Integer.parseInt(listed.name().replace("/", "")));
                Optional<StoredBuild> found = build(topic, unused.number());
                if (found.isPresent()) {
                    builds.add(found.get());
                } else if (!objects.list(unused.directory() + DATA).isEmpty()) {
                    // A new table in this directory would sweep the rows away.
                    builds.add(build(topic, unused.number()).orElse(unused.at(LOST)));
                }
            }
        }
        if (builds.isEmpty()) {
            requireMarker();
        }
        builds.sort(Comparator.comparingInt(StoredBuild::number).reversed());
        return builds;
    }

    public Lineup lineup(String topic) throws IOException {
        List<StoredBuild> all = builds(topic);
        for (StoredBuild build : all) {
            if (build.equals(all.getLast()) || stage(build).equals(Stage.SERVING)) {
                return new Lineup(
                        all,
                        Optional.of(build),
                        Optional.of(all.getFirst())
                                .filter(newest ->
                                        !newest.equals(build) && !newest.hint().equals(DELETING)));
            }
        }
        return new Lineup(all, Optional.empty(), Optional.empty());
    }

    public Stage stage(StoredBuild build) throws IOException {
        return stageIn(objects.get(build.directory() + STAGE));
    }

    private static Stage stageIn(Optional<ObjectStore.Versioned> stored) throws IOException {
        return stored.isEmpty()
                ? Stage.SERVING
                : JSON.readValue(
                        new ByteBufferBackedInputStream(stored.get().bytes().duplicate()), Stage.class);
    }

    /** Changes the stage of a build. A new build gets it before its hint, so that it is never taken for the serving one. */
    public void changeStage(StoredBuild build, UnaryOperator<Stage> change) throws IOException {
        Optional<ObjectStore.Versioned> stored = objects.get(build.directory() + STAGE);
        Stage next = change.apply(stageIn(stored));
        if (!next.equals(stageIn(stored))
                && objects.replace(
                                build.directory() + STAGE,
                                stored.map(ObjectStore.Versioned::version),
                                JSON.writeValueAsBytes(next))
                        .isEmpty()
                && !stage(build).equals(next)) {
            throw new IOException("another process has changed the rebuild at the same time");
        }
    }

    public Optional<StoredBuild> build(String topic, int number) throws IOException {
        String directory = unused(topic, number).directory();
        return objects.get(directory + HINT)
                .map(hint -> new StoredBuild(
                        topic,
                        number,
                        directory,
                        StandardCharsets.UTF_8.decode(hint.bytes()).toString().strip(),
                        Optional.of(hint.version())));
    }

    /** Returns a build that does not exist yet. */
    public StoredBuild unused(String topic, int number) {
        return new StoredBuild(
                topic, number, storageId + "/" + topic + "/" + number + "/", REQUESTED, Optional.empty());
    }

    /**
     * Replaces the hint of a build.
     *
     * @throws IOException if it has changed since it was read, or if the outcome is unknown
     */
    public StoredBuild commit(StoredBuild build, String hint) throws IOException {
        Optional<String> written =
                objects.replace(build.directory() + HINT, build.hintVersion(), hint.getBytes(StandardCharsets.UTF_8));
        if (written.isPresent()) {
            return new StoredBuild(build.topic(), build.number(), build.directory(), hint, written);
        }
        // A repeated request is refused because of its own first attempt.
        return build(build.topic(), build.number())
                .filter(found -> found.hint().equals(hint))
                .orElseThrow(() -> new IOException("another process has changed the table at the same time"));
    }

    /** Reads Iceberg's metadata of a build's version. */
    public ByteBuffer metadata(StoredBuild build) throws IOException {
        if (!build.isReadable()) {
            throw new IOException(build.directory() + HINT + " is missing or damaged; write the name of the newest *"
                    + METADATA_SUFFIX + " into it, without that suffix, or run 'barnabas table rebuild " + build.topic()
                    + "'");
        }
        return objects.get(build.metadataKey())
                .orElseThrow(() -> new IOException(build.metadataKey() + " is missing"))
                .bytes();
    }

    public TableState state(StoredBuild build) throws IOException {
        Properties read = JSON.readValue(new ByteBufferBackedInputStream(metadata(build)), Properties.class);
        return TableState.of(read == null || read.properties() == null ? Map.of() : read.properties());
    }
}
