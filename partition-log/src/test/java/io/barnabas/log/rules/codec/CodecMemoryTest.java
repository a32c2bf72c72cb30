package io.barnabas.log.rules.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CodecMemoryTest {

    private static final int MB = 1 << 20;

    private static ByteBuffer packed(Compression codec, byte[] bytes) throws IOException {
        ByteBufferOutputStream out = new ByteBufferOutputStream(100);
        try (OutputStream packed = codec.wrapForOutput(out, (byte) 2)) {
            packed.write(bytes);
        }
        return out.buffer().flip();
    }

    @Test
    @Tag("cluster")
    void aWindowCountsAsFarAsItIsFilled() throws Exception {
        byte[] bytes = new byte[40 * MB];
        ByteBuffer usual = packed(Compression.zstd().level(3).build(), bytes);
        assertThat(CodecMemory.toDecompress(CompressionType.ZSTD, usual)).isBetween(2L * MB, 3L * MB);
        ByteBuffer hardest = packed(Compression.zstd().level(22).build(), bytes);
        assertThat(CodecMemory.toDecompress(CompressionType.ZSTD, hardest)).isBetween(40L * MB, 42L * MB);
        ByteBuffer small = packed(Compression.zstd().level(22).build(), new byte[100]);
        assertThat(CodecMemory.toDecompress(CompressionType.ZSTD, small)).isLessThan(MB);
    }

    @Test
    void blocksCountAsTheyAreAnnounced() throws Exception {
        byte[] bytes = new byte[10 * MB];
        ByteBuffer lz4 = packed(Compression.lz4().build(), bytes);
        assertThat(CodecMemory.toDecompress(CompressionType.LZ4, lz4)).isLessThan(200_000);
        lz4.put(5, (byte) 0x70);
        assertThat(CodecMemory.toDecompress(CompressionType.LZ4, lz4)).isBetween(4L * MB, 5L * MB);
        assertThat(CodecMemory.toDecompress(
                        CompressionType.SNAPPY, packed(Compression.snappy().build(), bytes)))
                .isLessThan(200_000);
        ByteBuffer bare = ByteBuffer.wrap(org.xerial.snappy.Snappy.compress(bytes));
        assertThat(CodecMemory.toDecompress(CompressionType.SNAPPY, bare)).isBetween(10L * MB, 12L * MB);
    }

    @Test
    void snappyBlocksThatLieAreFoundOut() throws Exception {
        ByteBuffer bare = ByteBuffer.wrap(new byte[] {-1, -1, -1, -1, 7, 0, 0, 0});
        assertThatThrownBy(() -> CodecMemory.toDecompress(CompressionType.SNAPPY, bare))
                .isInstanceOf(UnreadableRecordsException.class);
        ByteBuffer framed = packed(Compression.snappy().build(), new byte[1_000]);
        for (int lie : new int[] {Integer.MAX_VALUE, -1}) {
            framed.putInt(16, lie);
            assertThatThrownBy(() -> CodecMemory.toDecompress(CompressionType.SNAPPY, framed))
                    .isInstanceOf(UnreadableRecordsException.class);
        }
    }

    @Test
    void everythingThatIsPackedIsWhole() throws Exception {
        Seeds.run("packed data", 60, random -> {
            byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 400_000 : 2_000)];
            if (random.nextBoolean()) {
                random.nextBytes(bytes);
            }
            CompressionType codec = CompressionType.values()[random.nextInt(1, 5)];
            Compression compression = codec == CompressionType.ZSTD
                    ? Compression.zstd().level(random.nextInt(-5, 20)).build()
                    : Compression.of(codec).build();
            ByteBuffer packed = packed(compression, bytes);
            int size = packed.remaining();
            assertThat(CodecMemory.toDecompress(codec, packed)).isPositive();
            assertThat(packed.remaining()).isEqualTo(size);
            if (codec == CompressionType.ZSTD) {
                ByteBuffer cut = packed.slice(0, random.nextInt(1, size));
                assertThatThrownBy(() -> CodecMemory.toDecompress(codec, cut))
                        .isInstanceOf(UnreadableRecordsException.class);
            }
        });
    }
}
