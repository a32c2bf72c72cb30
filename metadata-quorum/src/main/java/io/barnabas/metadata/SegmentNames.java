package io.barnabas.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes it durable that Ratis has created, renamed, truncated or deleted segments. Ratis syncs only the segment that it writes
 * to, which on Btrfs stores no other change of the directory.
 */
final class SegmentNames {

    /** Longer than the resolution of any file system's timestamps. */
    private static final long TIMESTAMP_STEP_NS = TimeUnit.SECONDS.toNanos(3);

    private final Path directory;
    private Set<Path> synced = Set.of();
    private FileTime modified = FileTime.fromMillis(0);
    private long modifiedNs = System.nanoTime();
    /** Whether any further change of the directory will also change its timestamp. */
    private boolean isSettled;

    SegmentNames(Path directory) {
        this.directory = directory;
    }

    /** Syncs the changes since the last call, and returns whether there were any. For the thread that writes the log. */
    synchronized boolean sync() throws IOException {
        FileTime time = Files.getLastModifiedTime(directory);
        boolean hasNewTime = !time.equals(modified);
        if (hasNewTime) {
            modified = time;
            modifiedNs = System.nanoTime();
        } else if (isSettled) {
            return false;
        }
        isSettled = System.nanoTime() - modifiedNs > TIMESTAMP_STEP_NS;
        Set<Path> segments;
        try (Stream<Path> files = Files.list(directory)) {
            segments = files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .collect(Collectors.toSet());
        }
        boolean hasChanged = hasNewTime || !segments.equals(synced);
        if (hasChanged) {
            for (Path segment : segments) {
                // A segment gets a new name when it is truncated.
                if (!synced.contains(segment)) {
                    DurableFiles.force(segment);
                }
            }
            DurableFiles.force(directory);
            synced = segments;
        }
        return hasChanged;
    }
}
