package io.barnabas.log.directory;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.index.DatabaseFiles;
import io.barnabas.log.index.TableFormat;
import io.barnabas.log.proto.DurableLog;
import io.barnabas.tasks.DatabaseOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Stores the state that the replicas of a log directory keep beside their logs, a few bytes each. It is on the replicas' own
 * disk, so that it is lost with them and not without them. Changes of many replicas at the same time share one sync.
 */
final class ReplicaStates implements Closeable {

    /** Stands for a replica's id in the keys of what belongs to the whole log directory. */
    static final UUID DIRECTORY = new UUID(0, 0);

    private static final long BUFFER_BYTES = 1 << 20;

    static {
        RocksDB.loadLibrary();
    }

    private final Options options = DatabaseOptions.bounded(new Options())
            .setCreateIfMissing(true)
            .setTableFormatConfig(TableFormat.pinned())
            // All or nothing: a replica that forgets its vote may vote for another candidate in the same epoch.
            .setWalRecoveryMode(WALRecoveryMode.AbsoluteConsistency)
            .setWriteBufferSize(BUFFER_BYTES)
            .setMaxBackgroundJobs(1);
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final RocksDB db;
    private final GroupCommit<Change> changes;
    /** A read of a closed database would crash the process. */
    private final ReadWriteLock closing = new ReentrantReadWriteLock();

    private boolean closed;

    /** The items that are stored for a replica. */
    enum Item {
        /** The replica's persisted Raft state: its epoch, its log's leader epochs and the members. */
        STATE(0),
        /** The recovery point of the replica's log. */
        RECOVERY_POINT(1),
        /** The mark of the log directory's journal, stored under the id {@link #DIRECTORY}. */
        JOURNAL_MARK(2),
        /** The topic and partition of a replica that was created without files. */
        NAME(8);

        /** The last byte of the item's keys, except for those of {@link #STATE}, which lack it. It never changes. */
        private final byte code;

        Item(int code) {
            this.code = (byte) code;
        }

        private byte[] key(UUID replica) {
            ByteBuffer key = ByteBuffer.allocate(2 * Long.BYTES + (this == STATE ? 0 : 1))
                    .putLong(replica.getMostSignificantBits())
                    .putLong(replica.getLeastSignificantBits());
            return this == STATE ? key.array() : key.put(code).array();
        }
    }

    /** @param value null to remove the key */
    private record Change(byte[] key, byte @Nullable [] value) {}

    /** A part of the stored states is lost, so that none of them can be relied on. */
    static final class DamagedException extends IOException {

        private static final long serialVersionUID = 1L;

        DamagedException(Path directory, String fault, @Nullable Throwable cause) {
            super(directory + ", which holds the Raft state of replicas, is damaged: " + fault, cause);
        }
    }

    /**
     * Opens the store.
     *
     * @param directory a directory of its own, created when it is missing
     * @throws DamagedException when stored states may be missing
     */
    ReplicaStates(Path directory) throws IOException {
        this(Files.createDirectories(directory), RocksDB::open);
    }

    /** Opens an existing store without changing any of its files; nothing can be stored in it. */
    static ReplicaStates readOnly(Path directory) throws IOException {
        return new ReplicaStates(directory, RocksDB::openReadOnly);
    }

    @FunctionalInterface
    private interface Opener {
        RocksDB open(Options options, String directory) throws RocksDBException;
    }

    private ReplicaStates(Path directory, Opener opener) throws IOException {
        try {
            db = open(directory, opener);
        } catch (IOException | RuntimeException e) {
            closeOptions();
            throw e;
        }
        changes = new GroupCommit<>("replica-states", this::write);
    }

    private RocksDB open(Path directory, Opener opener) throws IOException {
        Optional<Path> log = WriteAheadLog.newestIn(directory);
        if (log.isEmpty() && Files.exists(directory.resolve("CURRENT"))) {
            // RocksDB would go on with the states that it had before.
            throw new DamagedException(directory, "its write-ahead log is missing", null);
        }
        try {
            return opener.open(options, directory.toString());
        } catch (RocksDBException e) {
            if (!DatabaseFiles.areDamaged(directory, e)) {
                throw cannotOpen(directory, e);
            }
            if (log.isEmpty() || !WriteAheadLog.isTorn(log.get())) {
                throw new DamagedException(directory, String.valueOf(e.getMessage()), e);
            }
        }
        // The write that a crash has torn was never acknowledged.
        options.setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery);
        try {
            return opener.open(options, directory.toString());
        } catch (RocksDBException e) {
            throw DatabaseFiles.areDamaged(directory, e)
                    ? new DamagedException(directory, String.valueOf(e.getMessage()), e)
                    : cannotOpen(directory, e);
        }
    }

    private static IOException cannotOpen(Path directory, RocksDBException e) {
        return new IOException(
                directory + ", which holds the Raft state of replicas, cannot be opened: " + e.getMessage(), e);
    }

    /** The value that was stored last; empty when there is none. */
    Optional<byte[]> read(UUID replica, Item item) throws IOException {
        return reading(() -> Optional.ofNullable(db.get(item.key(replica))));
    }

    /** The replicas that have a value of an item. */
    List<UUID> having(Item item) throws IOException {
        return reading(() -> {
            List<UUID> replicas = new ArrayList<>();
            try (RocksIterator all = db.newIterator()) {
                for (all.seekToFirst(); all.isValid(); all.next()) {
                    ByteBuffer key = ByteBuffer.wrap(all.key());
                    UUID replica = key.remaining() < 2 * Long.BYTES ? null : new UUID(key.getLong(), key.getLong());
                    if (replica != null && Arrays.equals(key.array(), item.key(replica))) {
                        replicas.add(replica);
                    }
                }
                all.status();
            }
            return replicas;
        });
    }

    /**
     * Whether a replica may lack its files: it was created without any, and its recovery point says that they have never held
     * anything durably.
     */
    boolean isUnwritten(UUID replica) throws IOException {
        Optional<byte[]> stored = read(replica, Item.RECOVERY_POINT);
        try {
            return stored.isPresent()
                    && isNothing(DurableLog.parseFrom(stored.get()))
                    && read(replica, Item.NAME).isPresent();
        } catch (InvalidProtocolBufferException e) {
            // The opening of the replica reports it.
            return false;
        }
    }

    private static boolean isNothing(DurableLog point) {
        return point.getStartOffset() == 0 && point.getEndOffset() == 0 && !point.getHasAborted();
    }

    @FunctionalInterface
    private interface Read<T> {
        T run() throws RocksDBException;
    }

    private <T> T reading(Read<T> read) throws IOException {
        closing.readLock().lock();
        try {
            if (closed) {
                throw new IOException("the Raft state of replicas is closed");
            }
            return read.run();
        } catch (RocksDBException e) {
            throw new IOException("the Raft state of a replica cannot be read: " + e.getMessage(), e);
        } finally {
            closing.readLock().unlock();
        }
    }

    /** Replaces a stored value, or removes it when given null; completes when that and all earlier changes are durable. */
    CompletableFuture<Void> store(UUID replica, Item item, byte @Nullable [] value) {
        return changes.add(List.of(new Change(item.key(replica), value)));
    }

    /** Replaces several values, all or none; completes when that and all earlier changes are durable. */
    CompletableFuture<Void> store(UUID replica, Map<Item, byte[]> values) {
        List<Change> together = new ArrayList<>(values.size());
        values.forEach((item, value) -> together.add(new Change(item.key(replica), value)));
        return changes.add(together);
    }

    /** Removes all values of a replica; completes when that is durable. */
    CompletableFuture<Void> remove(UUID replica) {
        return changes.add(Stream.of(Item.values())
                .map(item -> new Change(item.key(replica), null))
                .toList());
    }

    /** Waits until reads see all earlier changes. */
    void awaitStored() throws IOException {
        GroupCommit.await(changes.add(List.of()));
    }

    private void write(List<Change> together) throws IOException {
        try (WriteBatch batch = new WriteBatch()) {
            for (Change change : together) {
                if (change.value() != null) {
                    batch.put(change.key(), change.value());
                } else {
                    batch.delete(change.key());
                }
            }
            db.write(synced, batch);
        } catch (RocksDBException e) {
            throw new IOException("the Raft state of a replica cannot be written: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        changes.close();
        closing.writeLock().lock();
        try {
            closed = true;
        } finally {
            closing.writeLock().unlock();
        }
        db.close();
        closeOptions();
    }

    private void closeOptions() {
        synced.close();
        options.close();
    }
}
