package io.barnabas.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.segment.SegmentFiles;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A later release must replay the journal that a crash of this one has left, so its bytes stay as they are. */
class GoldenJournalTest {

    private static final LogIdentity LOG = new LogIdentity(new UUID(1, 2), 3, 4);
    private static final JournalMark MARK = new JournalMark(0x1122334455667788L, 9, 4096, 0, false);
    private static final String MARK_BYTES =
            "01" + "1122334455667788" + "0000000000000009" + "0000000000001000" + "0000000000000000" + "00";
    private static final String ROUND_BYTES = "1122334455667788" + "0000000000000009" + "00000037" + "32e8e353"
            + "00000000000000010000000000000002" + "0000000000000003" + "0000000000000004"
            + "0000000000000005" + "0000000000000006" + "00000003" + "616263";

    @Test
    void aMarkAndARoundAreWrittenAsReleased() {
        JournalRound round = new JournalRound(JournalRound.BLOCK);
        round.add(LOG, 5, 6, 3).put(new byte[] {'a', 'b', 'c'});
        byte[] written = new byte[JournalRound.BLOCK];
        round.seal(MARK.id(), 9).get(written);

        assertThat(HexFormat.of().formatHex(MARK.encode())).isEqualTo(MARK_BYTES);
        assertThat(HexFormat.of().formatHex(written)).isEqualTo(HexFormat.of().formatHex(block()));
    }

    @Test
    void aReleasedJournalIsRead(@TempDir Path directory) throws Exception {
        Files.write(directory.resolve("0.journal"), block());
        Files.write(directory.resolve("1.journal"), new byte[0]);
        JournalMark mark = JournalMark.decode(HexFormat.of().parseHex(MARK_BYTES));

        try (JournalScan scan = JournalScan.read(SegmentFiles.direct(), directory, mark)) {
            assertThat(scan.damage()).isEmpty();
            assertThat(scan.writesOf(LOG)).singleElement().satisfies(write -> {
                assertThat(write.from()).isEqualTo(5);
                assertThat(write.to()).isEqualTo(6);
                assertThat(write.batches().read()).isEqualTo(ByteBuffer.wrap(new byte[] {'a', 'b', 'c'}));
            });
        }
    }

    private static byte[] block() {
        return Arrays.copyOf(HexFormat.of().parseHex(ROUND_BYTES), JournalRound.BLOCK);
    }
}
