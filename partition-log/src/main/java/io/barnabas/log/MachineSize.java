package io.barnabas.log;

import io.barnabas.log.journal.JournalConfig;

/**
 * The numbers of threads and the sizes that suit a machine. A small heap keeps all that needs memory or disk space small, as the
 * nodes of a local cluster have.
 *
 * @param processors the processors that the node may use, within a container's limit
 */
public record MachineSize(int processors, long heapBytes) {

    /** The machine of this process. */
    public static final MachineSize HERE = new MachineSize(
            Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());

    private static final long GB = 1L << 30;

    /** The other processors are for the threads of disks, and for the kernel. */
    public int lanes() {
        return Math.clamp(processors / 2, 1, 16);
    }

    /** For each log directory. */
    public int readThreads() {
        return Math.clamp(processors / 2, 4, 16);
    }

    /** For each log directory: the threads of logs that sync their own segments. */
    public int syncThreads() {
        return Math.clamp(processors, 8, 32);
    }

    /** Each thread has a key map of its own outside the heap. */
    public int compactionThreads() {
        return Math.clamp(Math.min(processors / 4, heapBytes / GB), 1, 4);
    }

    /** Each works for one partition at a time. They share the connections of the store's client with all other calls. */
    public int uploadThreads() {
        return Math.clamp(processors, 8, 24);
    }

    /** More lanes fill a journal faster, and its replay keeps the place of each entry in the heap. */
    public long journalBytes(int lanes) {
        long steps = Math.min(lanes, heapBytes / 4 / JournalConfig.DEFAULT_BYTES);
        return Math.clamp(steps * JournalConfig.DEFAULT_BYTES, JournalConfig.DEFAULT_BYTES, JournalConfig.MAX_BYTES);
    }

    /** The largest round of each journal. Together they take at most a sixteenth of the heap's size, outside of it. */
    public int journalRoundBytes(int directories) {
        return Math.clamp(heapBytes / 16 / directories, JournalConfig.ROUND_BYTES, JournalConfig.MAX_ROUND_BYTES);
    }
}
