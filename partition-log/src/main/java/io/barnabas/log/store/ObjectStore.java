package io.barnabas.log.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A store of named objects, for any number of threads. A key is a path of names with {@code /} between them. An object
 * is visible whole or not at all, and durable when the call that wrote it returns.
 *
 * <p>Every call blocks and has a deadline. A write that fails may have taken effect, or may still do so. The message of an
 * {@link IOException} names the cause in words for an operator.
 */
public interface ObjectStore {
    /**
     * The object that exists as long as the store is the right one. It tells an empty store from a directory that is not
     * mounted, or a bucket that is mistaken for another.
     */
    String MARKER = "cluster.json";

    /** The number of requests that a store can have in flight. Further ones may wait for a connection. A node makes fewer. */
    int MAX_REQUESTS = 256;

    /** Fails unless the store of one cluster's objects has its {@link #MARKER}. */
    static void requireMarker(ObjectStore store) throws IOException {
        if (store.get(MARKER).isEmpty()) {
            throw new IOException("this node cannot find the cluster's " + MARKER
                    + " at storage.url; a shared directory must be mounted on all nodes");
        }
    }

    /** Writes an object. No other content is ever written under the same key, so the call may be repeated. */
    void put(String key, Content content) throws IOException;

    /**
     * Reads a small object whole; empty when there is none.
     *
     * @throws ArchivedObjectException when the object must be restored from an archive first
     */
    Optional<Versioned> get(String key) throws IOException;

    /**
     * Writes a small object if it is unchanged (compare-and-set).
     *
     * @param version the version that the object must have; empty when it must not exist
     * @return the new version; empty when the condition did not hold, which a repeated request may cause itself
     */
    Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException;

    /**
     * Copies exactly {@code length} bytes of an object to a stream, which may have a part of them after a failure.
     *
     * @throws java.nio.file.NoSuchFileException when there is no such object
     * @throws ArchivedObjectException when the object must be restored from an archive first
     */
    void read(String key, long position, long length, OutputStream into) throws IOException;

    /**
     * Lists what is directly in a directory, in no order; nothing when there is no such directory. Some servers go on
     * listing a directory for a while after its last object was deleted.
     *
     * @param directory empty, or ends with {@code /}
     */
    List<Listed> list(String directory) throws IOException;

    /**
     * As {@link #list}, but the store may save the work for names that do not sort after a given one, which may be empty.
     *
     * @param filter selects the entries to return. It gets each as it arrives, so that the others take no heap.
     * @param onProgress is called for each answer of the store, also for a page without entries: a listing can take
     *     longer than the deadline of one request
     */
    default List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        return list(directory).stream().filter(filter).toList();
    }

    /**
     * Returns whether a listed object cannot be read because it is in an archive. It reads one byte of an object that
     * {@linkplain Listed#mayBeArchived may be archived}, and makes no request for any other.
     *
     * @param directory the directory whose listing has the entry
     * @throws java.nio.file.NoSuchFileException when the object was deleted since it was listed
     */
    default boolean isArchived(String directory, Listed entry) throws IOException {
        if (!entry.mayBeArchived()) {
            return false;
        }
        try {
            read(directory + entry.name(), 0, Math.min(1, entry.size()), OutputStream.nullOutputStream());
            return false;
        } catch (ArchivedObjectException e) {
            return true;
        }
    }

    /** Deletes objects; those that do not exist are no error. */
    void delete(Collection<String> keys) throws IOException;

    /** Removes the files of writes into a directory that have not ended, if the store shows such files. Those writes then fail. */
    default void discardUnfinished(String directory) throws IOException {}

    /** Fails unless the store shows now that this cluster owns the objects, if they have an owner. */
    default void requireOwner() throws IOException {}

    /** Returns false while {@link #delete} would fail because another cluster may need the objects. */
    default boolean allowsDeletion() throws IOException {
        return true;
    }

    /** Returns whether the objects may be newer than the cluster's disks. Does not block. */
    default Ancestry ancestry() {
        return Ancestry.OWN;
    }

    /** Reports that the log of a leader, or of a partition's only replica, ends before its uploads. */
    default void reportUploadsAhead() throws IOException {}

    /** What a cluster knows about the writer of the newest objects. */
    enum Ancestry {
        /** It is this cluster, a later clone, or one about whose objects an operator has decided. */
        OWN,
        /** The cluster has not renewed its ownership since this node's start. */
        UNCONFIRMED,
        /** Another copy has continued the history of this cluster's disks, and its uploads may be kept. */
        DISPUTED
    }

    /** The bytes of an object to be written, which may be read several times. */
    interface Content {
        long size();

        InputStream open() throws IOException;

        static Content of(byte[] bytes) {
            return new Content() {
                @Override
                public long size() {
                    return bytes.length;
                }

                @Override
                public InputStream open() {
                    return new ByteArrayInputStream(bytes);
                }
            };
        }
    }

    /** An object's bytes, and the version by which {@link #replace} recognises them. */
    record Versioned(ByteBuffer bytes, String version) {}

    /**
     * An entry of a directory.
     *
     * @param name the name within the directory; that of another directory ends with {@code /}
     * @param size the object's size in bytes; 0 for a directory
     * @param mayBeArchived whether objects of its storage class can be unreadable. The class does not show a restored
     *     copy or the tier of S3 Intelligent-Tiering, so only {@link #isArchived} is certain
     */
    record Listed(String name, long size, boolean mayBeArchived) {
        /** A directory, or an object that can be read at any time. */
        public Listed(String name, long size) {
            this(name, size, false);
        }
    }
}
