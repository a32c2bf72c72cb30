package io.barnabas.cli.bench.floor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Stores the batches of one topic. Closing it deletes them. */
interface BatchStore extends Closeable {

    /** Keeps nothing, and commits at once. */
    BatchStore NONE = new BatchStore() {
        @Override
        public void append(List<ByteBuffer> batches, Runnable onCommit) {
            onCommit.run();
        }

        @Override
        public void close() {
            // There is nothing to delete.
        }
    };

    /**
     * Stores batches; their buffers can be reused on return. Only one thread may call this at a time.
     *
     * @param onCommit runs when the batches are committed, in the order of the calls, on any thread
     */
    void append(List<ByteBuffer> batches, Runnable onCommit) throws IOException;

    /** Creates the store of a new topic. */
    @FunctionalInterface
    interface Factory {
        BatchStore create(TopicOptions options) throws IOException;
    }
}
