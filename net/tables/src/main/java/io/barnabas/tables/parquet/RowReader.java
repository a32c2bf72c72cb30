package io.barnabas.tables.parquet;

import io.barnabas.log.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.data.parquet.InternalReader;
import org.apache.iceberg.parquet.ParquetValueReader;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/** Reads the files of {@link RowWriter}, one row group at a time. */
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

    /** The rows of a file in their order. */
    public final class Rows {
        private final Iterator<BlockMetaData> blocks;
        private final ParquetValueReader<StructLike> reader;
        private final Set<List<String>> paths;
        private long leftInGroup;

        private Rows(Schema schema) throws IOException {
            ParquetMetadata footer = footer();
            MessageType type = footer.getFileMetaData().getSchema();
            blocks = footer.getBlocks().iterator();
            reader = parsed(() -> InternalReader.create(schema, type));
            paths = type.getColumns().stream()
                    .filter(column ->
                            schema.findField(column.getPrimitiveType().getId().intValue()) != null)
                    .map(column -> List.of(column.getPath()))
                    .collect(Collectors.toSet());
        }

        /** Returns null after the last. */
        public @Nullable StructLike next() throws IOException {
            while (leftInGroup == 0) {
                if (!blocks.hasNext()) {
                    return null;
                }
                begin(blocks.next());
            }
            leftInGroup--;
            return parsed(() -> reader.read(null));
        }

        /** Downloads only the range that has the wanted columns. */
        private void begin(BlockMetaData block) throws IOException {
            List<ColumnChunkMetaData> chunks = block.getColumns().stream()
                    .filter(chunk -> paths.contains(chunk.getPath().toList()))
                    .toList();
            long from = chunks.getFirst().getStartingPos();
            long to = chunks.getLast().getStartingPos() + chunks.getLast().getTotalSize();
            RowGroup group = new RowGroup(block, from, bytes(from, to - from));
            parsed(() -> {
                reader.setPageSource(group);
                return group;
            });
            leftInGroup = block.getRowCount();
        }
    }

    public RowReader(ObjectStore store, String key, long size) {
        this.store = store;
        this.key = key;
        this.size = size;
    }

    /** Opens the rows with the columns of a schema that may be newer than the file, or have only some of its columns. */
    public Rows open(Schema schema) throws IOException {
        return new Rows(schema);
    }

    /** Returns about the most heap that its rows take while they are open. */
    public long heapBytes() throws IOException {
        return footer().getBlocks().stream()
                .mapToLong(block -> block.getCompressedSize() + block.getTotalByteSize())
                .max()
                .orElse(0);
    }

    ParquetMetadata footer() throws IOException {
        int footerBytes = ByteBuffer.wrap(bytes(size - TRAILER, TRAILER))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt();
        byte[] content = bytes(size - TRAILER - footerBytes, footerBytes);
        return parsed(() -> CONVERTER.fromParquetMetadata(Util.readFileMetaData(new ByteArrayInputStream(content))));
    }

    interface Parsing<T> {
        T run() throws IOException;
    }

    /** The libraries throw all kinds of exceptions for damaged bytes. */
    <T> T parsed(Parsing<T> parsing) throws DamagedFileException {
        try {
            return parsing.run();
        } catch (IOException | RuntimeException e) {
            throw new DamagedFileException(key + " is damaged: " + e.getMessage(), e);
        }
    }

    byte[] bytes(long position, long length) throws IOException {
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

    private record RowGroup(BlockMetaData block, long position, byte[] bytes) implements PageReadStore {
        @Override
        public PageReader getPageReader(ColumnDescriptor column) {
            ColumnChunkMetaData chunk = block.getColumns().stream()
                    .filter(one -> one.getPath().toList().equals(List.of(column.getPath())))
                    .findFirst()
                    .orElseThrow();
            return new Pages(
                    chunk.getValueCount(),
                    chunk.hasDictionaryPage(),
                    new ByteArrayInputStream(
                            bytes, (int) (chunk.getStartingPos() - position), (int) chunk.getTotalSize()));
        }

        @Override
        public long getRowCount() {
            return block.getRowCount();
        }
    }
}
