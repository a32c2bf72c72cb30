package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineSizeTest {

    @ParameterizedTest
    @CsvSource({
        // processors, heap in MB; lanes, reads, syncs, compaction, uploads, journal in MB
        "1, 128, 1, 4, 8, 1, 8, 128",
        "2, 6144, 1, 4, 8, 1, 8, 128",
        "8, 4096, 4, 4, 8, 2, 8, 512",
        "32, 455, 16, 16, 32, 1, 24, 128",
        "32, 8192, 16, 16, 32, 4, 24, 1024",
        "256, 65536, 16, 16, 32, 4, 24, 1024"
    })
    void threadsFollowTheProcessorsAndSizesAlsoTheHeap(
            int processors, long heap, int lanes, int reads, int syncs, int compaction, int uploads, long journal) {
        MachineSize size = new MachineSize(processors, heap << 20);

        assertThat(List.of(
                        size.lanes(),
                        size.readThreads(),
                        size.syncThreads(),
                        size.compactionThreads(),
                        size.uploadThreads()))
                .containsExactly(lanes, reads, syncs, compaction, uploads);
        assertThat(size.journalBytes(lanes)).isEqualTo(journal << 20);
    }

    @ParameterizedTest
    @CsvSource({"128, 1, 8", "512, 1, 16", "512, 8, 4", "128, 24, 1", "8192, 24, 16"})
    void theLargeRoundsOfAllJournalsShareAPartOfTheMemory(long heap, int directories, int round) {
        assertThat(new MachineSize(2, heap << 20).journalRoundBytes(directories))
                .isEqualTo(round << 20);
    }
}
