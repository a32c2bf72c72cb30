package io.barnabas.net.feature.backup.read;

import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * A view of a store that only reads, and repeats calls while the store is away. It gives up with an
 * {@link UncheckedIOException}, also when an object is archived, so an {@link IOException} always means that an object is missing
 * or damaged.
 *
 * <p>An empty mount point or another cluster's directory must not be taken for a store that has lost its objects. An object
 * therefore counts as missing only if it is absent both before and after a check that the store is still the same.
 *
 * <p>At most {@link #MAX_REQUESTS} calls are in flight. On a slow link they all miss their deadlines, so a download goes on where it
 * was cut off.
 */
final class RetryingStore implements ObjectStore {

    /** The bytes from which an attempt to download counts as progress. */
    private static final int LEAST_PROGRESS = 64 << 10;

    private final Semaphore requests = new Semaphore(MAX_REQUESTS, true);
    private final ObjectStore store;
    private final Waits.Backoff retry;
    private final Identity identity;

    /** The test of whether a store is still the one that was opened. */
    interface Identity {
        boolean holdsFor(ObjectStore store) throws IOException;
    }

    /** Creates a view that accepts any store with a marker. */
    RetryingStore(ObjectStore store, Waits.Backoff retry) {
        this(store, retry, now -> now.get(MARKER).isPresent());
    }

    RetryingStore(ObjectStore store, Waits.Backoff retry, Identity identity) {
        this.store = store;
        this.retry = retry;
        this.identity = identity;
    }

    private <T> T retrying(Waits.Attempt<T, IOException> call) {
        try {
            return Waits.IO.retry(
                    (failure, attempts, failingFor) -> failure instanceof IOException
                                    && !(failure instanceof ArchivedObjectException)
                                    && !Thread.currentThread().isInterrupted()
                            ? retry.after(failure, attempts, failingFor)
                            : Optional.empty(),
                    () -> inTurn(call));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> T inTurn(Waits.Attempt<T, IOException> call) throws IOException {
        try {
            requests.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the store");
        }
        try {
            return call.run();
        } finally {
            requests.release();
        }
    }

    private <T> T confirmingAbsence(Waits.Attempt<T, IOException> call, Predicate<T> isAbsent) {
        return retrying(() -> {
            T first = call.run();
            if (!isAbsent.test(first)) {
                return first;
            }
            requireSameStore();
            T second = call.run();
            if (isAbsent.test(second)) {
                requireSameStore();
            }
            return second;
        });
    }

    private void requireSameStore() throws IOException {
        if (!identity.holdsFor(store)) {
            throw new IOException("the cluster's " + MARKER + " is missing or has changed; is the directory mounted?");
        }
    }

    @Override
    public Optional<Versioned> get(String key) {
        return confirmingAbsence(() -> store.get(key), Optional::isEmpty);
    }

    @Override
    public List<Listed> list(String directory) {
        return confirmingAbsence(() -> store.list(directory), List::isEmpty);
    }

    @Override
    public boolean isArchived(String directory, Listed entry) {
        return retrying(() -> {
            try {
                return store.isArchived(directory, entry);
            } catch (NoSuchFileException deletedMeanwhile) {
                return false;
            }
        });
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        Download download = new Download(key, position, length, into);
        while (download.done < length) {
            if (!confirmingAbsence(download::advance, isPresent -> !isPresent)) {
                throw new NoSuchFileException(key);
            }
        }
    }

    /** A range of an object, with the stream that takes it. Objects never change, so it may arrive in parts. */
    private final class Download extends OutputStream {
        private final String key;
        private final long position;
        private final long length;
        private final OutputStream into;
        private long done;

        Download(String key, long position, long length, OutputStream into) {
            this.key = key;
            this.position = position;
            this.length = length;
            this.into = into;
        }

        /** Downloads the rest, or a good part of it. Returns false when the object is missing, or too short. */
        boolean advance() throws IOException {
            long before = done;
            try {
                if (done < length) {
                    store.read(key, position + done, length - done, this);
                }
                return true;
            } catch (ArchivedObjectException e) {
                throw e;
            } catch (IOException e) {
                if (done - before >= LEAST_PROGRESS) {
                    return true;
                }
                if (Thread.currentThread().isInterrupted() || isListed()) {
                    throw e;
                }
                return false;
            }
        }

        private boolean isListed() throws IOException {
            int slash = key.lastIndexOf('/') + 1;
            String name = key.substring(slash);
            return !store.listAfter(
                            key.substring(0, slash),
                            name.substring(0, name.length() - 1),
                            listed -> listed.name().equals(name) && listed.size() >= position + length,
                            () -> {})
                    .isEmpty();
        }

        @Override
        public void write(int b) throws IOException {
            into.write(b);
            done++;
        }

        @Override
        public void write(byte[] bytes, int offset, int size) throws IOException {
            into.write(bytes, offset, size);
            done += size;
        }
    }

    @Override
    public void put(String key, Content content) {
        throw readOnly();
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) {
        throw readOnly();
    }

    @Override
    public void delete(Collection<String> keys) {
        throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("a restore never changes its source");
    }
}
