package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.net.admin.message.TableMessages.Gap;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Ownership;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rounds under faults, and through the events in the life of a log. */
class RoundTest {
    private static final long MINUTE_MS = 60_000;
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final Rig rig = new Rig(1);

    @Test
    void aBatchThatWouldUnpackBeyondTheHeapIsAGap() throws Exception {
        // One block of snappy, which begins with its unpacked length: 200 MB.
        ByteBuffer batch = ByteBuffer.allocate(10 << 20);
        batch.put(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, new byte[] {(byte) 0x80, (byte) 0x80, (byte) 0x80, 100});
        DefaultRecordBatch.writeHeader(
                batch.duplicate(),
                0,
                0,
                batch.limit(),
                (byte) 2,
                CompressionType.SNAPPY,
                TimestampType.CREATE_TIME,
                0,
                0,
                -1,
                (short) -1,
                -1,
                false,
                false,
                false,
                0,
                1);
        rig.partition(0).upload(List.of(batch), List.of(), rig.nowMs);
        rig.uploadText("next");

        rig.convert();

        assertThat(rig.raws()).containsExactly("next");
        assertThat(rig.state().positions().get(0).gaps())
                .extracting(Gap::fromOffset, Gap::toOffset, Gap::reason)
                .containsExactly(tuple(0L, 1L, "the batch is too large to unpack"));
    }

    @Test
    @Tag("search")
    void eachCommittedRecordIsOneRowThroughFailuresLostResponsesAndFrozenConverters() throws Exception {
        Seeds.run("rounds under faults", Seeds.bound(2, 60), random -> {
            Rig faulty = new Rig(2);
            List<List<String>> committed = List.of(new ArrayList<>(), new ArrayList<>());
            Work rival = faulty.newConverter();
            boolean[] isFrozen = {false};
            faulty.files.before = _ -> {
                if (!isFrozen[0] && random.nextInt(14) == 0) {
                    // Another node converts and sweeps while this converter stands still.
                    isFrozen[0] = true;
                    faulty.nowMs += 61 * MINUTE_MS;
                    rival.carryOut(faulty.order(new ConverterMessages.Convert()));
                    isFrozen[0] = false;
                }
                failNowAndThen(random);
            };
            faulty.files.after = _ -> failNowAndThen(random);
            for (int round = 0; round < 25; round++) {
                int partition = random.nextInt(2);
                uploadTransaction(faulty, partition, random.nextInt(3) > 0, committed.get(partition));
                faulty.files.refusesAfterWriting = random.nextBoolean();
                faulty.nowMs += random.nextInt(30) * MINUTE_MS;
                faulty.round();
            }
            faulty.files.before = _ -> {};
            faulty.files.after = _ -> {};
            faulty.convert();

            assertThat(faulty.raws())
                    .isEqualTo(committed.stream().flatMap(List::stream).toList());
            assertThat(faulty.verify().differences()).isEmpty();
            assertThatNoOrphansRemain(faulty);
        });
    }

    private static void failNowAndThen(SplittableRandom random) throws IOException {
        if (random.nextInt(30) == 0) {
            throw new IOException("the store does not respond");
        }
    }

    private static void uploadTransaction(Rig rig, int partition, boolean commits, List<String> committed)
            throws IOException {
        long offset = rig.partition(partition).manifest().endOffset();
        String value = partition + "-" + offset;
        ByteBuffer records = MemoryRecords.withTransactionalRecords(
                        offset, Compression.NONE, 7, (short) 0, 0, 0, new SimpleRecord(1, Rig.utf8(value)))
                .buffer();
        EndTransactionMarker marker =
                new EndTransactionMarker(commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
        ByteBuffer end = MemoryRecords.withEndTransactionMarker(offset + 1, 1, 0, 7, (short) 0, marker)
                .buffer();
        List<AbortedTransaction> aborted = commits ? List.of() : List.of(new AbortedTransaction(7, offset, offset + 1));
        rig.partition(partition).upload(List.of(records), aborted, rig.nowMs);
        rig.partition(partition).upload(List.of(end), aborted, rig.nowMs);
        if (commits) {
            committed.add(value);
        }
    }

    private static void assertThatNoOrphansRemain(Rig rig) throws IOException {
        // The next midnight, after which no other day begins.
        rig.nowMs += DAY_MS - rig.nowMs % DAY_MS;
        for (int hour = 0; hour < 3; hour++) {
            rig.nowMs += 61 * MINUTE_MS;
            rig.convert();
        }
        TableVersion table = rig.version(rig.build());
        assertThat(table.current().snapshots()).hasSize(1);
        assertThat(rig.files.keys(rig.build().directory() + TableStore.DATA))
                .hasSize((int) table.state().totals().files());
        // The hint, two versions, the list of manifests, and the manifests.
        assertThat(rig.files.keys(rig.build().directory() + TableStore.METADATA))
                .hasSize(4
                        + table.current()
                                .currentSnapshot()
                                .allManifests(table.io())
                                .size());
        String version = rig.build().hint();
        rig.nowMs += 61 * MINUTE_MS;
        rig.convert();
        assertThat(rig.build().hint()).as("the version of an idle table").isEqualTo(version);
    }

    @Test
    @Tag("search")
    void aDayOfSmallRoundsLeavesFewFilesAndNoDuplicates() throws Exception {
        int partitions = Seeds.bound(3, 100);
        int rounds = Seeds.bound(70, 1_440);
        Rig busy = new Rig(partitions);
        for (int round = 0; round < rounds; round++) {
            for (int partition = 0; partition < partitions; partition++) {
                busy.upload(partition, new SimpleRecord(busy.nowMs, Rig.utf8("{\"round\":" + round + "}")));
            }
            if (round % 50 == 0) {
                busy.restart();
            }
            busy.convert();
            assertThat(busy.state().totals().files()).isLessThan(30);
            busy.nowMs += MINUTE_MS;
        }
        assertThatNoOrphansRemain(busy);
        assertThat(busy.verify().differences()).isEmpty();
        assertThat(busy.verify().comparedRows()).isEqualTo(rounds * partitions);
    }

    @Test
    void aQueryHasAnHourAfterItsSnapshotIsReplacedHoweverOldThatIs() throws Exception {
        for (String value : List.of("a", "b")) {
            rig.uploadText(value);
            rig.convert();
        }
        TableVersion query = rig.version(rig.build());
        rig.nowMs += Duration.ofDays(7).toMillis();
        rig.convert();
        rig.nowMs += 59 * MINUTE_MS;
        rig.convert();

        assertThat(rig.state().totals().files()).isOne();
        assertThat(rig.rows(query)).hasSize(2);
        rig.nowMs += 11 * MINUTE_MS;
        rig.convert();
        assertThatThrownBy(() -> rig.rows(query)).hasMessageContaining("is missing");
    }

    @Test
    void expiredRecordsAreConvertedWhileTheyAreKeptAndOtherwiseNamedAsAGap() throws Exception {
        rig.uploadText("before the table");
        rig.partition(0).change(manifest -> manifest.startingAt(1, rig.nowMs - 1));
        rig.convert();
        rig.uploadText("forgotten");
        rig.partition(0)
                .change(manifest -> manifest.startingAt(2, rig.nowMs + 1).forgetting(rig.nowMs + 1));
        rig.log.objects.remove(rig.uploadText("lost"));
        rig.uploadText("expired");
        rig.uploadText("live");
        rig.partition(0).change(manifest -> manifest.startingAt(4, rig.nowMs + 2));
        rig.convert();

        assertThat(rig.raws()).containsExactly("expired", "live");
        assertThat(rig.state().positions().get(0).gaps())
                .extracting(Gap::fromOffset, Gap::toOffset, Gap::reason)
                .containsExactly(
                        tuple(1L, 2L, "expired before the conversion"),
                        tuple(2L, 3L, "expired, and missing or damaged"));
        assertThat(rig.verify())
                .extracting("comparedRows", "otherRows", "gapOffsets", "differences")
                .containsExactly(1L, 1L, 2L, List.of());
    }

    @Test
    void aPartitionWaitsAtAHoleAndOthersGoOn() throws Exception {
        Rig two = new Rig(2);
        two.uploadText("a");
        two.uploadText("b");
        two.uploadText("c");
        two.upload(1, new SimpleRecord(Rig.utf8("other")));
        two.partition(0).change(manifest -> manifest.without(segment -> segment.fromOffset() == 1));

        assertThat(two.round().problem()).contains("partition 0 waits", "offsets from 1 to 1");
        assertThat(two.raws()).containsExactly("a", "other");

        RemoteSegment placeholder = new RemoteSegment(SegmentName.placeholder(1, 2, 9), 1, 2, 0, 0, -1, 0);
        two.partition(0).change(manifest -> manifest.with(placeholder, List.of()));
        two.convert();
        assertThat(two.raws()).containsExactly("a", "c", "other");
        assertThat(two.state().totals().gapOffsets()).isOne();
    }

    @Test
    void aLogWithOtherRecordsStopsTheTableForGood() throws Exception {
        rig.uploadText("a");
        rig.uploadText("lost", "lost");
        rig.convert();
        rig.partition(0).change(manifest -> manifest.abandonedFrom(1, rig.nowMs));
        assertThat(rig.round().problem()).contains("end at offset 1", "table rebuild orders");

        rig.uploadText("new", "new");
        rig.partition(0).change(manifest -> manifest.stamped(10_000, rig.nowMs, 3, false));
        assertThat(rig.round().problem()).contains("has other records");
        rig.partition(0).change(manifest -> manifest.startingAt(3, 1).forgetting(1));
        rig.uploadText("later");
        rig.restart();
        assertThat(rig.round().problem()).contains("has other records");
        assertThat(rig.raws()).containsExactly("a", "lost", "lost");

        rig.tables.commit(rig.tables.unused("orders", 2), TableStore.REQUESTED);
        rig.convert();
        assertThat(rig.raws()).containsExactly("later");
    }

    @Test
    void recordsThatAreUploadedAgainAreTheSame() throws Exception {
        List<ByteBuffer> batches = new ArrayList<>();
        for (int offset = 0; offset < 3; offset++) {
            batches.add(MemoryRecords.withRecords(offset, Compression.zstd().build(), new SimpleRecord(Rig.utf8("v")))
                    .buffer());
            rig.partition(0).upload(batches, List.of(), rig.nowMs);
            rig.convert();
        }
        assertThat(rig.rows()).hasSize(3);
    }

    @Test
    void anotherLogGetsAnotherBuildAndAStaleOrderChangesNothing() throws Exception {
        rig.uploadText("old");
        rig.convert();
        TableStore.StoredBuild first = rig.build();
        rig.source = "topics/orders/second/";
        rig.uploadText("new");
        rig.refusal = "not the owner";
        assertThat(rig.round().problem()).isEqualTo("not the owner");
        assertThat(rig.tables.builds("orders")).containsExactly(first);

        rig.refusal = "";
        rig.convert();
        assertThat(rig.raws()).containsExactly("new");
        assertThat(rig.tables.builds("orders")).hasSize(2).endsWith(first);
    }

    @Test
    void theRowsOfADiscardedCloneAreTakenOutAgain() throws Exception {
        rig.uploadText("original");
        rig.convert();
        rig.ownership = new Ownership(5, false, false);
        for (int hour = 0; hour < 10; hour++) {
            rig.uploadText("clone");
            rig.nowMs += 61 * MINUTE_MS;
            rig.convert();
        }
        rig.partition(0).change(manifest -> manifest.truncatedTo(1));
        rig.uploadText("original again");
        rig.ownership = new Ownership(9, true, false);
        rig.convert();

        assertThat(rig.raws()).containsExactly("original", "original again");
        rig.ownership = new Ownership(0, false, true);
        assertThatNoOrphansRemain(rig);
    }

    @Test
    void aRecordWaitsForTheRegistryAndOnAStandbyForItsSchema() throws Exception {
        int id = rig.register(SchemaType.AVRO, "\"string\"");
        rig.upload(Rig.utf8("plain"), rig.encode(id, "\"typed\""), new byte[] {0, 0, 0, 0, 9});
        var schema = rig.schemas.remove(id);
        rig.isStandby = true;
        assertThat(rig.round().problem()).contains("offset 1 waits");
        assertThat(rig.rows()).hasSize(1);

        rig.schemas.put(id, schema);
        assertThat(rig.round().problem()).contains("offset 2 waits");
        rig.nowMs += 11 * MINUTE_MS;
        rig.convert();
        assertThat(rig.values()).containsExactly("{}", "{'value':'typed'}", "{}");
        assertThat(rig.state().totals().badRows()).isOne();
        assertThat(rig.verify().differences()).isEmpty();
    }

    @Test
    void anEmptyMountPointIsNeitherANewTableNorAnEmptyLog() throws Exception {
        rig.uploadText("a");
        rig.files.objects.clear();
        assertThat(rig.round().problem()).contains(TableSetup.MARKER);
        assertThat(rig.files.objects).isEmpty();

        rig.files.objects.put(TableSetup.MARKER, new byte[1]);
        rig.log.objects.clear();
        assertThat(rig.round().problem()).contains(ObjectStore.MARKER);
    }

    @Test
    void aTableWithoutItsHintIsNotReplaced() throws Exception {
        rig.uploadText("a");
        rig.convert();
        TableStore.StoredBuild build = rig.build();
        rig.files.objects.remove(build.directory() + TableStore.HINT);
        rig.restart();
        assertThat(rig.round().problem()).contains("version-hint.text is missing");

        rig.files.objects.put(build.directory() + TableStore.HINT, Rig.utf8(build.hint() + "\n"));
        rig.convert();
        assertThat(rig.raws()).containsExactly("a");
    }

    @Test
    void damageIsFoundAndNeitherMergedNorSwept() throws Exception {
        for (String value : List.of("aaaa", "bbbb")) {
            rig.uploadText(value);
            rig.convert();
        }
        List<String> data = rig.files.keys(rig.build().directory() + TableStore.DATA);
        rig.files.objects.get(data.getFirst())[30] ^= 1;
        assertThat(rig.verify().differences()).anyMatch(line -> line.contains("is damaged"));
        rig.nowMs += Duration.ofDays(1).toMillis();
        assertThat(rig.round().problem()).contains("cannot be merged", "is damaged");

        TableVersion table = rig.version(rig.build());
        String list = table.io().keyOf(table.current().currentSnapshot().manifestListLocation());
        rig.files.objects.compute(list, (_, bytes) -> Arrays.copyOf(bytes, bytes.length - 20));
        rig.nowMs += Duration.ofDays(1).toMillis();
        assertThat(rig.round().problem()).contains("cannot be deleted");
        assertThat(rig.files.objects).containsKeys(data.toArray(String[]::new));
    }

    @Test
    void aComparisonNoticesOtherRecordsAndOtherValues() throws Exception {
        rig.uploadText("{\"a\":1}");
        rig.convert();
        rig.partition(0).change(manifest -> manifest.truncatedTo(0));
        rig.uploadText("{\"a\":2}");
        assertThat(rig.verify().differences()).singleElement().asString().contains("other values");

        rig.partition(0).change(manifest -> manifest.truncatedTo(0));
        rig.upload(0, new SimpleRecord(rig.nowMs, Rig.utf8("key"), Rig.utf8("{\"a\":1}")));
        assertThat(rig.verify().differences()).singleElement().asString().contains("keys");
    }

    @Test
    void aClockThatWasAheadDoesNotStopTheTable() throws Exception {
        rig.uploadText("a");
        rig.convert();
        rig.files.objects.compute(
                rig.build().metadataKey(),
                (_, json) -> Rig.utf8(new String(json, StandardCharsets.UTF_8)
                        .replaceAll("(\"(timestamp|last-updated)-ms\":)\\d+", "$19000000000000")));
        rig.uploadText("b");
        rig.convert();
        assertThat(rig.raws()).containsExactly("a", "b");
    }

    @Test
    void theLogCannotBeChanged() {
        ObjectStore log = new Stores(rig.log, rig.tables).log();
        assertThatThrownBy(() -> log.delete(List.of(ObjectStore.MARKER)))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> log.put("a", ObjectStore.Content.of(new byte[1])))
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void trimmedRecordsNeverBecomeRows() throws Exception {
        rig.uploadText("before");
        rig.convert();
        rig.uploadText("secret", "after");
        rig.trimmedBelow.put(0, 2L);
        rig.convert();
        assertThat(rig.raws()).containsExactly("before", "after");
        assertThat(rig.state().positions().get(0).gaps())
                .extracting(Gap::fromOffset, Gap::toOffset, Gap::reason)
                .containsExactly(tuple(1L, 2L, "trimmed before the conversion"));

        // The manifest does not show the trim yet.
        rig.tables.commit(rig.tables.unused("orders", 2), TableStore.REQUESTED);
        rig.convert();
        assertThat(rig.raws()).containsExactly("after");
    }
}
