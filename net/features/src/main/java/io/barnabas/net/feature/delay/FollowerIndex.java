package io.barnabas.net.feature.delay;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a long schedule topic while this node follows it, so that the node can deliver as soon as it is elected. The index is
 * always what a new leader would have after reading the same records: it is built again after each trim of the log.
 */
final class FollowerIndex {

    private static final Logger LOG = LoggerFactory.getLogger(FollowerIndex.class);

    /** A new leader reads a shorter log within a fraction of a second. */
    private static final long MIN_RECORDS = 10_000;

    /** The index is given up unless a fifth of its disk is free, or this much. */
    private static final long ENOUGH_SPACE = 20L << 30;

    private static final Duration POLL = Duration.ofMillis(200);
    private static final int IDLE_POLLS = 25;
    private static final Duration RETRY = Duration.ofMinutes(5);

    private final Scheduler.Shared shared;
    private final ScheduleTerm term;
    private final Thread thread;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean isHandedOver;

    /** Belongs to the thread until that has ended. */
    private @Nullable ScheduleIndex index;

    private long idlePolls;

    FollowerIndex(Scheduler.Shared shared, ScheduleTerm term) {
        this.shared = shared;
        this.term = term;
        this.thread = Thread.ofVirtual().name("index-" + term.replica().topic()).unstarted(this::run);
    }

    static boolean isWorthwhile(BrokerView broker, ScheduleTerm term) {
        PartitionReplica.Offsets offsets = term.replica().offsets();
        return offsets.highWatermark() - offsets.logStartOffset() >= MIN_RECORDS && !isTiered(broker, term);
    }

    /** Only the leader knows where a log begins that is also in the remote storage. */
    private static boolean isTiered(BrokerView broker, ScheduleTerm term) {
        MetadataImage image = broker.image();
        return image.topic(term.scheduleId())
                .filter(topic -> StorageLayout.dependsOnStore(image, topic))
                .isPresent();
    }

    ScheduleTerm term() {
        return term;
    }

    Thread thread() {
        return thread;
    }

    /** Asks the thread to end and to delete the index. */
    void stop() {
        stopped.countDown();
    }

    boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Ends the thread, and returns the index unless it is outdated. The caller closes it. */
    Optional<ScheduleIndex> handOver() throws InterruptedException {
        isHandedOver = true;
        stop();
        thread.join();
        ScheduleIndex last = index;
        try {
            if (last != null && last.log().stillHas(last.log().lastBatch())) {
                last.account().suspend(false);
                return Optional.of(last);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug(
                    "{}: the follower's index cannot be checked", term.replica().topic(), e);
        }
        discard();
        return Optional.empty();
    }

    private void run() {
        try {
            while (!stopped.await(step().toMillis(), TimeUnit.MILLISECONDS)) {
                // Reading and indexing never block, and so would keep other virtual threads from their carrier.
                Thread.yield();
            }
        } catch (InterruptedException e) {
            LOG.debug("{}: the follower's index is stopping", term.replica().topic(), e);
        } finally {
            if (!isHandedOver) {
                discard();
            }
        }
    }

    /** Applies the next records, and returns the time to wait. */
    private Duration step() {
        try {
            return follow();
        } catch (IOException | RuntimeException e) {
            discard();
            boolean wasTrimmed = e instanceof ScheduleLog.TrimmedException;
            if (!wasTrimmed
                    && !InternalErrors.reportIfUnexpected(
                            "the index of " + term.replica().topic(), e)) {
                LOG.info(
                        "{}: this follower has no index for now, so its election would delay deliveries: {}",
                        term.replica().topic(),
                        Causes.message(e));
            }
            return wasTrimmed ? POLL : RETRY;
        }
    }

    private Duration follow() throws IOException {
        if (index == null) {
            if (!isWorthwhile(shared.broker(), term)) {
                return POLL;
            }
            requireSpace();
            index = ScheduleIndex.empty(shared, term, false);
            index.account().suspend(true);
        }
        ScheduleLog log = index.log();
        BatchHeader before = log.lastBatch();
        boolean hasRead = log.applyNext();
        idlePolls = hasRead ? 0 : idlePolls + 1;
        if (idlePolls % IDLE_POLLS == 0) {
            requireSpace();
        }
        if (idlePolls == IDLE_POLLS) {
            index.store().flush();
        }
        // Checked after the read, which must continue the same log. Without a read only a trim matters.
        if (!log.stillHas(hasRead ? before : null) || isTiered(shared.broker(), term)) {
            discard();
        }
        return hasRead ? Duration.ZERO : POLL;
    }

    private void requireSpace() throws IOException {
        File disk = Objects.requireNonNull(shared.directory().getParent()).toFile();
        if (disk.getUsableSpace() < Math.min(ENOUGH_SPACE, disk.getTotalSpace() / 5)) {
            throw new IOException(disk + " is nearly full");
        }
    }

    private void discard() {
        ScheduleIndex old = index;
        index = null;
        if (old != null) {
            old.close();
        }
    }
}
