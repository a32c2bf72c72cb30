package io.barnabas.log.replication;

import io.barnabas.log.FailureKind;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.tasks.Callbacks;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reopens the replicas that have stopped because a write found no space, which happens when another program fills a disk
 * between two measurements. A replica is opened from its files as at a start of the node, so it knows only what is durable. It
 * is opened as soon as a little space is free, since it can serve reads and deletions on a full disk.
 */
final class OutOfSpaceReplicas {

    private static final Logger LOG = LoggerFactory.getLogger(OutOfSpaceReplicas.class);

    /** A write that fails frees what it has written, so a disk with less than this may have had no space. */
    private static final long NO_SPACE_BYTES = 4 << 20;

    private static final long OPEN_BYTES = 256 << 10;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** The pause when nothing shows that an attempt will succeed: a quota, for example, is not in the free space. */
    private static final long LONG_PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long CLOSE_TIMEOUT_S = 5;

    private final LogDirectories directories;
    private final Function<LocalReplica, CompletableFuture<Void>> reopen;
    private final Map<UUID, Stopped> stopped = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<Void>> reopening = ConcurrentHashMap.newKeySet();

    /**
     * @param wasEmpty whether the disk showed no free space at the failure
     * @param hadRun whether the replica was open, so that this is no failed attempt to open it
     */
    private record Stopped(LocalReplica replica, LogDirectory directory, long atNs, boolean wasEmpty, boolean hadRun) {

        boolean isDue(long nowNs) {
            boolean isLikely = wasEmpty && (hadRun || !directory.space().stage().isFull());
            return nowNs - atNs >= (isLikely ? PAUSE_NS : LONG_PAUSE_NS)
                    && directory.volume().usableBytes() >= OPEN_BYTES;
        }
    }

    /** @param reopen replaces a stopped replica by one that is opened from its files; fails when it should be called again */
    OutOfSpaceReplicas(LogDirectories directories, Function<LocalReplica, CompletableFuture<Void>> reopen) {
        this.directories = directories;
        this.reopen = reopen;
    }

    /** Notes a replica that could not write, or could not be opened. Called on a thread that may block. */
    void failed(LocalReplica replica, ReplicaFailure failure) {
        directories.of(replica.partitionId()).ifPresent(directory -> {
            long usable = directory.volume().usableBytes();
            boolean isEmpty = usable >= 0 && usable < NO_SPACE_BYTES;
            if (isEmpty || failure.kind() == FailureKind.OUT_OF_SPACE) {
                directory.room().writeFailed();
                stopped.put(
                        replica.partitionId(),
                        new Stopped(
                                replica,
                                directory,
                                System.nanoTime(),
                                isEmpty,
                                replica.self().isPresent()));
            }
        });
    }

    /** Begins to reopen the replicas whose time has come. */
    @SuppressWarnings({"CollectionUndefinedEquality", "ModifyCollectionInEnhancedForLoop"
    }) // The map is concurrent. Futures are equal by identity.
    void reopenDue() {
        long nowNs = System.nanoTime();
        for (Stopped one : stopped.values()) {
            if (one.isDue(nowNs) && stopped.remove(one.replica().partitionId(), one)) {
                CompletableFuture<Void> attempt = reopen.apply(one.replica()).exceptionally(error -> {
                    LOG.info("{} cannot be reopened yet: {}", one.replica(), error.getMessage());
                    stopped.putIfAbsent(
                            one.replica().partitionId(),
                            new Stopped(one.replica(), one.directory(), System.nanoTime(), one.wasEmpty(), false));
                    return null;
                });
                reopening.add(attempt);
                Callbacks.watch(attempt.thenRun(() -> reopening.remove(attempt)));
            }
        }
    }

    /** Waits for the attempts that are under way. {@link #reopenDue} must not be called any more. */
    void awaitAttempts() {
        CompletableFuture.allOf(reopening.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, CLOSE_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }
}
