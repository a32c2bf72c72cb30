package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.admin.message.OwnershipMessages.State;
import io.barnabas.net.broker.objectstore.rules.OwnerObjection;
import io.barnabas.net.broker.objectstore.rules.OwnerRecord;
import io.barnabas.net.broker.objectstore.rules.OwnershipJson;
import io.barnabas.net.broker.objectstore.rules.StorageClaim;
import io.barnabas.net.broker.objectstore.rules.StorageClaim.Standing;
import io.barnabas.net.common.config.DynamicKeys;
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
    static final Duration HOLD = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(ClaimRenewal.class);
    private static final long LONGEST_PERIOD_MS = 15_000;
    private static final int MOST_NAMED = 3;
    private static final String UNKNOWN_ADDRESS = "an unknown address";

    private final Ownership ownership;
    private final ObjectStore objects;
    private final LongSupplier clockNs;
    private List<Long> holds = List.of();
    private long holdsSeenNs;
    private long dueNs;
    private long counter = -1;
    private long counterSeenNs;

    ClaimRenewal(Ownership ownership, LongSupplier clockNs) {
        this.ownership = ownership;
        this.objects = ownership.objects();
        this.clockNs = clockNs;
        this.dueNs = clockNs.getAsLong();
    }

    /** Runs on every node, so that a change of the leader does not extend a hold. */
    void tick() throws IOException {
        StorageClaim claim = ownership.claim();
        long nowNs = clockNs.getAsLong();
        if (!claim.last().holds().equals(holds)) {
            holds = claim.last().holds();
            holdsSeenNs = nowNs;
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
        Ownership.Found found = Ownership.Found.in(objects);
        boolean isForeign = claim.standing(found.owner()) == Standing.FOREIGN;
        if (isForeign && claim.state() == State.TAKING) {
            ownership.commit(
                    claim,
                    claim.taking(
                            found.owner(),
                            claim.conflict().undone(),
                            claim.decision().keepsUploads()));
        } else if (isForeign || claim.state() == State.OVERTAKEN) {
            object(claim, found.owner(), isConfirmed);
        } else {
            renew(claim, found, isConfirmed);
        }
        dueNs = nowNs + TimeUnit.MILLISECONDS.toNanos(periodMs());
    }

    /** Whether a command, or a node that has started, waits for the next renewal. */
    private boolean isAwaited(StorageClaim claim) {
        return claim.state() == State.TAKING
                || (claim.state() != State.OVERTAKEN
                        && ownership.image().nodes().values().stream()
                                .anyMatch(node -> node.epoch() > claim.last().index()));
    }

    private long periodMs() {
        return Math.min(
                LONGEST_PERIOD_MS, DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(NodeOverrides.ofAll(ownership.image())));
    }

    private void renew(StorageClaim claim, Ownership.Found found, boolean isConfirmed) throws IOException {
        StorageClaim renewing = claim.pending().exists() ? claim : drawn(claim, isConfirmed);
        ownership.commit(claim, renewing);
        if (renewing.standing(found.owner()) != Standing.RENEWED
                && objects.replace(OwnerRecord.KEY, found.version(), OwnershipJson.bytes(renewing.pending()))
                        .isEmpty()) {
            throw new IOException("another writer has changed the object " + OwnerRecord.KEY);
        }
        ownership.commit(renewing, renewing.renewed());
    }

    private StorageClaim drawn(StorageClaim claim, boolean isConfirmed) throws IOException {
        List<String> objectors = objectors();
        boolean isStart = !isConfirmed
                && (claim.last().exists()
                        || !objects.list(StorageLayout.BACKUPS).isEmpty());
        boolean mayEnd = objectors.isEmpty() && clockNs.getAsLong() - holdsSeenNs >= HOLD.toNanos();
        OwnerRecord next = new OwnerRecord(
                claim.last().counter() + 1,
                UUID.randomUUID().toString(),
                ownership.nowMs(),
                periodMs(),
                address(),
                ownership.image().index(),
                claim.nextHolds(isStart, mayEnd));
        return claim.renewing(next, objectors);
    }

    private List<String> objectors() throws IOException {
        List<String> objectors = new ArrayList<>();
        for (String key : StoredContent.sizesIn(objects, OwnerObjection.DIRECTORY).keySet().stream()
                .sorted()
                .limit(MOST_NAMED)
                .toList()) {
            objectors.add(objects.get(key)
                    .flatMap(stored -> OwnershipJson.read(stored.bytes(), OwnerObjection.class))
                    .map(OwnerObjection::nodes)
                    .orElse(UNKNOWN_ADDRESS));
        }
        return objectors;
    }

    /** The commit comes first: it fails on a former leader, which has only missed a renewal. */
    private void object(StorageClaim claim, OwnerRecord owner, boolean isConfirmed) throws IOException {
        boolean isKnown = claim.state() == State.OVERTAKEN;
        String id = isKnown ? claim.conflict().id() : UUID.randomUUID().toString();
        boolean wasRunning = isKnown ? claim.conflict().wasRunning() : isConfirmed;
        ownership.commit(claim, claim.overtakenBy(owner, id, wasRunning));
        if (!isKnown) {
            LOG.warn(
                    "a copy of this cluster at {} owns the directory {} in the remote storage; run 'barnabas status'",
                    owner.nodes(),
                    claim.storageId());
        }
        String key = OwnerObjection.DIRECTORY + id;
        if (objects.get(key).isEmpty()) {
            objects.replace(
                    key,
                    Optional.empty(),
                    OwnershipJson.bytes(
                            new OwnerObjection(address(), claim.last().renewedMs(), wasRunning)));
        }
    }

    /** Names only this node, because a clone's metadata lists the original's nodes until their copies have registered. */
    private String address() {
        return ownership.registration().map(NodeInfo::metadataAddress).orElse(UNKNOWN_ADDRESS);
    }
}
