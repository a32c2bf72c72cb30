package io.barnabas.log.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.rules.FormerBatches;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.PowerLossFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("search")
class EvictedProducersTest {

    private static final Path DIRECTORY = Path.of("/log");

    private final Queue<Runnable> merges = new ArrayDeque<>();
    private final List<IOException> failures = new ArrayList<>();
    private PowerLossFiles files = new PowerLossFiles(new SplittableRandom(1));
    private long highWatermark = Long.MAX_VALUE;
    private long expiredBeforeMs;
    private long nextOffset;

    @Test
    void aPowerLossAtAnyStepKeepsAllSyncedEntries() throws Exception {
        Seeds.run("power loss", Seeds.bound(10, 60), random -> {
            files = new PowerLossFiles(random.split());
            EvictedProducers evicted = open();
            Map<Long, Long> added = new HashMap<>();
            Map<Long, Long> synced = Map.of();
            long needed = 0;
            files.cutPowerAtStep(files.steps() + random.nextInt(1, 400));
            try {
                while (!files.isLost()) {
                    List<ProducerEntry> entries = entries(random.longs(random.nextInt(1, 40), 0, 100));
                    entries.forEach(entry -> added.put(entry.producerId(), entry.lastOffset()));
                    evicted.add(entries);
                    if (random.nextInt(4) == 0) {
                        needed = evicted.sync();
                        synced = Map.copyOf(added);
                    }
                    merge();
                }
            } catch (IOException e) {
                assertThat(files.isLost()).as(e.toString()).isTrue();
            }
            merges.clear();
            files = files.afterPowerLoss(random);
            EvictedProducers reopened = open();
            assertThat(reopened.keepBelow(nextOffset, needed)).isTrue();
            synced.forEach((id, offset) -> assertThat(
                            reopened.find(id).join().orElseThrow().lastOffset())
                    .isGreaterThanOrEqualTo(offset));
        });
    }

    @Test
    void findsEachEntryInFewFiles() throws Exception {
        EvictedProducers evicted = open();
        for (long first = 0; first < 14_000; first += 200) {
            evicted.add(entries(LongStream.range(first / 2, first / 2 + 100).map(id -> 2 * id)));
            merge();
        }
        assertThat(files.list(DIRECTORY)).hasSizeLessThan(10);
        for (long id = 0; id < 14_000; id += 41) {
            assertThat(evicted.find(id).join().map(ProducerEntry::lastOffset).orElse(-1L))
                    .isEqualTo(id % 2 == 0 ? id / 2 : -1);
        }
        List<ProducerEntry> all = new ArrayList<>();
        evicted.forEach(all::add);
        assertThat(all).hasSize(7_000);
    }

    @Test
    void aTruncationRemovesUncommittedEntriesAndKeepsTheOthers() throws Exception {
        EvictedProducers evicted = open();
        highWatermark = 5;
        for (long id = 0; id < 20; id++) {
            evicted.add(entries(LongStream.of(id)));
            merge();
        }
        assertThat(evicted.keepBelow(5, 5)).isTrue();
        assertThat(evicted.find(4).join()).isPresent();
        assertThat(evicted.find(5).join()).isEmpty();
        assertThat(evicted.keepBelow(4, 5))
                .as("the snapshot needs a deleted file")
                .isFalse();
    }

    @Test
    void aMergeThatATruncationHasOvertakenIsDropped() throws Exception {
        List<EvictedProducers> truncated = new ArrayList<>();
        SegmentFiles overtaking = new ForwardingFiles(files) {
            @Override
            public FileChannel open(Path file) throws IOException {
                // The draft, whose numbers are 0, is opened after the merge's inputs.
                if (file.getFileName().toString().matches("[0\\D]+")) {
                    assertThat(truncated.removeFirst().keepBelow(4, 0)).isTrue();
                }
                return super.open(file);
            }
        };
        EvictedProducers evicted = EvictedProducers.open(
                overtaking,
                DIRECTORY,
                new ProducerThreads(Runnable::run, merges::add),
                new EvictedProducers.Log(() -> highWatermark, () -> 0, failures::add));
        for (long id = 0; id < 8; id++) {
            evicted.add(entries(LongStream.of(id)));
        }
        truncated.add(evicted);
        merge();
        assertThat(evicted.find(3).join()).isPresent();
        assertThat(evicted.find(4).join()).isEmpty();
        assertThat(failures).isEmpty();
    }

    @Test
    void damageIsNeverTakenForAnUnknownProducer() throws Exception {
        EvictedProducers evicted = open();
        evicted.add(entries(LongStream.range(0, 10)));
        long needed = evicted.sync();
        try (FileChannel file = files.open(DIRECTORY.resolve("1-1.producers"))) {
            file.position(4_200).write(ByteBuffer.wrap(new byte[] {77}));
        }
        List<String> faults = new ArrayList<>();
        ProducerFileCheck.run(files, DIRECTORY, needed, false, (file, fault) -> faults.add(fault));
        assertThat(faults).singleElement().asString().contains("block 1 has a wrong CRC");
        assertThat(evicted.find(3)).isCompletedExceptionally();
        assertThat(failures.getFirst()).hasMessageContaining("1-1.producers is damaged");
        assertThat(evicted.find(3)).isCompletedExceptionally();
        assertThatThrownBy(evicted::sync).isInstanceOf(IOException.class);

        EvictedProducers reopened = open();
        assertThat(reopened.keepBelow(10, needed)).isFalse();
        reopened.write(entries(LongStream.range(0, 10)));
        reopened.closeGaps();
        reopened.sync();
        assertThat(open().keepBelow(20, needed)).isTrue();
    }

    @Test
    void expiredEntriesLeaveTheDisk() throws Exception {
        EvictedProducers evicted = open();
        for (long first = 0; first < 3_000; first += 1_000) {
            evicted.add(entries(LongStream.range(first, first + 1_000)));
        }
        expiredBeforeMs = 2_500;
        long needed = evicted.sync();
        merge();
        assertThat(files.list(DIRECTORY))
                .containsExactlyInAnyOrder(DIRECTORY.resolve("1-2.producers"), DIRECTORY.resolve("3-3.producers"));
        assertThat(evicted.find(2_499).join()).isEmpty();
        assertThat(evicted.find(2_500).join()).isPresent();
        assertThat(open().keepBelow(nextOffset, needed)).isTrue();
    }

    @Test
    void theFormatOfLevelNineStaysTheSame() throws Exception {
        open().write(entries(LongStream.of(7, 300)));
        ByteBuffer bytes = ByteBuffer.allocate(8_192);
        try (FileChannel file = files.open(DIRECTORY.resolve("1-1.producers.tmp"))) {
            assertThat(file.size()).isEqualTo(file.read(bytes, 0));
        }
        assertThat(HexFormat.of().formatHex(bytes.array()).replaceAll("(00){20,}", " "))
                .isEqualTo(
                        "f9e0f6270000000000000001000000010000000000000007000000000000012c00000000000000020000000000000001 "
                                + "9cf8036b0000000100000000000000070000001b220808071a0020012801220f08ac021a0418012001200128013001 ");
    }

    private EvictedProducers open() throws IOException {
        return EvictedProducers.open(
                files,
                DIRECTORY,
                new ProducerThreads(Runnable::run, merges::add),
                new EvictedProducers.Log(() -> highWatermark, () -> expiredBeforeMs, failures::add));
    }

    private void merge() {
        while (!merges.isEmpty()) {
            merges.remove().run();
        }
    }

    /** Returns an entry with one new batch for each producer. It was seen at the time that equals its offset. */
    private List<ProducerEntry> entries(LongStream ids) {
        return ids.distinct()
                .mapToObj(id -> {
                    long offset = nextOffset++;
                    List<ProducerEntry.Sent> batches = List.of(new ProducerEntry.Sent(0, 0, offset, offset));
                    return new ProducerEntry(id, (short) 0, batches, -1, -1, 0, offset, FormerBatches.NONE);
                })
                .toList();
    }
}
