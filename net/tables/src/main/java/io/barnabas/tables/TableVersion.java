package io.barnabas.tables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.TableMessages.Totals;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.ColumnTypes;
import io.barnabas.tables.rules.EarlierStates;
import io.barnabas.tables.rules.FileName;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.VersionRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.ExpireSnapshots;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.util.JsonUtil;
import org.jspecify.annotations.Nullable;

/**
 * One version of a table, and the changes that will make the next. Iceberg's commits only change this object. {@link #publish}
 * stores them, on the condition that no other version has come since, so Iceberg never applies a change to another version. After
 * a failure the object is of no use.
 */
final class TableVersion implements TableOperations {
    /** Iceberg stamps snapshots by the machine's clock, which may be wrong. */
    private static final String COMMITTED_MS = "barnabas.committed-ms";

    private static final Map<String, String> PROPERTIES = Map.of(
            TableProperties.MANIFEST_MIN_MERGE_COUNT,
            "16",
            TableProperties.MANIFEST_TARGET_SIZE_BYTES,
            Integer.toString(1 << 20));

    private final ConversionContext context;
    private final StoreFileIO files;
    private StoredBuild build;
    private TableMetadata metadata;
    private TableState state;

    private TableVersion(ConversionContext context, StoredBuild build, TableMetadata metadata, TableState state) {
        this.context = context;
        this.files = new StoreFileIO(context.tables().objects(), metadata.location(), build.directory());
        this.build = build;
        this.metadata = metadata;
        this.state = state;
    }

    /**
     * Creates and publishes a table without rows.
     *
     * @param inherited the notices that the topic's records may no longer give rise to, although they apply
     */
    static TableVersion create(ConversionContext context, StoredBuild build, Set<Notice> inherited) throws IOException {
        ConverterMessages.Topic topic = context.order().topic();
        Column columns = KafkaColumn.only(context.settings().mode().equals(TopicConfigs.TABLE_LATEST));
        Schema schema = ColumnTypes.schemaOf(columns);
        TableMetadata empty = TableMetadata.buildFromEmpty(2)
                .assignUUID()
                .setLocation(context.tables().locationOf(build.directory()))
                .setCurrentSchema(schema, schema.highestFieldId())
                .setDefaultPartitionSpec(PartitionSpec.unpartitioned())
                .setDefaultSortOrder(SortOrder.unsorted())
                .setProperties(PROPERTIES)
                .build();
        TableVersion table = new TableVersion(
                context,
                build,
                empty,
                new TableState(
                        context.order().format(),
                        topic.name(),
                        topic.source(),
                        context.order().nowMs(),
                        0,
                        Totals.NONE,
                        new TreeMap<>(),
                        "",
                        List.of(),
                        columns,
                        context.settings().mode(),
                        TableState.Remarks.NONE.with(inherited, context.nowMs()),
                        TableState.Forgotten.NOTHING));
        table.publish(table.state);
        return table;
    }

    /** Reads the version that a build's hint names. */
    static TableVersion read(ConversionContext context, StoredBuild build) throws IOException {
        return read(context, build, build.hint());
    }

    /** Reads any version of a build, which replaces the present one if it is published. */
    static TableVersion read(ConversionContext context, StoredBuild build, String version) throws IOException {
        StoredBuild wanted = build.at(version);
        ByteBufferBackedInputStream bytes =
                new ByteBufferBackedInputStream(context.tables().metadata(wanted));
        TableMetadata metadata;
        try {
            metadata = TableMetadataParser.fromJson(
                    withoutFutureTimes((ObjectNode) JsonUtil.mapper().readTree(bytes)));
        } catch (IOException | RuntimeException e) {
            throw new IOException(wanted.metadataKey() + " is damaged: " + e.getMessage(), e);
        }
        if (!metadata.location().equals(context.tables().locationOf(build.directory()))) {
            throw new IOException("the table was copied from " + metadata.location() + ", to which its files refer; set"
                    + " table.url back, or run 'barnabas table rebuild " + build.topic() + "'");
        }
        TableState state = TableState.of(metadata.properties());
        if (!state.topic().equals(build.topic())) {
            throw new IOException("topic '" + state.topic()
                    + "' has the same directory in table.url, whose file system ignores case");
        }
        return new TableVersion(
                context,
                build,
                metadata,
                EarlierStates.converted(
                        state, !context.settings().valueSubject().isEmpty(), context.nowMs()));
    }

    /** Iceberg refuses a commit that is older than the last one, so a clock that was ahead once would stop the table. */
    private static JsonNode withoutFutureTimes(ObjectNode json) {
        long nowMs = System.currentTimeMillis();
        json.withArray("snapshot-log")
                .removeIf(entry -> entry.path("timestamp-ms").asLong() > nowMs);
        return json.put("last-updated-ms", nowMs);
    }

    StoredBuild build() {
        return build;
    }

    TableState state() {
        return state;
    }

    Table table() {
        return new BaseTable(this, state.topic(), _ -> {});
    }

    /** Makes Iceberg's schema that of some columns. */
    void setColumns(Column columns) {
        Schema schema = ColumnTypes.schemaOf(columns);
        if (!schema.sameSchema(metadata.schema())) {
            metadata = TableMetadata.buildFrom(metadata)
                    .setCurrentSchema(schema, schema.highestFieldId())
                    .build();
        }
    }

    String locationOf(FileName file) {
        return metadata.location() + "/" + TableStore.DATA + file;
    }

    RowReader reader(ContentFile<?> file) {
        return new RowReader(files.store(), files.keyOf(file.location()), file.fileSizeInBytes());
    }

    /** Stores a file, unless this version is outdated: its rows may have been erased since. */
    void upload(String location, ObjectStore.Content content) throws IOException {
        if (!context.tables()
                .build(build.topic(), build.number())
                .map(StoredBuild::hint)
                .equals(Optional.of(build.hint()))) {
            throw new IOException("another process has changed the table at the same time");
        }
        files.store().put(files.keyOf(location), content);
    }

    /** Begins a change of rows. No other snapshot can come before it, so Iceberg need not read the earlier ones. */
    RowDelta newDelta() {
        RowDelta delta = table().newRowDelta();
        return metadata.currentSnapshot() == null
                ? delta
                : delta.validateFromSnapshot(metadata.currentSnapshot().snapshotId());
    }

    /** Adds a snapshot. */
    void apply(SnapshotUpdate<?> update) throws IOException {
        update.set(COMMITTED_MS, Long.toString(context.nowMs()));
        update.commit();
        requireWhole(metadata.currentSnapshot());
    }

    /** Avro takes a file that is cut off for a shorter one. The files behind the cut would be dropped, and then deleted. */
    void requireWhole(Snapshot snapshot) throws IOException {
        long listed = snapshot.allManifests(files).stream()
                .mapToLong(TableVersion::filesIn)
                .sum();
        long expected = total(snapshot, SnapshotSummary.TOTAL_DATA_FILES_PROP)
                + total(snapshot, SnapshotSummary.TOTAL_DELETE_FILES_PROP);
        if (listed != expected) {
            throw new IOException("the manifests of the table are damaged: they list " + listed + " of " + expected
                    + " files; 'barnabas table rebuild " + state.topic() + "' begins a new table");
        }
    }

    private static long filesIn(ManifestFile manifest) {
        return (long) manifest.addedFilesCount() + manifest.existingFilesCount();
    }

    private static long total(@Nullable Snapshot snapshot, String name) {
        return snapshot == null ? 0 : Long.parseLong(snapshot.summary().getOrDefault(name, "0"));
    }

    /** Passes on the files that some manifests list. */
    void forEachFile(List<ManifestFile> manifests, Consumer<ContentFile<?>> action) throws IOException {
        for (ManifestFile manifest : manifests) {
            long count = 0;
            try (ManifestReader<? extends ContentFile<?>> reader = manifest.content() == ManifestContent.DATA
                    ? ManifestFiles.read(manifest, files, metadata.specsById())
                    : ManifestFiles.readDeleteManifest(manifest, files, metadata.specsById())) {
                for (ContentFile<?> file : reader) {
                    action.accept(file);
                    count++;
                }
            }
            if (count != filesIn(manifest)) {
                throw new IOException(manifest.path() + " is damaged: it lists only " + count + " files");
            }
        }
    }

    /** Removes the snapshots that no query uses any more, but not their files. Returns whether there were any. */
    boolean expireSnapshots() {
        return expireSnapshots(context.order().expiryMs());
    }

    /** Removes all earlier snapshots, and the entries of removed files from the manifests, whose statistics have keys and values. */
    boolean forgetRemovedFiles() throws IOException {
        Snapshot snapshot = metadata.currentSnapshot();
        if (snapshot != null && snapshot.dataManifests(files).stream().anyMatch(ManifestFile::hasDeletedFiles)) {
            apply(table().rewriteManifests().clusterBy(_ -> 0).rewriteIf(ManifestFile::hasDeletedFiles));
        }
        return expireSnapshots(Long.MAX_VALUE);
    }

    private boolean expireSnapshots(long expiryMs) {
        List<Snapshot> all = metadata.snapshots().stream()
                .sorted(Comparator.comparingLong(Snapshot::sequenceNumber))
                .toList();
        List<Long> times = all.stream()
                .map(snapshot -> Long.parseLong(
                        snapshot.summary().getOrDefault(COMMITTED_MS, Long.toString(snapshot.timestampMillis()))))
                .toList();
        int expired = VersionRules.expired(times, expiryMs);
        if (expired > 0) {
            ExpireSnapshots expiry = table().expireSnapshots()
                    .expireOlderThan(0)
                    .cleanupLevel(ExpireSnapshots.CleanupLevel.NONE)
                    .cleanExpiredMetadata(true);
            all.subList(0, expired).forEach(snapshot -> expiry.expireSnapshotId(snapshot.snapshotId()));
            expiry.commit();
        }
        return expired > 0;
    }

    /** Stores all changes with a state as the next version. If this fails, they may have been stored all the same. */
    void publish(TableState given) throws IOException {
        publish(given, Map.of());
    }

    /** @param readFrom the first offsets of the new rows, by partition */
    void publish(TableState given, Map<Integer, Long> readFrom) throws IOException {
        expireSnapshots();
        TableState next = given.with(changed -> {
            changed.format = Math.max(given.format(), context.order().format());
            changed.totals = totals(given);
            if (build.isReadable()) {
                changed.checkpoints = VersionRules.checkpoints(
                        given.checkpoints(), context.order().ownership().undoPeriod(), build.hint());
            }
        });
        metadata = TableMetadata.buildFrom(metadata)
                .setProperties(Map.of(TableState.PROPERTY, ReportJson.write(next)))
                .discardChanges()
                .build();
        String version = String.format(Locale.ROOT, "%05d-%s", number() + 1, UUID.randomUUID());
        byte[] json = TableMetadataParser.toJson(metadata).getBytes(StandardCharsets.UTF_8);
        context.tables().objects().put(build.at(version).metadataKey(), ObjectStore.Content.of(json));
        context.node().requirePermission(false, readFrom);
        build = context.tables().commit(build, version);
        state = next;
    }

    /** Whether the log still has the records of this version at their offsets, or has forgotten them. */
    boolean agreesWithLog() throws IOException {
        if (!state.source().equals(context.order().topic().source())) {
            return false;
        }
        for (Map.Entry<Integer, Position> position : state.positions().entrySet()) {
            StoredPartition stored = context.partition(position.getKey());
            boolean agrees = stored.manifestWithoutSegments().isEmpty()
                    ? position.getValue().nextOffset() == 0
                    : new UploadedLog(stored)
                                    .compareWith(
                                            position.getValue(),
                                            context.settings().compacts())
                            == UploadedLog.Agreement.SAME;
            if (!agrees) {
                ObjectStore.requireMarker(stored.store());
                return false;
            }
        }
        return state.divergence().isEmpty();
    }

    /** The number of the published version; 0 before the first. */
    long number() {
        return build.isReadable() ? numberOf(build.hint()) : 0;
    }

    /** Returns the number with which the name of a version begins. */
    static long numberOf(String version) {
        return Long.parseLong(version.substring(0, version.indexOf('-')));
    }

    private Totals totals(TableState next) {
        Snapshot snapshot = metadata.currentSnapshot();
        return new Totals(
                total(snapshot, SnapshotSummary.TOTAL_RECORDS_PROP)
                        - total(snapshot, SnapshotSummary.TOTAL_POS_DELETES_PROP),
                next.totals().badRows(),
                next.positions().values().stream()
                        .flatMap(position -> position.gaps().stream())
                        .mapToLong(gap -> gap.toOffset() - gap.fromOffset())
                        .sum(),
                total(snapshot, SnapshotSummary.TOTAL_DATA_FILES_PROP)
                        + total(snapshot, SnapshotSummary.TOTAL_DELETE_FILES_PROP),
                total(snapshot, SnapshotSummary.TOTAL_FILE_SIZE_PROP));
    }

    @Override
    public TableMetadata current() {
        return metadata;
    }

    @Override
    public TableMetadata refresh() {
        return metadata;
    }

    @Override
    public void commit(TableMetadata base, TableMetadata changed) {
        metadata = changed;
    }

    @Override
    public StoreFileIO io() {
        return files;
    }

    @Override
    public String metadataFileLocation(String name) {
        return metadata.location() + "/" + TableStore.METADATA + name;
    }

    @Override
    public LocationProvider locationProvider() {
        // Iceberg asks for it, but uses it only for deletion vectors, which format 2 does not have.
        return LocationProviders.locationsFor(metadata.location(), Map.of());
    }
}
