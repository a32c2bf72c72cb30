package io.barnabas.net.feature.backup.read;

import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.tasks.Waits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A view of a store that only reads, and repeats calls while the store is away. It gives up with an
 * {@link UncheckedIOException}, also when an object is archived, so an {@link IOException} always means that an object is missing
 * or damaged.
 *
 * <p>An empty mount point or another cluster's directory must not be taken for a store that has lost its objects. An object
 * therefore counts as missing only if it is absent both before and after a check that the store is still the same.
 */
final class RetryingStore implements ObjectStore {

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
                    (failure, attempts, failingFor) ->
                            failure instanceof IOException && !(failure instanceof ArchivedObjectException)
                                    ? retry.after(failure, attempts, failingFor)
                                    : Optional.empty(),
                    call);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
        confirmingAbsence(() -> download(key, position, length), Optional::isEmpty)
                .orElseThrow(() -> new NoSuchFileException(key))
                .writeTo(into);
    }

    /** Returns empty when the object is missing, or too short. */
    private Optional<ByteArrayOutputStream> download(String key, long position, long length) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(length));
        try {
            if (length > 0) {
                store.read(key, position, length, bytes);
            }
            return Optional.of(bytes);
        } catch (ArchivedObjectException e) {
            throw e;
        } catch (IOException e) {
            int name = key.lastIndexOf('/') + 1;
            if (store.list(key.substring(0, name)).stream()
                    .anyMatch(listed ->
                            listed.name().equals(key.substring(name)) && listed.size() >= position + length)) {
                throw e;
            }
            return Optional.empty();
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
