package io.barnabas.cli.restore;

import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.batch.RecordSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** A reader that joins the batches of small objects, so that each does not cost a round trip to the target. */
final class JoinedReader implements RecordSource.Reader {
    private static final int JOINED_BYTES = 256 << 10;

    private final RecordSource.Reader reader;

    /** Batches that were read, and did not fit. */
    private @Nullable CopiedBatches left;

    JoinedReader(RecordSource.Reader reader) {
        this.reader = reader;
    }

    @Override
    public Optional<CopiedBatches> next() throws IOException {
        List<CopiedBatches> parts = new ArrayList<>();
        int bytes = 0;
        int batches = 0;
        while (bytes < JOINED_BYTES) {
            CopiedBatches next = left != null ? left : reader.next().orElse(null);
            left = null;
            if (next == null) {
                break;
            }
            batches += count(next);
            if (!parts.isEmpty() && (next.batches().remaining() > JOINED_BYTES || batches > CopiedBatches.MOST)) {
                left = next;
                break;
            }
            parts.add(next);
            bytes += next.batches().remaining();
        }
        if (parts.size() <= 1) {
            return parts.stream().findFirst();
        }
        ByteBuffer all = ByteBuffer.allocate(bytes);
        parts.forEach(part -> all.put(part.batches().duplicate()));
        return Optional.of(new CopiedBatches(all.flip(), parts.getLast().endOffset()));
    }

    private static int count(CopiedBatches copied) {
        int batches = 0;
        for (var _ : MemoryRecords.readableRecords(copied.batches().slice()).batches()) {
            batches++;
        }
        return batches;
    }

    @Override
    public void close() {
        reader.close();
    }
}
