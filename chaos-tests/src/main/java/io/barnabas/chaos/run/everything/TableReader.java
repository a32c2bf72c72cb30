package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.TableContent;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.facts.LogReader;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.TableMessages;
import io.barnabas.net.admin.message.TableMessages.Description;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.tables.PositionDeletes;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.KafkaColumn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.util.ByteBuffers;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.roaringbitmap.RoaringBitmap;

/** Waits until the table of a topic has caught up, and records the rows of its files. */
record TableReader(PlanSite site, PlanLedger ledger, String topic, boolean keepsLatest) {
    /** After failed rounds, a node pauses for up to 30 s. It may then have to start a converter. */
    private static final Duration TIMEOUT = Duration.ofSeconds(150);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    void read(LogReader log) throws InterruptedException, ExecutionException {
        Map<Integer, Long> ends = stableEnds(log);
        long deadlineMs = ledger.nowMs() + TIMEOUT.toMillis();
        // The manual asks for a rebuild when a recovery has lost records that the table has.
        boolean mayRebuild = ledger.excuses.stream()
                .anyMatch(excuse -> excuse.kind().isDamage()
                        && List.of(topic, Excuse.ALL_TOPICS).contains(excuse.topic()));
        while (true) {
            site.cluster().nodes().forEach(ChaosNode::raiseConverterPriority);
            Terminal.Result result =
                    site.terminal().run("table describe " + topic + " --output json", Terminal.Wait.USUAL);
            if (result.exit() == 0 && result.json().isObject()) {
                Description table = ReportJson.mapper().convertValue(result.json(), Description.class);
                if (mayRebuild && asksForRebuild(table)) {
                    site.terminal().run("table rebuild --yes " + topic, Terminal.Wait.USUAL);
                } else if (hasReached(table, ends)) {
                    ledger.note(content(table));
                    return;
                }
            }
            if (ledger.nowMs() > deadlineMs) {
                String output = result.output().strip().replaceAll("\\s+", " ");
                ledger.note(new TableContent(
                        topic, keepsLatest, "does not reach the offsets " + ends + ": " + output, List.of()));
                return;
            }
            Thread.sleep(PAUSE);
        }
    }

    private static boolean asksForRebuild(Description table) {
        return table.details() instanceof TableMessages.Details details
                        && details.rebuild() instanceof TableMessages.Summary rebuild
                ? rebuild.state().equals("unconfirmed")
                : table.summary().problem().contains("barnabas table rebuild");
    }

    /** Returns the last stable offsets, since a transaction may stay open after a recovery. */
    private Map<Integer, Long> stableEnds(LogReader log) throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> request = log.inSync(topic::equals).keySet().stream()
                .collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest()));
        Map<Integer, Long> ends = new HashMap<>();
        log.admin()
                .listOffsets(request, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .all()
                .get()
                .forEach((partition, end) -> ends.put(partition.partition(), end.offset()));
        return ends;
    }

    /** The table of a deleted topic has no log end offsets. */
    private static boolean hasReached(Description table, Map<Integer, Long> ends) {
        return table.summary().state().equals("converting")
                && table.details() instanceof TableMessages.Details details
                && details.rebuild() == null
                && !details.notices()
                        .contains(Notice.RECHECKING.text(table.summary().name()))
                && table.partitions().size() >= ends.size()
                && table.partitions().stream().allMatch(partition -> {
                    Long logEnd = partition.logEndOffset();
                    return logEnd != null
                            && partition.nextOffset() <= logEnd
                            && partition.nextOffset() >= ends.getOrDefault(partition.partition(), 0L);
                });
    }

    private TableContent content(Description table) {
        Map<Integer, List<LogContent.Entry>> rows;
        try {
            rows = rows(table.location()).stream()
                    .collect(Collectors.groupingBy(row -> row.partition().partition()));
        } catch (IOException | UncheckedIOException | NotFoundException e) {
            return new TableContent(topic, keepsLatest, "cannot be read: " + e, List.of());
        }
        List<TableContent.Partition> partitions = new ArrayList<>();
        for (TableMessages.Partition partition : table.partitions()) {
            partitions.add(new TableContent.Partition(
                    partition.partition(),
                    partition.firstOffset(),
                    partition.nextOffset(),
                    partition.gaps().stream()
                            .map(gap -> new TableContent.Gap(gap.fromOffset(), gap.toOffset()))
                            .toList(),
                    LogContent.records(rows.getOrDefault(partition.partition(), List.of()))));
            rows.remove(partition.partition());
        }
        return new TableContent(
                topic,
                keepsLatest,
                rows.isEmpty() ? "" : "has rows of the unknown partitions " + rows.keySet(),
                partitions);
    }

    private List<LogContent.Entry> rows(String location) throws IOException {
        Path directory = LocalFiles.pathOf(location).resolve("metadata");
        String version = Files.readString(directory.resolve("version-hint.text"));
        TableMetadata metadata =
                TableMetadataParser.fromJson(Files.readString(directory.resolve(version + ".metadata.json")));

        var store = StorageUrl.parse(site.tables().url()).open();
        Path root = LocalFiles.pathOf(site.tables().url());
        FileIO io = new LocalFiles();
        Function<ContentFile<?>, RowReader> readerOf = file -> new RowReader(
                store, root.relativize(LocalFiles.pathOf(file.location())).toString(), file.fileSizeInBytes());
        List<LogContent.Entry> rows = new ArrayList<>();
        // Iceberg decides which delete files apply to a data file, as it does for any reader.
        try (var tasks = new BaseTable(new StaticTableOperations(metadata, io, null), topic)
                .newScan()
                .planFiles()) {
            for (FileScanTask task : tasks) {
                RoaringBitmap deleted = new RoaringBitmap();
                for (DeleteFile file : task.deletes()) {
                    deleted.or(PositionDeletes.read(readerOf.apply(file))
                            .getOrDefault(task.file().location(), new RoaringBitmap()));
                }
                RowReader.Rows reader = readerOf.apply(task.file()).open(metadata.schema());
                int position = 0;
                for (StructLike row = reader.next(); row != null; row = reader.next()) {
                    if (!deleted.contains(position++)) {
                        rows.add(entry(row));
                    }
                }
            }
        }
        return rows;
    }

    private LogContent.Entry entry(StructLike row) {
        ByteBuffer keyBytes = KafkaColumn.key(row);
        String key = keyBytes == null
                ? ""
                : StandardCharsets.UTF_8.decode(keyBytes.duplicate()).toString();
        ByteBuffer raw = row.get(0, StructLike.class).get(KafkaColumn.RAW, ByteBuffer.class);
        // Random bytes may be JSON, which becomes columns. Only the key identifies such a row.
        long number = raw == null && key.matches(".*r\\d+")
                ? ledger.writeOf(key).map(Write::number).orElse(0L)
                : ledger.numberOf(key, ByteBuffers.toByteArray(raw));
        return new LogContent.Entry(
                new TopicPartition(topic, KafkaColumn.partition(row)), KafkaColumn.offset(row), number, 0);
    }

    /** Iceberg's access to the manifests, for reading only. */
    private record LocalFiles() implements FileIO {
        static Path pathOf(String location) {
            return Path.of(location.replaceFirst("^file:", "")).normalize();
        }

        @Override
        public InputFile newInputFile(String location) {
            return org.apache.iceberg.Files.localInput(pathOf(location).toFile());
        }

        @Override
        public OutputFile newOutputFile(String location) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void deleteFile(String location) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<String, String> properties() {
            return Map.of();
        }
    }
}
