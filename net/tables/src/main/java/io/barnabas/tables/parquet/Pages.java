package io.barnabas.tables.parquet;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.CRC32;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.jspecify.annotations.Nullable;

/** Unpacks consecutive pages of one column, and checks the CRC of each. */
final class Pages implements PageReader {
    private static final ParquetMetadataConverter CONVERTER = new ParquetMetadataConverter();

    private final long values;
    private final ByteArrayInputStream in;
    private final @Nullable DictionaryPage dictionary;

    Pages(long values, boolean hasDictionary, ByteArrayInputStream in) {
        this.values = values;
        this.in = in;
        PageHeader first = hasDictionary ? header() : null;
        this.dictionary = first == null
                ? null
                : new DictionaryPage(
                        content(first),
                        first.getDictionary_page_header().getNum_values(),
                        CONVERTER.getEncoding(first.getDictionary_page_header().getEncoding()));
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
        return values;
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
