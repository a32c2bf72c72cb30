package io.barnabas.net.feature.copy.batch;

import java.io.IOException;
import java.util.Optional;

/** The records of one partition that a restore copies, between fixed offsets. */
public interface RecordSource {

    /** The log start offset. */
    long startOffset();

    /** The offset after the last one that is restored. */
    long endOffset();

    /** An estimate of the bytes from an offset on. */
    long bytesFrom(long offset);

    /** Returns the reader for a copy that ends at an offset. */
    Reader reader(long copyEnd);

    /** A reader of the batches that a copy takes, in order. */
    interface Reader extends AutoCloseable {

        /** Returns the next batches; empty when the copy has reached the end. */
        Optional<CopiedBatches> next() throws IOException;

        /** Frees what the reader holds for other readers. */
        @Override
        default void close() {}
    }
}
