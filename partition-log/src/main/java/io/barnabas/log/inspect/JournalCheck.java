package io.barnabas.log.inspect;

import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.segment.SegmentWalk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Compares a log with its recovery point and its writes in the journal, as the next start will. */
final class JournalCheck {

    private JournalCheck() {}

    /**
     * The log after a replay of the journal.
     *
     * @param batches the number of batches that only the journal has
     */
    record Replayed(long endOffset, long batches) {}

    /** Checks a file of batches that were set aside from the journal. */
    static Replayed ofSetAside(Path file, long segmentsEnd, Consumer<Finding> findings) throws IOException {
        long end = segmentsEnd;
        long batches = 0;
        try (SegmentWalk walk = new SegmentWalk(file)) {
            for (SegmentWalk.Step step = walk.next(0); step != null; step = walk.next(0)) {
                Optional<String> fault = SetAsideFiles.faultOf(step);
                if (fault.isPresent()) {
                    findings.accept(Finding.damage(file, fault.get()));
                } else if (step instanceof SegmentWalk.Batch batch
                        && batch.header().nextOffset() > end) {
                    batches++;
                    end = batch.header().nextOffset();
                }
            }
        }
        return new Replayed(end, batches);
    }

    /** @param segmentsEnd the offset at which the segments end once a start has cut what is torn */
    static Replayed run(
            ReplicaPaths replica, DurableState state, long startOffset, long segmentsEnd, Consumer<Finding> findings)
            throws IOException {
        Path root = replica.root().orElse(replica.segments());
        if (!state.point().getLoss().isEmpty()) {
            findings.accept(Finding.damage(
                    root,
                    "the replica may be missing acknowledged records, and does not start until it is repaired: "
                            + state.point().getLoss()));
        }
        if (!Files.isDirectory(root) && !state.mayLackDirectory()) {
            findings.accept(Finding.damage(
                    root, "the directory is missing, although the state in replicas/ shows that it existed"));
        }
        long end = segmentsEnd;
        long batches = 0;
        for (JournaledWrite write : state.journaled()) {
            if (write.to() <= Math.max(end, startOffset)) {
                continue;
            }
            if (write.from() > end) {
                findings.accept(new Finding(
                        Finding.Severity.DAMAGE,
                        replica.segments(),
                        -1,
                        end,
                        "offsets " + end + " to " + (write.from() - 1)
                                + " were durable, and are neither in the segments nor in the journal"));
            }
            batches += write.batchesFrom(end).size();
            end = write.to();
        }
        if (batches > 0) {
            findings.accept(new Finding(
                    Finding.Severity.NOTE,
                    replica.segments(),
                    -1,
                    segmentsEnd,
                    (Files.isDirectory(replica.segments()) ? "" : "the directory is missing; ") + batches
                            + " batches, up to offset " + (end - 1)
                            + ", are only in the journal, from which the node restores them"));
        }
        return new Replayed(end, batches);
    }
}
