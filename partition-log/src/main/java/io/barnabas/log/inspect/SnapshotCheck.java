package io.barnabas.log.inspect;

import io.barnabas.log.producer.ProducerFileCheck;
import io.barnabas.log.replication.ProducerSnapshot;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.segment.DiskFault;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the files of a replica's producers, and compares batches with the newest snapshot. */
final class SnapshotCheck {

    private final Map<Long, ProducerEntry> producedAt = new HashMap<>();
    private long offset;

    SnapshotCheck(ReplicaPaths replica, Consumer<Finding> findings) throws IOException {
        if (replica.only().isPresent()) {
            return;
        }
        List<Path> files = ProducerSnapshot.files(ReadOnlyFiles.INSTANCE, replica.segments());
        long evictions = 0;
        for (Path file : files.reversed()) {
            try {
                evictions = ProducerSnapshot.read(ReadOnlyFiles.INSTANCE, file, entry -> {})
                        .evictions();
                take(file, ProducerSnapshot.read(ReadOnlyFiles.INSTANCE, file), findings);
            } catch (NoSuchFileException e) {
                // A running node has replaced the file by a newer one meanwhile.
            } catch (IOException e) {
                findings.accept(Finding.damage(file, DiskFault.reasonOf(e)));
            }
        }
        ProducerFileCheck.run(
                ReadOnlyFiles.INSTANCE,
                replica.segments(),
                evictions,
                replica.isInUse(),
                (file, fault) -> findings.accept(Finding.damage(file, fault)));
    }

    private void take(Path file, ProducerSnapshot snapshot, Consumer<Finding> findings) {
        offset = snapshot.offset();
        producedAt.clear();
        for (ProducerEntry entry : snapshot.producers().entries()) {
            entry.batches().forEach(sent -> producedAt.put(sent.firstOffset(), entry));
            if (entry.lastOffset() >= offset) {
                findings.accept(Finding.damage(
                        file,
                        "it covers the batches below offset " + offset + ", but has state for producer "
                                + entry.producerId() + " up to offset " + entry.lastOffset()));
            }
        }
    }

    /** The offset below which everything was durable when the newest snapshot was written; 0 without a snapshot. */
    long offset() {
        return offset;
    }

    /** Returns why a batch is not the one in the snapshot; empty when it may be. */
    Optional<String> faultOf(BatchHeader header) {
        ProducerEntry producer = producedAt.get(header.baseOffset());
        return producer != null && header.recordCount() > 0 && header.producerId() != producer.producerId()
                ? Optional.of("the batch belongs to producer " + header.producerId()
                        + ", but the snapshot has producer " + producer.producerId())
                : Optional.empty();
    }
}
