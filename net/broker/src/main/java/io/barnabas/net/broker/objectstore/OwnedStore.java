package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.store.ObjectStore.Content;
import io.barnabas.log.store.ObjectStore.Listed;
import io.barnabas.log.store.ObjectStore.Versioned;
import io.barnabas.metadata.rules.claim.ClaimRules;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** The cluster's objects for all parts of a node. Only the owner of the directory can change them. */
final class OwnedStore implements ObjectStore {

    private static final Duration CONFLICT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CONFLICT_PAUSE = Duration.ofMillis(100);

    private final Ownership ownership;
    private final ObjectStore objects;
    private final UndoRecords undo;

    OwnedStore(Ownership ownership) {
        this.ownership = ownership;
        this.objects = ownership.objects();
        this.undo = new UndoRecords(objects);
    }

    @Override
    public void put(String key, Content content) throws IOException {
        beforeWrite(key);
        objects.put(key, content);
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        beforeWrite(key);
        return objects.replace(key, version, bytes);
    }

    private void beforeWrite(String key) throws IOException {
        undo.beforeWrite(ownership.require(false).last().undoPeriods(), key);
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        requireOwner();
        if (!allowsDeletion()) {
            throw new IOException("deletions in the remote storage are suspended");
        }
        objects.delete(keys);
    }

    @Override
    public void requireOwner() throws IOException {
        ownership.require(true);
    }

    @Override
    public boolean allowsDeletion() throws IOException {
        return ownership.isConfirmed() && ownership.claim().allowsDeletion();
    }

    @Override
    public Ancestry ancestry() {
        try {
            StorageClaim claim = ownership.claim();
            if (claim.mayBeOldCopy()) {
                return Ancestry.DISPUTED;
            }
            return claim.state() == StorageClaim.State.OWNER && !ownership.isConfirmed()
                    ? Ancestry.UNCONFIRMED
                    : Ancestry.OWN;
        } catch (IOException hasMoved) {
            // This instance is being replaced by that of the new directory, which decides.
            return Ancestry.UNCONFIRMED;
        }
    }

    @Override
    public void reportUploadsAhead() throws IOException {
        // The adoption of the backups may change the claim at the same time.
        Waits.IO.retry(Waits.Backoff.on(ClaimChangedException.class, CONFLICT_TIMEOUT, CONFLICT_PAUSE), () -> {
            StorageClaim claim = ownership.claim();
            if (!claim.last().wasWritten()) {
                ownership.commit(
                        claim,
                        ClaimRules.behindUploads(
                                claim,
                                ownership.find().owner(),
                                UUID.randomUUID().toString()));
            }
            return true;
        });
    }

    /** A running cluster never gets the manifest of one that has overtaken it. */
    @Override
    public Optional<Versioned> get(String key) throws IOException {
        Optional<Versioned> found = objects.get(key);
        if (!UndoRecords.isReplaceable(key)) {
            return found;
        }
        StorageClaim claim = ownership.claim();
        if (claim.state() == StorageClaim.State.OWNER && ownership.isConfirmed()) {
            ownership.require(true);
        }
        return undo.before(claim.undone(), key, found);
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        objects.read(key, position, length, into);
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return objects.list(directory);
    }

    @Override
    public List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        return objects.listAfter(directory, name, filter, onProgress);
    }
}
