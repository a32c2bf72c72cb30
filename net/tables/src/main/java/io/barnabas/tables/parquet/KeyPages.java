package io.barnabas.tables.parquet;

import io.barnabas.log.tier.StoreCalls;
import io.barnabas.log.tier.rules.TransferWindow;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.RowKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.iceberg.util.ByteBuffers;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.format.ColumnIndex;
import org.apache.parquet.format.PageLocation;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.api.PrimitiveConverter;

/** Finds keys in a file of mode latest, by Parquet's index of the pages of {@code _kafka.sort_key}. It reads only their pages. */
public final class KeyPages {
    /** Pages with less between them are downloaded together. */
    private static final int MAX_SKIPPED_BYTES = 128 << 10;

    private static final PrimitiveConverter UNUSED = new PrimitiveConverter() {};

    private final ColumnDescriptor column;
    private final List<Page> pages = new ArrayList<>();

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Page(long position, int bytes, long firstRow, int rows, byte[] lowest, byte[] highest) {}

    /** A page, and the first of the wanted keys that it can have. */
    private record Visit(Page page, int firstKey) {}

    public interface Hits {
        /** Takes a row that has the key at an index. */
        void accept(int index, long row, byte[] sortKey);
    }

    public KeyPages(RowReader file) throws IOException {
        ParquetMetadata footer = file.footer();
        column = file.parsed(() ->
                footer.getFileMetaData().getSchema().getColumnDescription(KafkaColumn.SORT_KEY_PATH.split("\\.", -1)));
        int position = footer.getFileMetaData().getSchema().getColumns().indexOf(column);
        List<ColumnChunkMetaData> chunks = footer.getBlocks().stream()
                .map(block -> block.getColumns().get(position))
                .toList();
        // All indexes are together, before the footer.
        long from =
                file.parsed(() -> chunks.getFirst().getColumnIndexReference().getOffset());
        var last = chunks.getLast().getOffsetIndexReference();
        byte[] indexes = file.bytes(from, last.getOffset() + last.getLength() - from);
        LongFunction<InputStream> at =
                offset -> new ByteArrayInputStream(indexes, (int) (offset - from), indexes.length);
        long firstRow = 0;
        for (ColumnChunkMetaData chunk : chunks) {
            ColumnIndex keys = file.parsed(() -> Util.readColumnIndex(
                    at.apply(chunk.getColumnIndexReference().getOffset())));
            List<PageLocation> places = file.parsed(() -> Util.readOffsetIndex(
                            at.apply(chunk.getOffsetIndexReference().getOffset()))
                    .getPage_locations());
            for (int i = 0; i < places.size(); i++) {
                PageLocation place = places.get(i);
                long endRow = i + 1 < places.size() ? places.get(i + 1).getFirst_row_index() : chunk.getValueCount();
                pages.add(new Page(
                        place.getOffset(),
                        place.getCompressed_page_size(),
                        firstRow + place.getFirst_row_index(),
                        (int) (endRow - place.getFirst_row_index()),
                        ByteBuffers.toByteArray(keys.getMin_values().get(i)).clone(),
                        ByteBuffers.toByteArray(keys.getMax_values().get(i)).clone()));
            }
            firstRow += chunk.getValueCount();
        }
    }

    /** Returns about the heap that it takes. */
    public int heapBytes() {
        return 200 * pages.size();
    }

    /** @param wanted sort keys of different identities, in their order */
    public void find(RowReader file, List<byte[]> wanted, TransferWindow window, Hits hits) throws IOException {
        List<List<Visit>> downloads = new ArrayList<>();
        long end = Long.MIN_VALUE;
        int key = 0;
        for (Page page : pages) {
            while (key < wanted.size() && RowKey.compare(wanted.get(key), page.lowest()) < 0) {
                key++;
            }
            if (key < wanted.size() && RowKey.compare(wanted.get(key), page.highest()) <= 0) {
                if (page.position() > end + MAX_SKIPPED_BYTES) {
                    downloads.add(new ArrayList<>());
                }
                downloads.getLast().add(new Visit(page, key));
                end = page.position() + page.bytes();
            }
        }
        StoreCalls<List<Visit>, byte[]> calls = new StoreCalls<>(window, visits -> {
            long from = visits.getFirst().page().position();
            return file.bytes(
                    from,
                    visits.getLast().page().position() + visits.getLast().page().bytes() - from);
        });
        for (int i = 0; i < downloads.size(); i++) {
            calls.startAhead(downloads.subList(i, downloads.size()));
            byte[] bytes = calls.take();
            long from = downloads.get(i).getFirst().page().position();
            for (Visit visit : downloads.get(i)) {
                ByteArrayInputStream page = new ByteArrayInputStream(
                        bytes,
                        (int) (visit.page().position() - from),
                        visit.page().bytes());
                file.parsed(() -> search(visit, page, wanted, hits));
            }
        }
    }

    /** Returns the number of rows that it has read. */
    private int search(Visit visit, ByteArrayInputStream bytes, List<byte[]> wanted, Hits hits) {
        Page page = visit.page();
        ColumnReader values = new ColumnReaderImpl(column, new Pages(page.rows(), false, bytes), UNUSED, null);
        int key = visit.firstKey();
        for (int row = 0; row < page.rows(); row++, values.consume()) {
            byte[] sortKey = values.getBinary().getBytes();
            int order;
            while ((order = RowKey.compare(wanted.get(key), sortKey)) < 0) {
                if (++key == wanted.size() || RowKey.compare(wanted.get(key), page.highest()) > 0) {
                    return row;
                }
            }
            if (order == 0) {
                hits.accept(key, page.firstRow() + row, sortKey);
            }
        }
        return page.rows();
    }
}
