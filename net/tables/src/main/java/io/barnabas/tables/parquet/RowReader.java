package io.barnabas.tables.parquet;

import com.github.luben.zstd.Zstd;
import io.barnabas.log.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.zip.CRC32;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.data.parquet.InternalReader;
import org.apache.iceberg.parquet.ParquetValueReader;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.jspecify.annotations.Nullable;

/** Reads the files of {@link RowWriter}, one row group at a time, and checks the CRC of each page. */
public final class RowReader {
    private static final ParquetMetadataConverter CONVERTER = new ParquetMetadataConverter();
    private static final int TRAILER = 8;

    private final ObjectStore store;
    private final String key;
    private final long size;

    /** Thrown when a file is missing, or is not as it was written. */
    public static final class DamagedFileException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedFileException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    public interface Rows {
        void accept(StructLike row) throws IOException;
    }

    public RowReader(ObjectStore store, String key, long size) {
        this.store = store;
        this.key = key;
        this.size = size;
    }

    /** Passes on all rows with the columns of a schema that may be newer than the file, and returns their number. */
    public long read(Schema schema, Rows rows) throws IOException {
        int footerBytes = ByteBuffer.wrap(bytes(size - TRAILER, TRAILER))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt();
        byte[] footerContent = bytes(size - TRAILER - footerBytes, footerBytes);
        ParquetMetadata footer = parsed(
                () -> CONVERTER.fromParquetMetadata(Util.readFileMetaData(new ByteArrayInputStream(footerContent))));
        ParquetValueReader<StructLike> reader = parsed(
                () -> InternalReader.create(schema, footer.getFileMetaData().getSchema()));
        long count = 0;
        for (BlockMetaData block : footer.getBlocks()) {
            RowGroup group = new RowGroup(block, bytes(block.getStartingPos(), block.getCompressedSize()));
            parsed(() -> {
                reader.setPageSource(group);
                return group;
            });
            for (long i = 0; i < block.getRowCount(); i++, count++) {
                rows.accept(parsed(() -> reader.read(null)));
            }
        }
        return count;
    }

    private interface Parsing<T> {
        T run() throws IOException;
    }

    /** The libraries throw all kinds of exceptions for damaged bytes. */
    private <T> T parsed(Parsing<T> parsing) throws DamagedFileException {
        try {
            return parsing.run();
        } catch (IOException | RuntimeException e) {
            throw new DamagedFileException(key + " is damaged: " + e.getMessage(), e);
        }
    }

    private byte[] bytes(long position, long length) throws IOException {
        if (position < 0 || length <= 0 || position + length > size) {
            throw new DamagedFileException(key + " is damaged: its footer points outside it", new IOException());
        }
        Download download = new Download((int) length);
        try {
            store.read(key, position, length, download);
        } catch (NoSuchFileException e) {
            throw new DamagedFileException(key + " is missing", e);
        }
        return download.all();
    }

    /** Gives its full buffer away without a copy. */
    private static final class Download extends ByteArrayOutputStream {
        Download(int size) {
            super(size);
        }

        byte[] all() {
            return buf;
        }
    }

    private record RowGroup(BlockMetaData block, byte[] bytes) implements PageReadStore {
        @Override
        public PageReader getPageReader(ColumnDescriptor column) {
            ColumnChunkMetaData chunk = block.getColumns().stream()
                    .filter(one -> one.getPath().toList().equals(List.of(column.getPath())))
                    .findFirst()
                    .orElseThrow();
            return new Pages(
                    chunk,
                    new ByteArrayInputStream(bytes, (int) (chunk.getStartingPos() - block.getStartingPos()), (int)
                            chunk.getTotalSize()));
        }

        @Override
        public long getRowCount() {
            return block.getRowCount();
        }
    }

    private static final class Pages implements PageReader {
        private final ColumnChunkMetaData chunk;
        private final ByteArrayInputStream in;
        private final @Nullable DictionaryPage dictionary;

        Pages(ColumnChunkMetaData chunk, ByteArrayInputStream in) {
            this.chunk = chunk;
            this.in = in;
            PageHeader first = chunk.hasDictionaryPage() ? header() : null;
            this.dictionary = first == null
                    ? null
                    : new DictionaryPage(
                            content(first),
                            first.getDictionary_page_header().getNum_values(),
                            CONVERTER.getEncoding(
                                    first.getDictionary_page_header().getEncoding()));
        }

        private PageHeader header() {
            try {
                return Util.readPageHeader(in);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private BytesInput content(PageHeader header) {
            byte[] compressed = new byte[Math.min(header.getCompressed_page_size(), in.available())];
            in.readNBytes(compressed, 0, compressed.length);
            CRC32 crc = new CRC32();
            crc.update(compressed);
            if ((int) crc.getValue() != header.getCrc()) {
                throw new IllegalArgumentException("the checksum of a page is wrong");
            }
            return BytesInput.from(Zstd.decompress(compressed, (int) Zstd.getFrameContentSize(compressed)));
        }

        @Override
        public @Nullable DictionaryPage readDictionaryPage() {
            return dictionary;
        }

        @Override
        public long getTotalValueCount() {
            return chunk.getValueCount();
        }

        @Override
        public @Nullable DataPage readPage() {
            if (in.available() == 0) {
                return null;
            }
            PageHeader header = header();
            DataPageHeader data = header.getData_page_header();
            BytesInput content = content(header);
            return new DataPageV1(
                    content,
                    data.getNum_values(),
                    (int) content.size(),
                    null,
                    CONVERTER.getEncoding(data.getRepetition_level_encoding()),
                    CONVERTER.getEncoding(data.getDefinition_level_encoding()),
                    CONVERTER.getEncoding(data.getEncoding()));
        }
    }
}
