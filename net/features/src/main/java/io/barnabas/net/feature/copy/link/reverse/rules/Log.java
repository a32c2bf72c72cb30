package io.barnabas.net.feature.copy.link.reverse.rules;

import java.io.IOException;
import java.util.List;

/** The committed records of one partition, as a {@code read_committed} consumer sees them. */
@FunctionalInterface
public interface Log {

    /** Reads some records from an offset on, or from the log start offset if that is higher. */
    Chunk read(long from) throws IOException;

    /**
     * The result of a read.
     *
     * @param records all records from the requested offset up to {@code next}
     * @param next the offset at which to continue; not above the requested one only at the end of the log
     * @param start the log start offset
     * @param end the last stable offset
     */
    record Chunk(List<LogRecord> records, long next, long start, long end) {}
}
