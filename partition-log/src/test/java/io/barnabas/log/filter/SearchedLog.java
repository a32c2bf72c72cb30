package io.barnabas.log.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Makes records to be searched, and runs searches as their caller does. */
public final class SearchedLog {
    public static final SearchTerm ABSENT = key("no record has this key");

    private SearchedLog() {}

    public static SearchTerm key(String key) {
        return new SearchTerm.Key(UTF_8.encode(key));
    }

    /** Returns records with keys and headers that are null, empty, frequent or rare. */
    public static SimpleRecord[] records(SplittableRandom random, boolean mayLackKeys) {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(6)];
        for (int i = 0; i < records.length; i++) {
            Header[] headers = new Header[random.nextInt(3)];
            for (int h = 0; h < headers.length; h++) {
                headers[h] = new RecordHeader("é".repeat(random.nextInt(3)), field(random, true));
            }
            records[i] = new SimpleRecord(1_000, field(random, mayLackKeys), field(random, true), headers);
        }
        return records;
    }

    private static byte[] field(SplittableRandom random, boolean mayBeNull) {
        return switch (random.nextInt(8)) {
            case 0 -> mayBeNull ? null : new byte[1];
            case 1 -> new byte[0];
            case 2, 3 -> ("frequent-" + random.nextInt(9)).getBytes(UTF_8);
            default -> ("rare-" + random.nextLong()).getBytes(UTF_8);
        };
    }

    /** Returns all by which a record must be found, as Kafka's own classes read it. */
    public static List<SearchTerm> termsOf(Record record) {
        List<SearchTerm> terms = new ArrayList<>();
        if (record.hasKey()) {
            terms.add(new SearchTerm.Key(record.key()));
        }
        for (Header header : record.headers()) {
            if (header.value() != null) {
                terms.add(new SearchTerm.Header(header.key(), ByteBuffer.wrap(header.value())));
            }
        }
        return terms;
    }

    /** Takes the steps of a search, and returns the offsets that it would read, newest first. */
    public static List<OffsetRange> candidates(long from, long to, UnaryOperator<OffsetRange> step) {
        List<OffsetRange> all = new ArrayList<>();
        for (long below = to; below > from; ) {
            OffsetRange next = step.apply(new OffsetRange(from, below));
            assertThat(next.from()).isBetween(from, below - 1);
            assertThat(next.to()).isBetween(next.from(), below);
            if (!next.isEmpty()) {
                all.add(next);
            }
            below = next.from();
        }
        return all;
    }

    public static boolean has(List<OffsetRange> ranges, long offset) {
        return ranges.stream().anyMatch(range -> range.from() <= offset && offset < range.to());
    }

    public static long offsetsIn(List<OffsetRange> ranges) {
        return ranges.stream().mapToLong(range -> range.to() - range.from()).sum();
    }
}
