package io.barnabas.tables;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.barnabas.tables.parquet.KeyPages;
import java.util.Map;
import org.roaringbitmap.RoaringBitmap;

/** What each round of mode latest would read again from files, which never change. It is found by their addresses. */
final class FileCache {
    private static final long MAX_BYTES = 24 << 20;

    final Cache<String, KeyPages> keyPages = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MAX_BYTES)
            .<String, KeyPages>weigher((_, pages) -> 1_000 + pages.heapBytes())
            .build();

    /** The deleted positions by the addresses of their data files. */
    final Cache<String, Map<String, RoaringBitmap>> deletes = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MAX_BYTES)
            .<String, Map<String, RoaringBitmap>>weigher((_, files) -> files.values().stream()
                    .mapToInt(rows -> 500 + rows.getSizeInBytes())
                    .sum())
            .build();
}
