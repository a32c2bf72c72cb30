package io.barnabas.log.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFilterTest {
    private static final String LONG_KEY = "0123456789".repeat(4_000);
    private static final OffsetRange NONE = new OffsetRange(0, 0);

    @TempDir
    Path temp;

    private final KeyFilterBuilder builder = new KeyFilterBuilder(0, 1, DecompressionBudget.alone());
    private BatchHeader last;

    /** Adds a block of one batch. */
    private void add(ByteBuffer batch) throws IOException {
        last = BatchHeader.parse(batch, 0).placedAt(last == null ? 0 : last.nextOffset(), 3);
        builder.add(last, batch);
    }

    private static SimpleRecord record(String key, Header... headers) {
        return new SimpleRecord(1_000, key == null ? null : key.getBytes(UTF_8), null, headers);
    }

    private static ByteBuffer numbered(int from, int to) {
        return Batches.of(
                CompressionType.NONE,
                IntStream.range(from, to).mapToObj(i -> record("key-" + i)).toArray(SimpleRecord[]::new));
    }

    private static OffsetRange search(KeyFilterBuilder.Built built, SearchTerm term) throws IOException {
        long hash = TermHash.of(term);
        KeyFilter.Shard shard = built.filter().shardOf(hash);
        byte[] bytes = Arrays.copyOfRange(
                built.shards(), (int) shard.position(), (int) shard.position() + shard.sizeInBytes());
        return built.filter()
                .lastCandidates(hash, bytes, new OffsetRange(0, built.filter().toOffset()));
    }

    /** The file was written by the first release with filters. It must never be replaced: buckets keep such filters. */
    @Test
    void readsTheFirstFormat() throws IOException {
        Path file = temp.resolve("golden");
        try (InputStream golden = getClass().getResourceAsStream("format-1.base64")) {
            Files.write(file, Base64.getMimeDecoder().decode(golden.readAllBytes()));
        }
        try (FilterFile filters = new FilterFile(FileChannel.open(file))) {
            filters.verify();
            FilterFile.Entry entry = filters.entryAt(0);
            assertThat(entry.lastBatchPosition()).isEqualTo(77);
            assertThat(entry.end()).isEqualTo(Files.size(file));
            for (int i = 0; i < 2_100; i++) {
                assertThat(search(filters, SearchedLog.key("key-" + i))).isEqualTo(new OffsetRange(0, 2_100));
            }
            assertThat(search(filters, SearchedLog.key(""))).isEqualTo(new OffsetRange(2_100, 2_102));
            assertThat(search(filters, SearchedLog.key(LONG_KEY))).isEqualTo(new OffsetRange(2_100, 2_102));
            assertThat(search(filters, new SearchTerm.Header("größe", UTF_8.encode("XL"))))
                    .isEqualTo(new OffsetRange(2_102, 2_103));
            assertThat(search(filters, new SearchTerm.Header("size", UTF_8.encode("XL"))))
                    .isEqualTo(NONE);
            assertThat(search(filters, SearchedLog.key("XL"))).isEqualTo(NONE);
        }
    }

    private static OffsetRange search(FilterFile file, SearchTerm term) throws IOException {
        return file.lastCandidates(file.entryAt(0), TermHash.of(term), new OffsetRange(0, 2_103));
    }

    @Test
    void takesFewBytesAndHasFewFalsePositives() throws IOException {
        for (int from = 0; !builder.isFull(); from += 500) {
            add(numbered(from, from + 500));
        }
        KeyFilterBuilder.Built built = builder.build();
        int found = 0;
        for (int i = 0; i < 5_000; i++) {
            found += search(built, SearchedLog.key("other-" + i)).isEmpty() ? 0 : 1;
        }

        assertThat(built.shards().length).isLessThan((int) (2.6 * last.nextOffset()));
        assertThat(found).as("of 160,000 blocks").isLessThan(10);
    }

    @Test
    void findsKeysThatArriveInPieces() throws IOException {
        List<Integer> lengths = List.of(4_095, 4_096, 4_097, 8_192, 39_999);
        for (int length : lengths) {
            add(Batches.of(CompressionType.LZ4, record(LONG_KEY.substring(0, length))));
        }
        KeyFilterBuilder.Built built = builder.build();

        for (int i = 0; i < lengths.size(); i++) {
            assertThat(search(built, SearchedLog.key(LONG_KEY.substring(0, lengths.get(i)))))
                    .isEqualTo(new OffsetRange(i, i + 1));
        }
    }

    @Test
    void excludesBlocksWithoutTerms() throws IOException {
        add(Batches.of(CompressionType.NONE, record(null, new RecordHeader("name", null))));

        assertThat(search(builder.build(), SearchedLog.key(""))).isEqualTo(NONE);
    }

    @Test
    void neverExcludesABatchThatCannotBeRead() throws IOException {
        add(Batches.changed(
                Batches.of(CompressionType.GZIP, record("a")), bytes -> bytes.putLong(BatchHeader.SIZE, 0)));
        add(numbered(0, 1));

        assertThat(search(builder.build(), SearchedLog.ABSENT)).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void neverExcludesABatchWithMoreTermsThanAFilterTakes() throws IOException {
        Header[] headers = new Header[1 << 19];
        Arrays.fill(headers, new RecordHeader("", new byte[0]));
        add(Batches.of(CompressionType.NONE, record(null, headers), record("late")));

        assertThat(builder.isFull()).isTrue();
        assertThat(search(builder.build(), SearchedLog.key("late"))).isEqualTo(new OffsetRange(0, 2));
    }

    @Test
    void noticesEveryChangedByte() throws IOException {
        add(numbered(0, 3));
        try (FilterFile file = new FilterFile(FileChannel.open(temp.resolve("filter"), CREATE, WRITE, READ))) {
            long size = file.write(0, builder.build(), last, 0).end();
            byte[] bytes = Files.readAllBytes(temp.resolve("filter"));
            for (int at = 0; at < size; at++) {
                file.channel().write(ByteBuffer.wrap(new byte[] {(byte) (bytes[at] ^ 4)}), at);
                assertThatThrownBy(file::verify).isInstanceOf(DamagedFilterException.class);
                file.channel().write(ByteBuffer.wrap(bytes, at, 1), at);
            }
            file.verify();
        }
    }

    @Test
    void refusesALaterFormat() throws IOException {
        add(numbered(0, 1));
        KeyFilter filter = builder.build().filter();

        assertThatThrownBy(() ->
                        KeyFilter.of(filter.stored().toBuilder().setVersion(2).build()))
                .isInstanceOf(DamagedFilterException.class);
    }
}
