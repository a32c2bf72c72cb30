package io.barnabas.tables.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.barnabas.net.admin.message.TableMessages.Gap;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Field;
import io.barnabas.net.schema.format.typed.DataType.Origin;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.seeds.Seeds;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RulesTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final long TODAY = 20_000;

    private static FileFacts file(long day, String run, long size, long low, long high, SplittableRandom random) {
        return new FileFacts(
                new FileName(day, new UUID(random.nextLong(), 0), run, 0),
                size,
                1_000,
                0,
                0,
                new FileFacts.Times(day * DAY_MS, day * DAY_MS),
                new FileFacts.Keys(
                        0, ByteString.copyFrom(Longs.toByteArray(low)), ByteString.copyFrom(Longs.toByteArray(high))));
    }

    @Test
    void mergesEndAndLeaveFewSmallRunsOfEachDay() throws Exception {
        Seeds.run("merges", 50, random -> {
            List<FileFacts> files = new ArrayList<>();
            for (int count = random.nextInt(600); count > 0; count--) {
                files.add(file(
                        TODAY - random.nextInt(3),
                        "r" + count,
                        1 + random.nextLong(1L << random.nextInt(10, 26)),
                        0,
                        0,
                        random));
            }
            for (var due = MergeRule.due(files, 0, TODAY * DAY_MS);
                    !due.isEmpty();
                    due = MergeRule.due(files, 0, TODAY * DAY_MS)) {
                for (Rewrite merge : due) {
                    long day = merge.files().getFirst().name().day();
                    assertThat(merge.files())
                            .hasSizeBetween(2, Rewrite.MAX_RUNS)
                            .allMatch(file -> file.name().day() == day && files.remove(file));
                    assertThat(MergeRule.sizeOf(merge.files())).isLessThanOrEqualTo(4 * FileFacts.TARGET_BYTES);
                    files.add(file(day, "m" + random.nextLong(), MergeRule.sizeOf(merge.files()), 0, 0, random));
                }
            }
            files.removeIf(file -> file.size() >= 2 * FileFacts.TARGET_BYTES);
            assertThat(files.stream().filter(file -> file.name().day() == TODAY - 1))
                    .hasSizeLessThan(2);
            assertThat(files.stream().filter(file -> file.name().day() == TODAY))
                    .hasSizeLessThanOrEqualTo(35);
        });
    }

    /** Each file stands for its keys by a sample of one key in 256 KB. */
    @Test
    @Tag("search")
    void aGrowingTableOfRandomKeysHasFewFilesForEachKeyAndWritesEachRowAFewTimes() throws Exception {
        long bytesPerKey = 256 << 10;
        Seeds.run("merges by key", Seeds.bound(1, 3), random -> {
            Map<FileFacts, List<Long>> files = new LinkedHashMap<>();
            Consumer<List<Long>> write = keys -> files.put(
                    file(TODAY, "r", keys.size() * bytesPerKey, keys.getFirst(), keys.getLast(), random), keys);
            long added = 0;
            long rewritten = 0;
            while (added * bytesPerKey < 4L << 30) {
                List<Long> keys = random.longs(random.nextInt(2, 60), 0, Long.MAX_VALUE)
                        .sorted()
                        .boxed()
                        .toList();
                write.accept(keys);
                added += keys.size();
                for (List<Rewrite> due; !(due = KeyMergeRule.due(List.copyOf(files.keySet()), 0, TODAY)).isEmpty(); ) {
                    for (Rewrite merge : due) {
                        List<Long> all = merge.files().stream()
                                .flatMap(file -> files.remove(file).stream())
                                .sorted()
                                .toList();
                        Lists.partition(all, Math.ceilDiv(all.size(), KeyMergeRule.keyRanges(all.size() * bytesPerKey)))
                                .forEach(write);
                        rewritten += all.size();
                    }
                    assertThat(rewritten).as("the keys that were written again").isLessThan(25 * added);
                }
            }
            long key = random.nextLong(Long.MAX_VALUE);
            assertThat(files.values())
                    .filteredOn(keys -> keys.getFirst() <= key && key <= keys.getLast())
                    .hasSizeLessThanOrEqualTo(12);
        });
    }

    @Test
    void identitiesSortAsTheirValuesAndNoneBeginsWithAnother() throws Exception {
        Seeds.run("identities", 200, random -> {
            long first = random.nextLong() >> random.nextInt(64);
            long second = random.nextLong() >> random.nextInt(64);
            assertThat(Integer.signum(Arrays.compareUnsigned(
                            RowKey.ofValue(Scalar.LONG, first), RowKey.ofValue(Scalar.LONG, second))))
                    .isEqualTo(Long.compare(first, second));
            byte[] bytes = new byte[random.nextInt(2, 70)];
            bytes[random.nextInt(bytes.length)] = 1;
            byte[] whole = RowKey.ofBytes(ByteBuffer.wrap(bytes));
            byte[] start = RowKey.ofBytes(ByteBuffer.wrap(bytes, 0, random.nextInt(bytes.length)));
            assertThat(Arrays.mismatch(whole, start)).isBetween(0, Math.min(whole.length, start.length) - 1);
        });
    }

    /** Tables and the remote storage keep these bytes. */
    @Test
    void identitiesAndErasedRecordsKeepTheirForm() throws Exception {
        DataType type = new DataType.Struct(
                "", List.of(new Field("n", Origin.VALUE, Scalar.INT), new Field("a", Origin.VALUE, Scalar.STRING)));
        assertThat(HexFormat.of()
                        .formatHex(RowKey.sortKey(
                                RowKey.ofValue(type, new Object[] {7, "x"}), ByteBuffer.allocate(1), true, 1, 2)))
                .isEqualTo("080678000004800000000000000700edc2ecd7527d535101000000010000000000000002");
        LogRecord record = new LogRecord(300, 5, null, ByteBuffer.allocate(3), List.of(), 0, null);
        byte[] stored = HexFormat.of().parseHex("01020101ac020f4e03cd2348e7a19b350e2b");
        assertThat(HexFormat.of()
                        .formatHex(ErasedRecords.encode(2, Stream.of(ErasedRecords.Entry.of("log", 1, record)))))
                .isEqualTo(HexFormat.of().formatHex(stored));
        assertThat(ErasedRecords.decode(ByteBuffer.wrap(stored)).has("log", 1, record))
                .isTrue();
        stored[4] ^= 1;
        assertThatThrownBy(() -> ErasedRecords.decode(ByteBuffer.wrap(stored))).hasMessageContaining("checksum");
    }

    @Test
    void everySkippedOffsetStaysInOneOfFewGaps() throws Exception {
        Seeds.run("gaps", 50, random -> {
            Cursor cursor = new Cursor(Position.at(0, 0), 1);
            List<Long> skipped = new ArrayList<>();
            for (int step = 0; step < 60; step++) {
                long to = cursor.next() + 1 + random.nextInt(3);
                switch (random.nextInt(3)) {
                    case 0 -> cursor.advanceTo(to);
                    case 1 -> cursor.compactedTo(to);
                    default -> {
                        skipped.addAll(List.of(cursor.next(), to - 1));
                        cursor.skipTo(to, "reason " + random.nextInt(2));
                    }
                }
            }
            List<Gap> gaps = cursor.gaps();
            assertThat(gaps).hasSizeLessThanOrEqualTo(Cursor.MAX_GAPS);
            assertThat(skipped)
                    .allSatisfy(offset -> assertThat(gaps)
                            .filteredOn(gap -> gap.fromOffset() <= offset && offset < gap.toOffset())
                            .hasSize(1));
        });
    }
}
