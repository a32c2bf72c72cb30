package io.barnabas.metadata;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the snapshots in the state machine's directory. Each is a directory of its own that appears atomically:
 *
 * <pre>
 *   snapshot.TERM_INDEX/image     the metadata image
 *   snapshot.TERM_INDEX/image.crc its CRC-32C in hex
 *   snapshot.TERM_INDEX/groups/   a checkpoint of the group store
 * </pre>
 *
 * <p>A plain file with such a name is the image of a snapshot from a release without groups.
 */
final class MetadataSnapshots implements StateMachineStorage {

    private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
    private static final String IMAGE = "image";
    private static final String CRC = "image.crc";
    private static final String GROUPS = "groups";
    private static final String MISMATCH = "its checksum does not match";
    /** The directory in which a snapshot is written; the same for all, so that the next one replaces what a crash left. */
    private static final String TEMPORARY = "snapshot.tmp";
    /** The number of snapshots kept. A transfer needs none of them, since it holds its files open. */
    private static final int KEPT = 2;

    /** Like {@link #received}, set by {@link #init} before snapshots are read or written. */
    @SuppressWarnings("NullAway.Init")
    private Path directory;
    /** The directory in which Ratis gathers a snapshot that it receives. */
    @SuppressWarnings("NullAway.Init")
    private Path received;

    private volatile @Nullable FileListSnapshotInfo latest;

    /** A snapshot on disk. */
    record Snapshot(TermIndex applied, Path path) {

        /** @throws IOException when the image does not match its checksum */
        byte[] image() throws IOException {
            byte[] image = Files.readAllBytes(imageFile());
            if (!matches(image)) {
                throw new IOException(MISMATCH);
            }
            return image;
        }

        private boolean matches(byte[] image) throws IOException {
            Path crc = path.resolve(CRC);
            return !Files.exists(crc)
                    || Files.readString(crc, StandardCharsets.ISO_8859_1).equals(crcOf(image));
        }

        Path imageFile() {
            return Files.isDirectory(path) ? path.resolve(IMAGE) : path;
        }

        Optional<Path> groups() {
            return Files.isDirectory(path) ? Optional.of(path.resolve(GROUPS)) : Optional.empty();
        }

        /** Returns all its files, in the order of their names. */
        List<Path> files() throws IOException {
            try (Stream<Path> files = Files.walk(path)) {
                return files.filter(file ->
                                Files.isRegularFile(file) && !file.toString().endsWith(MD5FileUtil.MD5_SUFFIX))
                        .sorted()
                        .toList();
            }
        }

        /**
         * Verifies a snapshot that was received and perhaps not synced, and syncs it. MD5 digests stay beside its files
         * until it is known to be durable.
         */
        void checkReceived() throws IOException {
            if (!Files.isDirectory(path)) {
                return;
            }
            List<Path> digests = digests(path);
            for (Path digest : digests) {
                File file = new File(digest.toString().replaceAll(MD5FileUtil.MD5_SUFFIX + "$", ""));
                MD5FileUtil.verifySavedMD5(file, MD5FileUtil.computeMd5ForFile(file));
            }
            if (!digests.isEmpty()) {
                settle(path);
            }
        }
    }

    /** Writes the checkpoint of the group store into a directory that does not exist yet. */
    interface Groups {
        void checkpoint(Path target) throws IOException;
    }

    @Override
    public void init(RaftStorage storage) throws IOException {
        directory = storage.getStorageDir().getStateMachineDir().toPath();
        received = storage.getStorageDir().getTmpDir().toPath();
    }

    /** Syncs the snapshot that Ratis has received and is about to put in the place of the old ones. */
    void settleReceived() throws IOException {
        if (Files.isDirectory(received)) {
            settle(received);
        }
    }

    private static void settle(Path directory) throws IOException {
        List<Path> digests = digests(directory);
        DurableFiles.forceAll(directory);
        for (Path digest : digests) {
            Files.delete(digest);
        }
    }

    private static List<Path> digests(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(MD5FileUtil.MD5_SUFFIX))
                    .toList();
        }
    }

    /**
     * Cleans up after a process that ended while Ratis replaced the old snapshots by a received one. Ratis moves the
     * old ones away first; they come back if the received one is not in place, and the log still has all entries that
     * follow them. Snapshots that were being received or written are deleted.
     */
    static void finishInstallation(Path directory) throws IOException {
        FileUtils.deleteFully(directory.resolveSibling(RaftStorageDirectory.TMP_DIR_NAME));
        FileUtils.deleteFully(directory.resolve(TEMPORARY));
        try (Stream<Path> beside = Files.list(directory.getParent())) {
            for (Path moved : beside.filter(
                            path -> path.getFileName().toString().startsWith(directory.getFileName() + ".tmp"))
                    .toList()) {
                if (Files.exists(directory)) {
                    FileUtils.deleteFully(moved);
                } else {
                    Files.move(moved, directory);
                }
            }
        }
    }

    /** Returns the newest snapshot. It is looked up on disk, since Ratis installs a received one without notice. */
    Optional<Snapshot> load() throws IOException {
        List<Snapshot> all = all();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        latest = info(all.getFirst());
        return Optional.of(all.getFirst());
    }

    /**
     * Verifies the checksum of a snapshot's image.
     *
     * @param storage the Raft storage
     */
    void verifyImage(TermIndex applied, Path storage) throws IOException {
        Snapshot snapshot = new Snapshot(applied, pathOf(directory, applied));
        if (Files.isDirectory(snapshot.path()) && !snapshot.matches(Files.readAllBytes(snapshot.imageFile()))) {
            throw new DamagedMetadataException(snapshot.imageFile(), MISMATCH, storage, null);
        }
    }

    private static Path pathOf(Path directory, TermIndex applied) {
        return directory.resolve("snapshot." + applied.getTerm() + "_" + applied.getIndex());
    }

    /** Writes a snapshot durably. */
    void save(TermIndex applied, byte[] image, Groups groups) throws IOException {
        if (latest != null && latest.getTermIndex().equals(applied)) {
            return;
        }
        latest = info(write(directory, applied, image, groups));
    }

    /** Writes a snapshot durably into a state machine's directory. */
    static Snapshot write(Path directory, TermIndex applied, byte[] image, Groups groups) throws IOException {
        Path temporary = directory.resolve(TEMPORARY);
        FileUtils.deleteFully(temporary);
        Files.createDirectory(temporary);
        write(temporary.resolve(IMAGE), image);
        write(temporary.resolve(CRC), crcOf(image).getBytes(StandardCharsets.ISO_8859_1));
        groups.checkpoint(temporary.resolve(GROUPS));
        DurableFiles.force(temporary);
        Path named = pathOf(directory, applied);
        Files.move(temporary, named, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.force(directory);
        return new Snapshot(applied, named);
    }

    private static String crcOf(byte[] image) {
        CRC32C crc = new CRC32C();
        crc.update(image);
        return Long.toHexString(crc.getValue());
    }

    private static void write(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    private List<Snapshot> all() throws IOException {
        return all(directory);
    }

    /** The snapshots in a state machine's directory, newest first. */
    static List<Snapshot> all(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        List<Snapshot> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path path : files.toList()) {
                Matcher name = NAME.matcher(path.getFileName().toString());
                if (name.matches()) {
                    all.add(new Snapshot(
                            TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))), path));
                }
            }
        }
        all.sort(Comparator.comparingLong(
                        (Snapshot snapshot) -> snapshot.applied().getIndex())
                .reversed());
        return all;
    }

    /**
     * Describes a snapshot to Ratis, without digests: to compute them, each new snapshot would have to be read as a
     * whole. The reader of the files computes them.
     */
    private static FileListSnapshotInfo info(Snapshot snapshot) throws IOException {
        return new FileListSnapshotInfo(
                snapshot.files().stream().map(file -> new FileInfo(file, null)).toList(), snapshot.applied());
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public void format() {
        latest = null;
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
        for (Snapshot old : all().stream().skip(KEPT).toList()) {
            FileUtils.deleteFully(old.path());
            Files.deleteIfExists(old.path().resolveSibling(old.path().getFileName() + MD5FileUtil.MD5_SUFFIX));
        }
    }
}
