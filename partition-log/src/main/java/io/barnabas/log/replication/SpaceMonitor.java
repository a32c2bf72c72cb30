package io.barnabas.log.replication;

import io.barnabas.log.TopicSize;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.Volumes;
import io.barnabas.tasks.InternalErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the free space of a node's disks on a thread of its own, the more often the less there is. While a disk is full it
 * sends {@link FullDiskNotice}s to the other nodes.
 */
final class SpaceMonitor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceMonitor.class);
    private static final long SHORTEST_PAUSE_MS = 100;
    private static final long LONGEST_PAUSE_MS = 1_000;

    /** The rate at which another program is assumed to fill a disk. */
    private static final long BYTES_PER_MS = 2 << 20;

    private static final long NOTICE_EVERY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long COUNT_NS_PER_REPLICA = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** Half a megabyte, which fits into a frame. A node with more replicas on full disks says that all are. */
    private static final int MOST_LISTED = 30_000;

    private final LogDirectories directories;
    private final Map<UUID, LocalReplica> replicas;
    private final PeerMonitor peers;
    private final LongSupplier configuredReserve;
    private final Volumes volumes;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread;
    private List<LogDirectory> announced = List.of();
    private long announcedNs;
    private long countedNs = System.nanoTime();

    /**
     * Measures the disks for the first time.
     *
     * @param configuredReserve {@code log.disk.reserve.bytes}
     * @param afterEach runs after each later measurement
     */
    SpaceMonitor(
            LogDirectories directories,
            Map<UUID, LocalReplica> replicas,
            PeerMonitor peers,
            LongSupplier configuredReserve,
            Runnable afterEach) {
        this.directories = directories;
        this.replicas = replicas;
        this.peers = peers;
        this.configuredReserve = configuredReserve;
        this.volumes = new Volumes(directories, this::topicSizes);
        this.thread = Thread.ofPlatform().daemon().name("log-space").unstarted(() -> run(afterEach));
        volumes.measure(configuredReserve.getAsLong());
    }

    void start() {
        volumes.recount();
        thread.start();
    }

    private void run(Runnable afterEach) {
        try {
            for (long pauseMs = 0; !stopped.await(pauseMs, TimeUnit.MILLISECONDS); ) {
                pauseMs = LONGEST_PAUSE_MS;
                try {
                    pauseMs = Math.clamp(measure() / BYTES_PER_MS, SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS);
                    afterEach.run();
                } catch (RuntimeException e) {
                    if (!InternalErrors.reportIfUnexpected("checking the free disk space", e)) {
                        LOG.error("checking the free disk space failed and will be retried", e);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the least free space of any volume. */
    private long measure() {
        long nowNs = System.nanoTime();
        if (nowNs - countedNs >= replicas.size() * COUNT_NS_PER_REPLICA) {
            countedNs = nowNs;
            volumes.recount();
        }
        long least = volumes.measure(configuredReserve.getAsLong());
        List<LogDirectory> full = directories.online().stream()
                .filter(directory -> directory.space().stage().isFull())
                .toList();
        if (!full.equals(announced) || !full.isEmpty() && nowNs - announcedNs >= NOTICE_EVERY_NS) {
            announced = full;
            announcedNs = nowNs;
            peers.announce(noticeOf(full));
        }
        return least;
    }

    private FullDiskNotice noticeOf(List<LogDirectory> full) {
        if (full.isEmpty()) {
            return FullDiskNotice.NONE;
        }
        List<TopicSize> largest = full.getFirst().space().largestTopics();
        if (full.size() == directories.online().size()) {
            return new FullDiskNotice(true, Set.of(), largest);
        }
        Set<UUID> partitions = replicasIn(full).map(LocalReplica::partitionId).collect(Collectors.toSet());
        return partitions.size() > MOST_LISTED
                ? new FullDiskNotice(true, Set.of(), largest)
                : new FullDiskNotice(false, partitions, largest);
    }

    private Map<String, Long> topicSizes(List<LogDirectory> sharing) {
        Map<String, Long> sizes = new HashMap<>();
        replicasIn(sharing)
                .forEach(replica ->
                        sizes.merge(replica.topic(), replica.observer().sizeInBytes(), Long::sum));
        return sizes;
    }

    private Stream<LocalReplica> replicasIn(List<LogDirectory> some) {
        Set<LogDirectory> wanted = new HashSet<>(some);
        return replicas.values().stream()
                .filter(replica -> directories
                        .of(replica.partitionId())
                        .filter(wanted::contains)
                        .isPresent());
    }

    @Override
    public void close() {
        stopped.countDown();
        try {
            if (thread.isAlive() && !thread.join(STOP_TIMEOUT)) {
                LOG.warn("the check of the free disk space did not stop within {}", STOP_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
