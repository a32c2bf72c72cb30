package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoterProgressTest {

    private static final VoterProgress PROGRESS =
            new VoterProgress(Map.of("2", TermIndex.valueOf(3, 100), "10", TermIndex.valueOf(4, 120)));

    @TempDir
    Path directory;

    @Test
    void aVoterIsOutdatedIfItsLogEndsBeforeAnEntryThatItHasStored() {
        assertThat(PROGRESS.isOutdated("2", TermIndex.valueOf(3, 99))).isTrue();
        assertThat(PROGRESS.isOutdated("2", TermIndex.valueOf(2, 500)))
                .as("a long log of an earlier term")
                .isTrue();
        assertThat(PROGRESS.isOutdated("2", TermIndex.valueOf(3, 100))).isFalse();
        assertThat(PROGRESS.isOutdated("7", TermIndex.valueOf(1, 1))).isFalse();
    }

    @Test
    void theReportOfAnOutdatedVoterDoesNotTakeItsProgressBack() {
        VoterProgress next =
                PROGRESS.with(Map.of("2", TermIndex.valueOf(1, 5), "3", TermIndex.valueOf(4, 121)), List.of("2", "3"));

        assertThat(next.stored()).isEqualTo(Map.of("2", TermIndex.valueOf(3, 100), "3", TermIndex.valueOf(4, 121)));
    }

    @Test
    void theFileKeepsItsFormatAndDamagedLinesAreSkipped() throws IOException {
        Path file = directory.resolve(VoterProgress.FILE);
        assertThat(VoterProgress.read(file)).isEqualTo(VoterProgress.NONE);

        PROGRESS.write(file);
        assertThat(file).hasContent("10 4 120\n2 3 100\n");

        Files.writeString(file, "10 4 120\n\0\0\n5 x 7\n2 3 100\n3 4 1");
        assertThat(VoterProgress.read(file)).isEqualTo(PROGRESS);
    }
}
