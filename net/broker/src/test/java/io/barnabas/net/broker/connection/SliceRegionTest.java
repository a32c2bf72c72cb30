package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.LogSlice;
import io.barnabas.log.rules.BatchHeader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.FileRegion;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.ReferenceCounted;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records are sent whole, however many of them are in their file yet. */
class SliceRegionTest {

    private static final int SIZE = 150_000;
    private static final int SKIPPED = 100;

    private final byte[] bytes = new byte[SIZE];
    private int releases;

    @ParameterizedTest
    @CsvSource({"0, false", "90000, false", "150000, false", "0, true", "90000, true", "150000, true"})
    void theClientGetsAllBytesAndTheSliceIsReleasedOnce(int inFile, boolean isEncrypted, @TempDir Path directory)
            throws IOException {
        new SplittableRandom(1).nextBytes(bytes);
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("log"), Arrays.copyOf(bytes, inFile)))) {
            List<ReferenceCounted> regions = new ArrayList<>();
            SliceRegion.addTo(regions, new SliceRecords(new Slice(file, inFile), SKIPPED, SIZE - SKIPPED));
            EmbeddedChannel channel = isEncrypted
                    ? new EmbeddedChannel(new ChunkedWriteHandler(), new SliceRegion.InPieces())
                    : new EmbeddedChannel();

            regions.forEach(channel::writeAndFlush);

            assertThat(Arrays.mismatch(received(channel), Arrays.copyOfRange(bytes, SKIPPED, SIZE)))
                    .isNegative();
            assertThat(releases).isOne();
        }
    }

    private static byte[] received(EmbeddedChannel channel) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (ReferenceCounted piece; (piece = channel.readOutbound()) != null; piece.release()) {
            if (piece instanceof ByteBuf buffer) {
                buffer.readBytes(out, buffer.readableBytes());
            } else if (piece instanceof FileRegion region) {
                while (region.transferred() < region.count()) {
                    region.transferTo(Channels.newChannel(out), region.transferred());
                }
            }
        }
        return out.toByteArray();
    }

    private final class Slice implements LogSlice {
        private final FileChannel file;
        private final int inFile;

        Slice(FileChannel file, int inFile) {
            this.file = file;
            this.inFile = inFile;
        }

        @Override
        public void read(ByteBuffer into, int from) {
            assertThat(releases).isZero();
            into.put(bytes, from, into.remaining());
        }

        @Override
        public int bytesInFile() {
            return inFile;
        }

        @Override
        public FileChannel channel() {
            return file;
        }

        @Override
        public long position() {
            return 0;
        }

        @Override
        public int sizeInBytes() {
            return SIZE;
        }

        @Override
        public List<BatchHeader> headers() {
            return List.of();
        }

        @Override
        public void release() {
            releases++;
        }
    }
}
