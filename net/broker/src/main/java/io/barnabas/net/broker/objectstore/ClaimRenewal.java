package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.claim.ClaimRules;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.Renewals.Standing;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.claim.StorageClaim.State;
import io.barnabas.metadata.rules.claim.StoredJson;
import io.barnabas.metadata.rules.image.NodeInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews the {@link StorageClaim} or objects to another owner, normally on the quorum's leader. For one thread. */
final class ClaimRenewal {

    /** A conditional write does not fence deletions. An overtaken cluster has this long to object before they begin. */
    static final Duration UNDO_PERIOD = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(ClaimRenewal.class);
    private static final long LONGEST_PERIOD_MS = 15_000;
    private static final Duration WATCH_EVERY = Duration.ofSeconds(1);
    private static final int MOST_NAMED = 3;

    private final Ownership ownership;
    private final ObjectStore objects;
    private final LongSupplier clockNs;
    private List<Long> undoPeriods = List.of();
    private long undoPeriodsSeenNs;
    private long dueNs;
    private long counter = -1;
    private long counterSeenNs;
    private String watchedToken = "";
    private long watchedAtNs;
    /** The time for which the store has shown the watched record. */
    private long silentNs;

    ClaimRenewal(Ownership ownership, LongSupplier clockNs) {
        this.ownership = ownership;
        this.objects = ownership.objects();
        this.clockNs = clockNs;
        this.dueNs = clockNs.getAsLong();
    }

    /** Runs on every node, so that a change of the leader does not extend an undo period. */
    void tick() throws IOException {
        StorageClaim claim = ownership.claim();
        long nowNs = clockNs.getAsLong();
        if (!claim.last().undoPeriods().equals(undoPeriods)) {
            undoPeriods = claim.last().undoPeriods();
            undoPeriodsSeenNs = nowNs;
        }
        if (claim.last().counter() != counter) {
            counter = claim.last().counter();
            counterSeenNs = nowNs;
        }
        // The leader may be the only node that cannot reach the store.
        boolean isOverdue = TimeUnit.NANOSECONDS.toMillis(nowNs - counterSeenNs) > periodMs() + OwnerRecord.LATE_MS;
        boolean isConfirmed = ownership.isConfirmed();
        if (claim.state() == State.FORKING
                || !(nowNs - dueNs >= 0 || isAwaited(claim))
                || !(isOverdue || ownership.leadsQuorum())
                || ownership.registration().isEmpty()) {
            return;
        }
        Ownership.Found found = ownership.find();
        switch (ClaimRules.next(claim, found.owner(), isConfirmed)) {
            case ClaimRules.Objection _ -> object(claim, found.owner(), isConfirmed);
            case ClaimRules.Adoption _ -> {
                ownership.commit(claim, ClaimRules.adopting(claim, found.owner()));
                return;
            }
            case ClaimRules.RenewalAfter(OwnerRecord watched)
            when mayRunElsewhere(watched, claim, isConfirmed) -> {
                dueNs = nowNs + WATCH_EVERY.toNanos();
                return;
            }
            case ClaimRules.RenewalAfter _, ClaimRules.Renewal _ -> renew(claim, found, isConfirmed);
        }
        watchedToken = "";
        dueNs = nowNs + TimeUnit.MILLISECONDS.toNanos(periodMs());
    }

    /**
     * Whether the writer of a record may still renew it. It does not if a node of this cluster now runs at its address, as after an
     * ordinary restart, or if the store has shown the record for long enough.
     */
    private boolean mayRunElsewhere(OwnerRecord watched, StorageClaim claim, boolean isConfirmed) {
        if (ownership.image().nodes().values().stream()
                .filter(node -> !node.fenced()
                        && (isConfirmed || node.epoch() > claim.last().index()))
                .anyMatch(node -> node.metadataAddress().equals(watched.nodes()))) {
            return false;
        }
        long nowNs = clockNs.getAsLong();
        long silentMs = watched.msUntilSilent(ownership.nowMs());
        if (!watched.token().equals(watchedToken)) {
            watchedToken = watched.token();
            watchedAtNs = nowNs;
            silentNs = 0;
            LOG.info(
                    "uploads wait for up to {} ms, in case the node at {} still owns the remote storage",
                    silentMs,
                    watched.nodes());
        }
        // While the store fails or hangs, the writer cannot renew either.
        silentNs += Math.min(nowNs - watchedAtNs, TimeUnit.MILLISECONDS.toNanos(OwnerRecord.LATE_MS));
        watchedAtNs = nowNs;
        return TimeUnit.NANOSECONDS.toMillis(silentNs) < silentMs;
    }

    /** Whether a command, or a node that has started, waits for the next renewal. A watch has its own pace. */
    private boolean isAwaited(StorageClaim claim) {
        return claim.state() == State.TAKING
                || (claim.state() != State.OVERTAKEN
                        && watchedToken.isEmpty()
                        && ownership.image().nodes().values().stream()
                                .anyMatch(node -> node.epoch() > claim.last().index()));
    }

    private long periodMs() {
        return Math.min(LONGEST_PERIOD_MS, StorageLayout.backupIntervalMs(ownership.image()));
    }

    private void renew(StorageClaim claim, Ownership.Found found, boolean isConfirmed) throws IOException {
        StorageClaim renewing = ClaimRules.needsDraw(claim, found.owner())
                ? ClaimRules.renewing(claim, found.owner(), draw(claim, isConfirmed))
                : claim;
        ownership.commit(claim, renewing);
        if (renewing.standing(found.owner()) != Standing.RENEWED
                && objects.replace(
                                OwnerRecord.KEY,
                                found.version(),
                                StoredJson.bytes(renewing.renewals().pending().orElseThrow()))
                        .isEmpty()) {
            throw new IOException("another writer has changed the object " + OwnerRecord.KEY);
        }
        ownership.commit(renewing, renewing.renewed());
    }

    private ClaimRules.Draw draw(StorageClaim claim, boolean isConfirmed) throws IOException {
        return new ClaimRules.Draw(
                UUID.randomUUID().toString(),
                ownership.nowMs(),
                periodMs(),
                address(),
                ownership.image().index(),
                !isConfirmed && claim.last().exists(),
                clockNs.getAsLong() - undoPeriodsSeenNs >= UNDO_PERIOD.toNanos(),
                objectors());
    }

    private List<String> objectors() throws IOException {
        List<String> objectors = new ArrayList<>();
        for (String key : StoredContent.sizesIn(objects, OwnerObjection.DIRECTORY).keySet().stream()
                .sorted()
                .limit(MOST_NAMED)
                .toList()) {
            objectors.add(objects.get(key)
                    .flatMap(stored -> StoredJson.read(stored.bytes(), OwnerObjection.class))
                    .map(OwnerObjection::nodes)
                    .orElse(OwnerRecord.UNKNOWN_ADDRESS));
        }
        return objectors;
    }

    /** The commit comes first: it fails on a former leader, which has only missed a renewal. */
    private void object(StorageClaim claim, OwnerRecord owner, boolean isConfirmed) throws IOException {
        StorageClaim overtaken =
                ClaimRules.overtaken(claim, owner, UUID.randomUUID().toString(), isConfirmed);
        ownership.commit(claim, overtaken);
        StorageClaim.Conflict conflict = overtaken.conflict().orElseThrow();
        if (claim.conflict().isEmpty()) {
            LOG.warn(
                    "a copy of this cluster at {} owns the directory {} in the remote storage; run 'barnabas status'",
                    owner.nodes(),
                    claim.storageId());
        }
        String key = OwnerObjection.DIRECTORY + conflict.id();
        if (objects.get(key).isEmpty()) {
            objects.replace(
                    key,
                    Optional.empty(),
                    StoredJson.bytes(new OwnerObjection(address(), claim.last().renewedMs(), conflict.wasRunning())));
        }
    }

    /** Names only this node, because a clone's metadata lists the original's nodes until their copies have registered. */
    private String address() {
        return ownership.registration().map(NodeInfo::metadataAddress).orElse(OwnerRecord.UNKNOWN_ADDRESS);
    }
}
