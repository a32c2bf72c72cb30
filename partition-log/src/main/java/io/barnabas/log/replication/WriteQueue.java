package io.barnabas.log.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The operations of a {@link ReplicaLog} on their way to a disk thread. An operation is staged first; the disk thread sees it
 * once it is submitted, so that batches which arrived together share one write and one sync. Any thread may call.
 */
final class WriteQueue {

    private final List<LogOperation> staged = new ArrayList<>();
    private List<LogOperation> submitted = new ArrayList<>();
    private final Deque<LogBatch> unwritten = new ArrayDeque<>();
    private boolean hasWorker;

    synchronized void stage(LogOperation operation) {
        staged.add(operation);
        if (operation instanceof LogOperation.Write write) {
            unwritten.add(write.batch());
        }
    }

    synchronized boolean hasStaged() {
        return !staged.isEmpty();
    }

    /** Submits the staged operations, and returns whether the caller has to start a worker for them. */
    synchronized boolean submit() {
        submitted.addAll(staged);
        staged.clear();
        return !hasWorker && keepsWorker();
    }

    /** Removes and returns the submitted operations. */
    synchronized List<LogOperation> take() {
        List<LogOperation> taken = submitted;
        submitted = new ArrayList<>();
        return taken;
    }

    /** Whether the submitted operations only append batches, of at most this many bytes together. */
    synchronized boolean hasSmallWrite(int mostBytes) {
        long bytes = 0;
        for (LogOperation operation : submitted) {
            if (operation instanceof LogOperation.Write write) {
                bytes += write.batch().header().sizeInBytes();
            } else if (!(operation instanceof LogOperation.Abort || operation instanceof LogOperation.WriteSnapshot)) {
                return false;
            }
            if (bytes > mostBytes) {
                return false;
            }
        }
        return bytes > 0;
    }

    /**
     * Removes and returns the submitted operations if they are a {@linkplain #hasSmallWrite small write}, else none.
     *
     * @param endOffset the end of the files; an empty log that begins within its first batch needs more than an append
     */
    synchronized List<LogOperation> takeSmallWrite(int mostBytes, long endOffset) {
        return hasSmallWrite(mostBytes) && unwritten.getFirst().header().baseOffset() >= endOffset ? take() : List.of();
    }

    /** Removes and returns all operations, also the staged ones. */
    synchronized List<LogOperation> takeAll() {
        submitted.addAll(staged);
        staged.clear();
        return take();
    }

    /** Whether there is more for the worker to take. If not the worker ends, and the next submission starts another. */
    synchronized boolean keepsWorker() {
        hasWorker = !submitted.isEmpty();
        return hasWorker;
    }

    /** Notes that the oldest batches are in the files. */
    synchronized void written(int batches) {
        for (int i = 0; i < batches; i++) {
            unwritten.remove();
        }
    }

    /** Returns the batches that are not in the files yet. */
    synchronized List<LogBatch> allUnwritten() {
        return List.copyOf(unwritten);
    }

    /** Removes and returns all operations, which will never be written; the worker ends. */
    synchronized List<LogOperation> abandon() {
        unwritten.clear();
        hasWorker = false;
        return takeAll();
    }

    /** As {@link ReplicaLog#unwritten}. */
    synchronized List<LogBatch> unwritten(long offset, int maxBytes) {
        if (unwritten.isEmpty() || unwritten.getFirst().header().baseOffset() > offset) {
            return List.of();
        }
        List<LogBatch> found = new ArrayList<>();
        int bytes = 0;
        for (LogBatch batch : unwritten) {
            if (batch.header().nextOffset() > offset) {
                bytes += batch.header().sizeInBytes();
                if (!found.isEmpty() && bytes > maxBytes) {
                    break;
                }
                found.add(batch);
            }
        }
        return found;
    }
}
