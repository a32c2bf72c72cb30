package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.utils.Utils;

/** Writes the objects of a partition as its leader does, for the tests of tables. It is here for the codec. */
public final class UploadedPartition {
    private final StoredPartition stored;
    private Manifest manifest = Manifest.empty(0);
    private int uploads;

    public UploadedPartition(ObjectStore store, String topicDirectory, int partition) {
        this.stored = StoredPartition.of(store, topicDirectory, partition);
    }

    public Manifest manifest() {
        return manifest;
    }

    /** Uploads consecutive batches as a segment, in place of those with the same offsets, and returns its key. */
    public String upload(List<ByteBuffer> batches, List<AbortedTransaction> aborted, long nowMs) throws IOException {
        RemoteIndex.Builder builder = new RemoteIndex.Builder(aborted);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (ByteBuffer batch : batches) {
            BatchHeader header = BatchHeader.parse(batch, 0);
            builder.add(header, batch, header.maxTimestamp());
            bytes.write(Utils.toArray(batch));
        }
        RemoteIndex index = builder.build();
        int recordBytes = bytes.size();
        bytes.write(RemoteCodec.encode(index));
        long from = BatchHeader.parse(batches.getFirst(), 0).baseOffset();
        long to = BatchHeader.parse(batches.getLast(), 0).nextOffset();
        SegmentName name = new SegmentName(from, to, uploads++, nowMs);
        stored.store().put(stored.directory() + name, ObjectStore.Content.of(bytes.toByteArray()));
        RemoteSegment segment =
                new RemoteSegment(name, from, to, recordBytes, bytes.size() - recordBytes, index.maxTimestamp(), 0);
        change(present -> present.with(segment, List.of()));
        return stored.directory() + name;
    }

    public void change(UnaryOperator<Manifest> change) throws IOException {
        manifest = change.apply(manifest);
        stored.store()
                .put(
                        stored.directory() + StoredPartition.MANIFEST,
                        ObjectStore.Content.of(RemoteCodec.encode(manifest)));
    }
}
