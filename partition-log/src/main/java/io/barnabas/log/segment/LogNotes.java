package io.barnabas.log.segment;

import io.barnabas.log.rules.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the files that a log keeps beside its segments, for tools that only inspect the log. */
public final class LogNotes {

    private LogNotes() {}

    /** The segments as they were at the log's clean shutdown; empty when there was none, or when the log is open. */
    public static Optional<List<SegmentFacts>> closedWith(SegmentFiles files, Path directory) throws IOException {
        return CleanShutdown.read(files, directory).map(CleanShutdown::facts);
    }

    /** The offset up to which the log has been compacted, 0 when it never was. */
    public static long cleanedTo(SegmentFiles files, Path directory) throws IOException {
        return OffsetFile.read(files, directory, OffsetFile.CLEANED).offset();
    }
}
