package io.barnabas.net.broker.objectstore;

import static io.barnabas.net.broker.objectstore.FileErrors.explaining;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An object store in a directory, which several nodes may share over NFS. An object is a file; it is written under a
 * temporary name, flushed and renamed. The root is never created here, since it may be a mount that is absent.
 *
 * <p>{@link #replace} takes no lock, which a dead node could keep. A writer creates its temporary file, deletes those of
 * other writers of the key, compares the content and renames. Of two writers that overlap, at least one sees the other's
 * temporary file or its result: so either the other's rename fails, or its own comparison.
 */
public final class DirectoryStore implements ObjectStore {
    /** A temporary file that has not been written for so long belongs to a writer that died. */
    static final Duration STALE = Duration.ofHours(1);

    private static final Pattern TEMPORARY = Pattern.compile("\\.[0-9a-f]{16}-[0-9a-f]{16}\\.tmp");

    /** What an NFS client calls a file that was deleted while it was open. */
    private static final Pattern NFS_DELETED = Pattern.compile("\\.nfs[0-9a-f]{16,}");

    private static final FileAttribute<?> FILE_MODE = mode("rw-rw----");
    private static final FileAttribute<?> DIRECTORY_MODE = mode("rwxrwx---");
    private static final int ATTEMPTS = 20;

    private final Path root;

    public DirectoryStore(Path root) {
        this.root = root.toAbsolutePath();
    }

    /** Creates a store's root and the directories above it, if they do not exist. */
    static void createRoot(Path root) throws IOException {
        Path parent = root.getParent();
        if (parent == null || Files.isDirectory(root)) {
            return;
        }
        createRoot(parent);
        try {
            Files.createDirectories(root, DIRECTORY_MODE);
            flush(parent);
        } catch (FileSystemException e) {
            throw FileErrors.explained(e);
        }
    }

    @Override
    public void put(String key, Content content) throws IOException {
        Path file = fileOf(key);
        explaining(() -> {
            Path temporary = writeTemporary(key, file, content);
            try {
                publish(temporary, file);
            } finally {
                Files.deleteIfExists(temporary);
            }
            return file;
        });
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        Path file = fileOf(key);
        return explaining(() -> {
            try (FileChannel channel = open(file)) {
                if (channel == null) {
                    return Optional.empty();
                }
                byte[] bytes = Transfers.readSmall(key, Channels.newInputStream(channel), channel.size());
                return Optional.of(new Versioned(ByteBuffer.wrap(bytes), hash(bytes)));
            }
        });
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        Path file = fileOf(key);
        return explaining(() -> {
            for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
                // A writer that has lost already does not disturb the others.
                if (!get(key).map(Versioned::version).equals(version)) {
                    return Optional.empty();
                }
                if (tryReplace(key, file, version, bytes)) {
                    return Optional.of(hash(bytes));
                }
                // Two writers may each have deleted the other's file.
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(attempt * 10_000_000L));
            }
            throw new IOException("too many writers are replacing " + file + " at the same time");
        });
    }

    private boolean tryReplace(String key, Path file, Optional<String> version, byte[] bytes) throws IOException {
        Path own = writeTemporary(key, file, Content.of(bytes));
        try {
            String rivals = temporaryPrefix(file);
            try (DirectoryStream<Path> entries =
                    Files.newDirectoryStream(parentOf(file), DirectoryStore::isTemporary)) {
                for (Path entry : entries) {
                    if (!nameOf(entry).startsWith(rivals)) {
                        deleteIfStale(entry);
                    } else if (!entry.equals(own)) {
                        Files.deleteIfExists(entry);
                    }
                }
            }
            if (!get(key).map(Versioned::version).equals(version)) {
                return false;
            }
            publish(own, file);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } finally {
            Files.deleteIfExists(own);
        }
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        Path file = fileOf(key);
        boolean found = explaining(() -> {
            try (FileChannel channel = open(file)) {
                if (channel != null) {
                    Transfers.copy(key, Channels.newInputStream(channel.position(position)), length, into);
                }
                return channel != null;
            }
        });
        if (!found) {
            throw new NoSuchFileException(key, null, "no such object");
        }
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return listAfter(directory, "", _ -> true, () -> {});
    }

    @Override
    public List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        Path path = directory.isEmpty() ? root : fileOf(directory.replaceFirst("/$", ""));
        return explaining(() -> {
            List<Listed> listed = new ArrayList<>();
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (Path entry : entries) {
                    onProgress.run();
                    if (isTemporary(entry)) {
                        deleteIfStale(entry);
                    } else if (nameOf(entry).compareTo(name) > 0
                            && !NFS_DELETED.matcher(nameOf(entry)).matches()) {
                        describe(entry).filter(filter).ifPresent(listed::add);
                    }
                }
            } catch (NoSuchFileException | NotDirectoryException e) {
                requireRoot();
            }
            return listed;
        });
    }

    private static Optional<Listed> describe(Path entry) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(entry, BasicFileAttributes.class);
            return Optional.of(
                    file.isDirectory() ? new Listed(nameOf(entry) + "/", 0) : new Listed(nameOf(entry), file.size()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        explaining(() -> {
            requireRoot();
            Set<Path> directories = new HashSet<>();
            for (String key : keys) {
                Path file = fileOf(key);
                if (!Files.isDirectory(file)) {
                    Files.deleteIfExists(file);
                    directories.add(parentOf(file));
                }
            }
            for (Path directory : directories) {
                Path left = directory;
                while (!left.equals(root) && deleteIfEmpty(left)) {
                    left = parentOf(left);
                }
                flushUpwards(left);
            }
            return directories;
        });
    }

    @Override
    public void discardUnfinished(String directory) throws IOException {
        Path path = fileOf(directory.replaceFirst("/$", ""));
        explaining(() -> {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path, DirectoryStore::isTemporary)) {
                for (Path entry : entries) {
                    Files.deleteIfExists(entry);
                }
                flush(path);
            } catch (NoSuchFileException | NotDirectoryException e) {
                requireRoot();
            }
            return path;
        });
    }

    private static boolean deleteIfEmpty(Path directory) throws IOException {
        try {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
                for (Path entry : entries) {
                    if (!isTemporary(entry) || !deleteIfStale(entry)) {
                        return false;
                    }
                }
            }
            if (Files.isSymbolicLink(directory)) {
                return false;
            }
            Files.delete(directory);
            return true;
        } catch (NoSuchFileException e) {
            return true;
        } catch (DirectoryNotEmptyException e) {
            return false;
        }
    }

    /** Opens an object's file; null when there is none. */
    private @Nullable FileChannel open(Path file) throws IOException {
        // Opening the directory makes an NFS client check what it has cached of its names.
        try (DirectoryStream<Path> _ = Files.newDirectoryStream(parentOf(file))) {
            return Files.isDirectory(file) ? null : FileChannel.open(file);
        } catch (NoSuchFileException | NotDirectoryException e) {
            requireRoot();
            return null;
        }
    }

    private Path writeTemporary(String key, Path file, Content content) throws IOException {
        String random = HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
        Path temporary = file.resolveSibling(temporaryPrefix(file) + random + ".tmp");
        try (FileChannel channel = create(temporary)) {
            Transfers.copy(key, content, Channels.newOutputStream(channel));
            channel.force(true);
            return temporary;
        } catch (IOException | RuntimeException e) {
            try {
                Files.deleteIfExists(temporary);
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    /** Creates a file and its directories below the root, which a deletion may remove again while they are empty. */
    private FileChannel create(Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                if (attempt > 1) {
                    createBelowRoot(parentOf(file));
                }
                return FileChannel.open(
                        file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), FILE_MODE);
            } catch (NoSuchFileException e) {
                requireRoot();
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void createBelowRoot(Path directory) throws IOException {
        if (!directory.equals(root)) {
            createBelowRoot(parentOf(directory));
            try {
                Files.createDirectory(directory, DIRECTORY_MODE);
            } catch (FileAlreadyExistsException e) {
                // By an earlier write, or another writer.
            }
        }
    }

    private void publish(Path temporary, Path file) throws IOException {
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        flushUpwards(parentOf(file));
    }

    /** Flushes all directories up to the root: another writer may have created one and not flushed it yet. */
    private void flushUpwards(Path directory) throws IOException {
        for (Path next = directory; next != null && next.startsWith(root); next = next.getParent()) {
            try {
                flush(next);
            } catch (NoSuchFileException e) {
                requireRoot();
            }
        }
    }

    private static void flush(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }

    private static boolean deleteIfStale(Path temporary) {
        try {
            Instant written = Files.getLastModifiedTime(temporary).toInstant();
            return written.plus(STALE).isBefore(Instant.now()) && Files.deleteIfExists(temporary);
        } catch (IOException e) {
            // It is gone, or the store is mounted for reading only.
            return false;
        }
    }

    private void requireRoot() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException("the directory " + root + " does not exist; is it mounted?");
        }
    }

    private Path fileOf(String key) throws IOException {
        for (String name : key.split("/", -1)) {
            if (name.isEmpty()
                    || name.equals(".")
                    || name.equals("..")
                    || TEMPORARY.matcher(name).matches()) {
                throw new IOException("'" + key + "' is not a valid object name");
            }
        }
        try {
            return root.resolve(key);
        } catch (InvalidPathException e) {
            throw new IOException("'" + key + "' is not a valid file name on this system", e);
        }
    }

    private static boolean isTemporary(Path file) {
        return TEMPORARY.matcher(nameOf(file)).matches();
    }

    private static String temporaryPrefix(Path file) {
        return "." + hash(nameOf(file).getBytes(StandardCharsets.UTF_8)).substring(0, 16) + "-";
    }

    private static String hash(byte[] bytes) {
        return HexFormat.of().formatHex(Transfers.digest("SHA-256").digest(bytes));
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.getParent());
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }
}
