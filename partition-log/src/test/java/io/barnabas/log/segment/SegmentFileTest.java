package io.barnabas.log.segment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The interrupt of a reader closes the channel that it shares with the writer. */
class SegmentFileTest {

    @TempDir
    Path directory;

    private final AtomicBoolean closesNextUse = new AtomicBoolean();
    private final SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
        @Override
        public FileChannel open(Path file) throws IOException {
            return new ForwardingChannel(super.open(file)) {
                @Override
                public int write(ByteBuffer bytes) throws IOException {
                    closeIfDue();
                    return super.write(bytes);
                }

                @Override
                public void force(boolean metaData) throws IOException {
                    closeIfDue();
                    super.force(metaData);
                }

                private void closeIfDue() throws IOException {
                    if (closesNextUse.getAndSet(false)) {
                        close();
                    }
                }
            };
        }
    };

    @Test
    void aWriteIsRepeatedWhenTheChannelIsClosedUnderIt() throws IOException {
        SegmentFile file = new SegmentFile(files, directory.resolve("file"));
        closesNextUse.set(true);
        file.write(new ByteBuffer[] {UTF_8.encode("one "), UTF_8.encode("two")}, 0);
        file.release();

        assertThat(directory.resolve("file")).hasContent("one two");
    }

    @Test
    void aSyncIsRepeatedAndAsksForTheBytesToBeReadBack() throws IOException {
        SegmentFile file = new SegmentFile(files, directory.resolve("file"));
        file.write(new ByteBuffer[] {UTF_8.encode("one")}, 0);
        closesNextUse.set(true);

        assertThat(file.force()).isFalse();
        assertThat(file.force()).isTrue();
        file.release();
    }
}
