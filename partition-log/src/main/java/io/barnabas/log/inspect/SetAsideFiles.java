package io.barnabas.log.inspect;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.replication.StartOffsetFile;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.SegmentWalk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.utils.Utils;

/** Reads the files of a log that was set aside, in parts. It changes nothing, and keeps no file open between calls. */
public final class SetAsideFiles {

    private static final int PART_BYTES = 1 << 20;

    private final ReplicaPaths paths;

    /**
     * Successive batches with correct CRCs.
     *
     * @param fault the damage that follows them
     * @param next the position of the next part; -1 at the end of the file
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Part(byte[] batches, Optional<String> fault, long next) {}

    public SetAsideFiles(Path directory) throws IOException {
        this.paths = ReplicaPaths.at(directory).getFirst();
    }

    /** Returns the names of the segments by base offset. */
    public SortedMap<Long, String> segments() throws IOException {
        SortedMap<Long, String> names = new TreeMap<>();
        paths.segmentFiles()
                .forEach(segment -> names.put(
                        segment.baseOffset(), segment.file().getFileName().toString()));
        return names;
    }

    /** Returns the name of the file with batches from the journal, if there is one. */
    public Optional<String> journaled() {
        return paths.journaled().map(_ -> SetAsideLog.JOURNALED);
    }

    /** Returns the log start offset; 0 when its file is missing or damaged. */
    public long startOffset() {
        try {
            return StartOffsetFile.read(ReadOnlyFiles.INSTANCE, paths.segments())
                    .offset();
        } catch (IOException e) {
            return 0;
        }
    }

    /** Returns an offset that the log is known to have reached. */
    public long reachedOffset() throws IOException {
        return new SnapshotCheck(paths, _ -> {}).offset();
    }

    /** Reads about a megabyte of a file, or up to its next damage. */
    public Part read(String name, long position) throws IOException {
        ByteArrayOutputStream batches = new ByteArrayOutputStream();
        try (SegmentWalk walk = new SegmentWalk(fileOf(name))) {
            walk.seek(position);
            try {
                for (SegmentWalk.Step step = walk.next(0); step != null; step = walk.next(0)) {
                    if (step instanceof SegmentWalk.Batch batch) {
                        batch.bytes().map(Utils::toArray).ifPresent(batches::writeBytes);
                    }
                    Optional<String> fault = faultOf(step);
                    if (fault.isPresent() || batches.size() >= PART_BYTES) {
                        return new Part(batches.toByteArray(), fault, walk.position());
                    }
                }
                return new Part(batches.toByteArray(), Optional.empty(), -1);
            } catch (IOException e) {
                // A bad sector must not keep the other files from being read.
                return new Part(batches.toByteArray(), Optional.of(DiskFault.reasonOf(e)), -1);
            }
        }
    }

    /** The name comes from a client. */
    private Path fileOf(String name) throws IOException {
        return ReplicaPaths.SEGMENT.matcher(name).matches()
                        || ReplicaPaths.SWAP.matcher(name).matches()
                ? paths.segments().resolve(name)
                : paths.journaled()
                        .filter(_ -> name.equals(SetAsideLog.JOURNALED))
                        .orElseThrow(() -> new IOException("the log has no file of that name"));
    }

    static Optional<String> faultOf(SegmentWalk.Step step) {
        return switch (step) {
            case SegmentWalk.Batch batch ->
                batch.bytes().isPresent() ? Optional.empty() : Optional.of(SegmentWalk.wrongCrc(batch.header()));
            case SegmentWalk.Unreadable unreadable -> Optional.of(unreadable.fault());
        };
    }
}
