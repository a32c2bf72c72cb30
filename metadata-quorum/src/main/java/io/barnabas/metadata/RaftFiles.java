package io.barnabas.metadata;

import io.barnabas.metadata.rules.codec.NewerReleaseException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/**
 * Checks the files that Ratis keeps for the metadata group before Ratis opens them: Ratis does not name a damaged file,
 * and goes on without some of the data that it cannot read.
 *
 * <pre>
 *   current/raft-meta         term and vote
 *   current/raft-meta.conf    the configuration: voters and listeners
 *   current/log_FIRST-LAST    closed segments of the log
 *   current/log_inprogress_FIRST
 *   sm/                       snapshots
 * </pre>
 */
final class RaftFiles {

    /** The length of "RaftLog1", with which a segment begins. */
    private static final int HEADER_BYTES = 8;

    private static final Pattern SEGMENT =
            Pattern.compile("log_(?:inprogress_(?<open>\\d+)|(?<first>\\d+)-(?<last>\\d+))");

    private final Path storage;
    private final Path directory;
    private final Path current;
    private final Path snapshots;

    /** @param storage the Raft storage, in which the group has a directory of its own */
    RaftFiles(Path storage) {
        this.storage = storage;
        this.directory = directory(storage);
        this.current = directory.resolve("current");
        this.snapshots = directory.resolve("sm");
    }

    /** Returns the metadata group's own directory in the Raft storage. */
    static Path directory(Path storage) {
        return storage.resolve(RatisMetadataQuorum.GROUP_ID.getUuid().toString());
    }

    /** Whether the directory holds no files of a member; the leftovers of an interrupted start are deleted. */
    boolean isMissing() throws IOException {
        if (Files.isDirectory(current)) {
            try (Stream<Path> files = Files.list(current)) {
                if (files.findAny().isPresent()) {
                    return false;
                }
            }
        }
        FileUtils.deleteFully(directory);
        return true;
    }

    /**
     * Reads and checks all files, and syncs them: Ratis would acknowledge entries that a killed process may have left
     * in the page cache only.
     *
     * @param maxEntry the largest entry that the log may hold
     * @param hasOthers whether there are other voters, which have what is missing
     * @throws DamagedMetadataException when a file is damaged or missing; the message names it
     */
    void check(SizeInBytes maxEntry, boolean hasOthers) throws IOException {
        MetadataSnapshots.finishInstallation(snapshots);
        checkVote(current.resolve("raft-meta"));
        long snapshot = checkSnapshot();
        if (hasOthers && snapshot >= 0) {
            // The only copy starts in spite of a damaged block, which stops only the groups in it.
            GroupFiles.verify(MetadataSnapshots.all(snapshots).getFirst().files(), storage);
        }
        List<Segment> segments = segments();
        if (!segments.isEmpty() && segments.getFirst().first() > snapshot + 1) {
            throw damaged(
                    snapshots,
                    "it has no snapshot of the state before entry "
                            + segments.getFirst().first() + ", at which the log starts",
                    null);
        }
        if (segments.isEmpty() && snapshot >= 0 && hasOthers) {
            // The log continues after its snapshots, and a leader never sends entries again that this node has
            // acknowledged.
            throw damaged(current, "it contains no log", null);
        }
        long next = -1;
        for (Segment segment : segments) {
            next = checkSegment(segment, maxEntry, next);
            DurableFiles.force(segment.file());
        }
        if (!segments.isEmpty() && next <= snapshot) {
            // A snapshot covers entries that were in the log. Ratis would go on after the snapshot, and never agree
            // with a leader.
            throw damaged(
                    current,
                    "the log ends at entry " + (next - 1) + ", but previously contained entry " + snapshot,
                    null);
        }
        checkConfiguration(current.resolve("raft-meta.conf"), Math.max(snapshot, next - 1));
        finishRolls(segments, next);
        DurableFiles.force(current);
    }

    /**
     * Deletes Ratis's record of the members with which the group was last opened. Until a configuration is applied,
     * Ratis refuses to open it with others, but a corrected list of voters must count.
     */
    void forgetFirstMembers() throws IOException {
        Files.deleteIfExists(current.resolve("raft-meta.conf.bootstrap"));
    }

    /** Deletes the oldest segments while the log exceeds a size, as far as the newest snapshot covers them. */
    void dropOldSegments(long keptBytes) throws IOException {
        OptionalInt kept = newestSegmentsWithin(keptBytes);
        if (kept.isEmpty()) {
            return;
        }
        MetadataSnapshots.finishInstallation(snapshots);
        long snapshot = checkSnapshot();
        List<Segment> segments = segments();
        for (Segment segment : segments.subList(0, segments.size() - kept.getAsInt())) {
            if (segment.last().orElse(Long.MAX_VALUE) >= snapshot) {
                return;
            }
            Files.delete(segment.file());
            // A power loss must not leave a gap.
            DurableFiles.force(current);
        }
    }

    /** Returns how many of the newest segments fit into a size, but at least two; empty if all of them fit. */
    OptionalInt newestSegmentsWithin(long bytes) throws IOException {
        int count = 0;
        long total = 0;
        for (Segment segment : segments().reversed()) {
            total += Files.size(segment.file());
            if (total > bytes && count >= 2) {
                return OptionalInt.of(count);
            }
            count++;
        }
        return OptionalInt.empty();
    }

    /**
     * Leaves only the last segment open, as Ratis requires. A power loss may keep a new segment, with or without its content,
     * and lose the rename that closed the previous one.
     *
     * @param segments checked to follow each other without a gap
     * @param next the index after the last entry
     */
    private void finishRolls(List<Segment> segments, long next) throws IOException {
        for (int i = 1; i < segments.size(); i++) {
            Segment previous = segments.get(i - 1);
            if (previous.last().isEmpty()) {
                Files.move(
                        previous.file(),
                        current.resolve("log_" + previous.first() + "-"
                                + (segments.get(i).first() - 1)));
            }
        }
        Path successor = current.resolve("log_inprogress_" + next);
        if (Files.exists(successor) && Files.size(successor) == 0) {
            Files.delete(successor);
        }
    }

    /**
     * Checks the newest snapshot, with which the node starts.
     *
     * @return the last entry that the snapshot covers, -1 when there is none
     */
    private long checkSnapshot() throws IOException {
        List<MetadataSnapshots.Snapshot> all = MetadataSnapshots.all(snapshots);
        if (all.isEmpty()) {
            return -1;
        }
        MetadataSnapshots.Snapshot newest = all.getFirst();
        try {
            newest.checkReceived();
            ImageCodec.decode(newest.image());
        } catch (NewerReleaseException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw damaged(newest.imageFile(), String.valueOf(e.getMessage()), e);
        }
        return newest.applied().getIndex();
    }

    private void checkVote(Path file) throws IOException {
        if (!Files.exists(file)) {
            throw damaged(file, "the file is missing, so the term and vote of this node are unknown", null);
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(file, "it cannot be read", e);
        }
        if (!properties.getProperty("term", "").matches("\\d{1,18}")
                || !properties.getProperty("votedFor", "?").matches("\\d*")) {
            throw damaged(file, "it contains no term and vote", null);
        }
    }

    /**
     * Checks the file with the configuration. It is written when its entry is applied, so that entry must be in the log
     * or in a snapshot.
     */
    private void checkConfiguration(Path file, long last) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            LogEntryProto entry = LogEntryProto.parseFrom(in);
            if (!entry.hasConfigurationEntry()) {
                throw damaged(file, "it does not list the voters", null);
            }
            if (entry.getIndex() > last) {
                throw damaged(
                        current,
                        "the log ends at entry " + last + ", but previously contained entry " + entry.getIndex(),
                        null);
            }
        } catch (InvalidProtocolBufferException e) {
            throw damaged(file, "it does not list the voters", e);
        }
    }

    /** Passes each entry of the log to a reader, in order. The files must have passed {@link #check}. */
    void readLog(SizeInBytes maxEntry, Consumer<LogEntryProto> reader) throws IOException {
        for (Segment segment : segments()) {
            read(segment, maxEntry, reader);
        }
    }

    private static void read(Segment segment, SizeInBytes maxEntry, Consumer<LogEntryProto> reader) throws IOException {
        LogSegment.readSegmentFile(
                segment.file().toFile(),
                LogSegmentPath.matchLogSegment(segment.file()).getStartEnd(),
                maxEntry,
                CorruptionPolicy.EXCEPTION,
                null,
                reader);
    }

    /** Returns the newest snapshot. */
    Optional<MetadataSnapshots.Snapshot> snapshot() throws IOException {
        return MetadataSnapshots.all(snapshots).stream().findFirst();
    }

    /** Returns all snapshots, the oldest first. Only the newest one is checked. */
    List<MetadataSnapshots.Snapshot> allSnapshots() throws IOException {
        return MetadataSnapshots.all(snapshots).reversed();
    }

    /** Returns the index of the first entry of the log. */
    OptionalLong firstIndex() throws IOException {
        return segments().stream().mapToLong(Segment::first).findFirst();
    }

    /** Returns the entry of the last configuration that was applied; the log may have a later one. */
    Optional<LogEntryProto> appliedConfiguration() throws IOException {
        Path file = current.resolve("raft-meta.conf");
        return Files.exists(file) ? Optional.of(LogEntryProto.parseFrom(Files.readAllBytes(file))) : Optional.empty();
    }

    /** Creates the files of a member that has a snapshot, and after it a log with one configuration. Syncs them. */
    void create(LogEntryProto configuration, byte[] image, MetadataSnapshots.Groups groups) throws IOException {
        Files.createDirectories(current);
        MetadataSnapshots.write(
                Files.createDirectories(snapshots),
                TermIndex.valueOf(configuration.getTerm(), configuration.getIndex() - 1),
                image,
                groups);
        Files.writeString(current.resolve("raft-meta"), "term=" + configuration.getTerm() + "\nvotedFor=\n");
        Files.write(current.resolve("raft-meta.conf"), configuration.toByteArray());
        int bytes = configuration.getSerializedSize() + 1_024;
        try (SegmentedRaftLogOutputStream log = new SegmentedRaftLogOutputStream(
                current.resolve("log_inprogress_" + configuration.getIndex()).toFile(),
                false,
                bytes,
                bytes,
                ByteBuffer.allocateDirect(bytes))) {
            log.write(configuration);
        }
        DurableFiles.forceAll(storage);
    }

    /** @param last the segment's last entry; absent while Ratis still writes to the segment */
    private record Segment(Path file, long first, OptionalLong last) {}

    private List<Segment> segments() throws IOException {
        List<Segment> segments = new ArrayList<>();
        try (Stream<Path> files = Files.list(current)) {
            for (Path file : files.toList()) {
                Matcher name = SEGMENT.matcher(file.getFileName().toString());
                if (name.matches() && Files.size(file) > 0) {
                    segments.add(
                            name.group("open") != null
                                    ? new Segment(file, Long.parseLong(name.group("open")), OptionalLong.empty())
                                    : new Segment(
                                            file,
                                            Long.parseLong(name.group("first")),
                                            OptionalLong.of(Long.parseLong(name.group("last")))));
                }
            }
        }
        segments.sort(Comparator.comparingLong(Segment::first));
        return segments;
    }

    /**
     * Checks one segment of the log.
     *
     * @param expected the index after the previous segment, -1 for the first
     * @return the index after this segment
     */
    private long checkSegment(Segment segment, SizeInBytes maxEntry, long expected) throws IOException {
        if (expected >= 0 && segment.first() != expected) {
            throw damaged(
                    segment.file(),
                    "it starts at entry " + segment.first() + ", but the previous segment ends at " + (expected - 1),
                    null);
        }
        Extent whole = new Extent(segment.first());
        IOException validationError = null;
        try {
            read(segment, maxEntry, whole::add);
        } catch (IOException | RuntimeException e) {
            validationError = damaged(segment.file(), String.valueOf(e.getMessage()), e);
        }
        if (segment.last().isEmpty()) {
            if (!SegmentTail.cut(segment.file(), whole.bytes, whole.next)) {
                throw validationError != null
                        ? validationError
                        : damaged(
                                segment.file(),
                                "entry " + whole.next + " is missing, although later entries exist",
                                null);
            }
        } else if (validationError != null) {
            throw validationError;
        } else if (whole.next != segment.last().getAsLong() + 1) {
            throw damaged(segment.file(), "it ends after entry " + (whole.next - 1), null);
        }
        return whole.next;
    }

    /** Tracks where the complete entries of a segment end. */
    private static final class Extent {

        private long next;
        private long bytes;

        private Extent(long first) {
            next = first;
        }

        private void add(LogEntryProto entry) {
            if (entry.getIndex() != next) {
                throw new IllegalStateException(
                        "found entry " + entry.getIndex() + " where entry " + next + " was expected");
            }
            next++;
            int length = entry.getSerializedSize();
            bytes = Math.max(bytes, HEADER_BYTES)
                    + CodedOutputStream.computeUInt32SizeNoTag(length)
                    + length
                    + Integer.BYTES;
        }
    }

    private DamagedMetadataException damaged(Path file, String validationError, @Nullable Throwable cause) {
        return new DamagedMetadataException(file, validationError, storage, cause);
    }
}
