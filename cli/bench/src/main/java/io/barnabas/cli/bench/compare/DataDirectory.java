package io.barnabas.cli.bench.compare;

import io.barnabas.cli.shared.Pause;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;

/** Watches the directory of a system's nodes, which delete the files of a topic some time after they have answered. */
final class DataDirectory {

    /** Longer than the delay with which Kafka's nodes are set up to delete files. */
    private static final Duration INTERVAL = Duration.ofMillis(600);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** What the nodes may keep of a workload, such as journals and metadata. */
    private static final long TOLERANCE_BYTES = 1_000_000_000;

    private final File directory;

    /** The number of files and directories below a directory, and their size. */
    record Size(long files, long bytes) {}

    DataDirectory(Path directory) {
        this.directory = directory.toFile();
    }

    Size size() {
        return size(directory);
    }

    /** Uses {@link File}, which does not fail for what is deleted meanwhile. */
    private static Size size(File file) {
        File[] children = file.listFiles();
        if (children == null) {
            // Kafka's index files are sparse, and those of its internal topics alone would exceed the tolerance.
            return new Size(1, file.getName().endsWith("index") ? 0 : file.length());
        }
        Size all = new Size(1, 0);
        for (File child : children) {
            Size size = size(child);
            all = new Size(all.files() + size.files(), all.bytes() + size.bytes());
        }
        return all;
    }

    /**
     * Waits until the nodes have deleted what was written since they had that size: a deletion in the
     * background would slow down the next turn.
     */
    void awaitDeletion(Size before) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Size now = size();
        Size last;
        do {
            Pause.of(INTERVAL);
            last = now;
            now = size();
        } while ((now.files() < last.files() || now.bytes() > before.bytes() + TOLERANCE_BYTES)
                && System.nanoTime() - deadline < 0);
    }
}
