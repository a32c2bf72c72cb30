package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Streams;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.UploadedPartition;
import io.barnabas.net.admin.message.TableMessages.Comparison;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Answer;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.Ownership;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.cache.ParserCache;
import io.barnabas.net.schema.format.Candidates;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.rules.Resolver;
import io.barnabas.net.schema.rules.SchemaType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Type;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** The stores, the registry and the node of one topic, in the heap. */
final class Rig implements Node {
    final HeapStore log = new HeapStore();
    final HeapStore files = new HeapStore();
    final TableStore tables = new TableStore(files, "file:///tables", "id");
    final Map<Integer, Resolver.Source> schemas = new HashMap<>();
    private final Map<Integer, Resolver.Source> namesakes = new HashMap<>();
    long nowMs = Duration.ofDays(20_000).toMillis();
    String source = "topics/orders/first/";
    String valueSubject = "";
    String refusal = "";
    String mode = "append";
    String columns = "";
    long retentionMs = -1;
    boolean compacts;
    final Map<Integer, Long> trimmedBelow = new HashMap<>();
    boolean isStandby;
    Ownership ownership = new Ownership(0, false, true);

    private final int partitions;
    private final Map<String, UploadedPartition> uploaded = new HashMap<>();
    private Work work = newConverter();

    Rig(int partitions) {
        this.partitions = partitions;
        log.objects.put(ObjectStore.MARKER, new byte[1]);
        files.objects.put(TableSetup.MARKER, new byte[1]);
    }

    Work newConverter() {
        return new Work(this, _ -> new Stores(log, tables));
    }

    void restart() {
        work = newConverter();
    }

    /** Gives an id a second meaning, as another context does. */
    void registerNamesake(int id, String text) {
        namesakes.put(id, new Resolver.Source(id, id, SchemaType.AVRO, text, new LinkedHashMap<>()));
    }

    @Override
    public Answer ask(ConverterMessages.Report question) {
        if (question instanceof ConverterMessages.Permission(boolean deletes, var _)
                && deletes
                && !ownership.allowsDeletion()) {
            return Answer.refused("deletions are held");
        }
        if (!(question instanceof ConverterMessages.SchemaQuestion(var _, var _, Integer id, var _, int back))
                || !refusal.isEmpty()) {
            return Answer.refused(refusal);
        }
        List<Resolver.Source> found = Stream.of(schemas.get(id == null ? schemas.size() - back : id), namesakes.get(id))
                .filter(Objects::nonNull)
                .toList();
        return new Answer(
                "",
                new Candidates<>(found, List.of(), true, "two schemas"),
                "no such schema",
                isStandby && found.isEmpty(),
                true);
    }

    UploadedPartition partition(int partition) {
        return uploaded.computeIfAbsent(source + partition, _ -> new UploadedPartition(log, source, partition));
    }

    /** Leaves only some offsets of partition 0, as compaction does. */
    void compact(Map<Long, SimpleRecord> kept) throws IOException {
        long end = partition(0).manifest().endOffset();
        MemoryRecordsBuilder batch =
                MemoryRecords.builder(ByteBuffer.allocate(1_000), Compression.NONE, TimestampType.CREATE_TIME, 0);
        new TreeMap<>(kept).forEach(batch::appendWithOffset);
        batch.overrideLastOffset(end - 1);
        partition(0).upload(List.of(batch.build().buffer()), List.of(), nowMs);
        partition(0).change(manifest -> manifest.cleanedTo(end));
    }

    int register(SchemaType type, String text) {
        int id = schemas.size() + 1;
        schemas.put(id, new Resolver.Source(id, id, type, text, new LinkedHashMap<>()));
        return id;
    }

    byte[] encode(int id, String json) throws Exception {
        Resolver.Source schema = schemas.get(id);
        return new SchemaId.Numeric(id)
                .before(schema.type()
                        .parser()
                        .parse(schema.text(), schema.references())
                        .encodeText(json, Optional.empty()));
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Uploads one batch, and returns the key of its segment. */
    String upload(int partition, SimpleRecord... records) throws IOException {
        UploadedPartition target = partition(partition);
        return target.upload(
                List.of(MemoryRecords.withRecords(target.manifest().endOffset(), Compression.NONE, records)
                        .buffer()),
                List.of(),
                nowMs);
    }

    String upload(byte[]... values) throws IOException {
        return upload(
                0,
                Stream.of(values)
                        .map(value -> new SimpleRecord(nowMs, null, value))
                        .toArray(SimpleRecord[]::new));
    }

    String uploadText(String... values) throws IOException {
        return upload(Stream.of(values).map(Rig::utf8).toArray(byte[][]::new));
    }

    /** Returns a record of the present time. A null value makes a tombstone. */
    SimpleRecord record(String key, String json) {
        return new SimpleRecord(
                nowMs, key == null ? null : utf8(key), json == null ? null : utf8(json.replace('\'', '"')));
    }

    TableWork order(ConverterMessages.Job job) {
        return new TableWork(
                new ConverterMessages.Places("", "", "id"),
                new ConverterMessages.Topic(
                        "orders",
                        source,
                        partitions,
                        new ConverterMessages.Settings(
                                mode,
                                valueSubject,
                                columns,
                                retentionMs,
                                compacts,
                                Duration.ofDays(1).toMillis()),
                        trimmedBelow),
                ownership,
                job,
                TableState.VERSION,
                nowMs,
                nowMs);
    }

    Outcome run(ConverterMessages.Job job) {
        return work.carryOut(order(job));
    }

    Outcome round() {
        return run(new ConverterMessages.Convert());
    }

    List<String> similarFields(String key) {
        return Objects.requireNonNull(search(key)).similarFields();
    }

    private ConverterMessages.@Nullable Found search(String key) {
        Map<Integer, Long> ends = new HashMap<>();
        IntStream.range(0, partitions)
                .forEach(id -> ends.put(id, partition(id).manifest().endOffset()));
        return run(new ConverterMessages.Search(utf8(key), ends, false)).found();
    }

    /** Searches a key and stores its records as erased, as a node does. Returns their number; -1 if the search has failed. */
    long beginErasure(String key) {
        ConverterMessages.Found found = search(key);
        if (found == null) {
            return -1;
        }
        log.objects.put(ConverterMessages.ERASED + "orders", found.erased());
        return found.records();
    }

    Set<Notice> notices() throws IOException {
        return state().noticesSince(0);
    }

    /** Runs rounds until the table has all records, and fails for a problem. */
    void convert() {
        Outcome outcome;
        do {
            outcome = round();
            assertThat(outcome.problem()).isEmpty();
        } while (outcome.hasMore());
        assertThat(outcome.isComplete()).isTrue();
    }

    Comparison verify() throws IOException {
        Outcome outcome = run(new ConverterMessages.Compare(build().number()));
        assertThat(outcome.problem()).isEmpty();
        return outcome.comparison();
    }

    TableStore.StoredBuild build() throws IOException {
        return tables.lineup("orders").serving().orElseThrow();
    }

    TableState state() throws IOException {
        return tables.state(build());
    }

    TableVersion version(TableStore.StoredBuild build) throws IOException {
        return TableVersion.read(
                new ConversionContext(
                        order(new ConverterMessages.Convert()),
                        new Stores(log, tables),
                        this,
                        new ParserCache(),
                        new FileCache()),
                build);
    }

    /** Returns the rows of the newest version by partition and offset. Nulls are left out, and bytes are shown as text. */
    List<ObjectNode> rows() throws IOException {
        return rows(version(build()));
    }

    List<ObjectNode> rows(TableVersion table) throws IOException {
        List<ObjectNode> rows = new ArrayList<>();
        Schema schema = table.current().schema();
        new TableFiles(table, new FileCache())
                .readLive(schema, row -> rows.add((ObjectNode) json(schema.asStruct(), row)));
        rows.sort(Comparator.comparingLong(
                        (ObjectNode row) -> row.at("/_kafka/partition").asLong())
                .thenComparingLong(row -> row.at("/_kafka/offset").asLong()));
        return rows;
    }

    /** Returns each row without {@code _kafka}, as JSON with single quotes. */
    List<String> values() throws IOException {
        return rows().stream()
                .map(row -> row.without("_kafka").toString().replace('"', '\''))
                .toList();
    }

    /** Returns the part of the table's bytes that Iceberg plans to read for a filter. */
    double plannedShare(Expression filter) throws IOException {
        Table table = version(build()).table();
        try (var some = table.newScan().filter(filter).planFiles();
                var all = table.newScan().planFiles()) {
            return (double) Streams.stream(some)
                            .mapToLong(task -> task.file().fileSizeInBytes())
                            .sum()
                    / Streams.stream(all)
                            .mapToLong(task -> task.file().fileSizeInBytes())
                            .sum();
        }
    }

    List<String> raws() throws IOException {
        return rows().stream().map(row -> row.at("/_kafka/raw").asText()).toList();
    }

    private static JsonNode json(Type type, Object value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (value) {
            case null -> nodes.nullNode();
            case StructLike struct -> {
                ObjectNode object = nodes.objectNode();
                for (int i = 0; i < struct.size(); i++) {
                    var field = type.asStructType().fields().get(i);
                    if (struct.get(i, Object.class) != null) {
                        object.set(field.name(), json(field.type(), struct.get(i, Object.class)));
                    }
                }
                yield object;
            }
            case List<?> list -> {
                ArrayNode array = nodes.arrayNode();
                list.forEach(item -> array.add(json(type.asListType().elementType(), item)));
                yield array;
            }
            case Map<?, ?> map -> {
                ObjectNode object = nodes.objectNode();
                map.forEach((key, item) ->
                        object.set(key.toString(), json(type.asMapType().valueType(), item)));
                yield object;
            }
            case ByteBuffer bytes ->
                nodes.textNode(StandardCharsets.ISO_8859_1.decode(bytes).toString());
            case String text -> nodes.textNode(text);
            case Integer _, Long _ -> nodes.numberNode(((Number) value).longValue());
            default -> nodes.pojoNode(value);
        };
    }
}
