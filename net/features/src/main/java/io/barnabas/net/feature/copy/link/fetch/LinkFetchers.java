package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataBarrier;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.Links;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.feature.copy.link.report.LinkReporters;
import io.barnabas.tasks.NotAvailableException;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Fetches the records of the mirror partitions that this node leads, for every link that is active in its image. One thread starts
 * and stops the fetching when the links change, when a replica becomes leader, and every second.
 */
public final class LinkFetchers implements AutoCloseable {

    /** The part of the heap that the fetched batches of all links may take. */
    private static final int HEAP_SHARE = 10;

    private static final Duration TICK = Duration.ofSeconds(1);

    private final BrokerView broker;
    private final ExecutorService reads = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("link-reads").factory());
    private final LocalCopy.Shared shared;
    private final Map<String, LinkFetch> fetches = new ConcurrentHashMap<>();

    /** By link, the appends of partitions that were given up. */
    private final Map<String, CompletableFuture<?>> draining = new HashMap<>();

    private final RunningTask control;
    private final MetadataQuorum.Subscription subscription;
    private long maintainedNs = System.nanoTime();
    private boolean isClosed;

    public LinkFetchers(
            ReplicaAccess broker,
            MetadataQuorum quorum,
            TaskRunner tasks,
            PartitionHost partitions,
            TopicTraffic traffic,
            LinkReporters reporters) {
        this.broker = broker;
        this.shared = new LocalCopy.Shared(broker, quorum, traffic, new MetadataBarrier(quorum), reads);
        reporters.reportPartitionsWith(
                name -> Optional.ofNullable(fetches.get(name))
                        .map(LinkFetch::reports)
                        .orElse(List.of()),
                name -> Optional.ofNullable(fetches.get(name))
                        .map(LinkFetch::trend)
                        .orElse(CatchUp.Trend.NONE));
        this.control = tasks.start(
                new Task("starting and stopping the fetchers of links", TICK, this::step).delayed(), "link-fetchers");
        partitions.onElected(replica -> {
            if (replica.isCopy()) {
                schedule();
            }
        });
        AtomicReference<Links> seen = new AtomicReference<>(Links.NONE);
        this.subscription = quorum.subscribe(image -> {
            if (!seen.getAndSet(image.links()).equals(image.links())) {
                schedule();
            }
        });
    }

    private void schedule() {
        var _ = control.runNow();
    }

    /** Requested runs postpone the periodic one, so the time decides whether the fetchers are maintained. */
    private void step() {
        boolean isTick = System.nanoTime() - maintainedNs >= TICK.toNanos();
        maintainedNs = isTick ? System.nanoTime() : maintainedNs;
        reconcile(broker.image(), isTick);
    }

    private synchronized void reconcile(MetadataImage image, boolean isTick) {
        if (isClosed) {
            return;
        }
        fetches.entrySet().removeIf(entry -> {
            LinkFetch fetch = entry.getValue();
            Optional<Link> link = image.links().withId(fetch.link().id());
            if (link.map(Link::ref).equals(Optional.of(fetch.link()))) {
                return false;
            }
            fetch.stop();
            // It still knows how far the source was, which a failover reports.
            return link.filter(now -> now.state() == Link.State.PAUSED).isEmpty();
        });
        draining.values().removeIf(CompletableFuture::isDone);
        for (Link link : image.links().all()) {
            if (link.state() == Link.State.ACTIVE) {
                LinkFetch fetch = fetches.computeIfAbsent(link.name(), _ -> start(link));
                fetch.follow(image, link);
                if (isTick) {
                    fetch.maintain(link);
                }
            }
        }
    }

    private LinkFetch start(Link link) {
        return new LinkFetch(
                shared,
                link,
                () -> Runtime.getRuntime().maxMemory() / HEAP_SHARE / Math.max(1, fetches.size()),
                appends -> {
                    if (!appends.isDone()) {
                        draining.merge(link.name(), appends, (one, other) -> CompletableFuture.allOf(one, other));
                    }
                });
    }

    /**
     * Stops the fetching for a link that is not active any more in this node's image. It may wait for a fetcher that is appending.
     *
     * @return completes when every append has its outcome, which may take until its partition has a majority again; fails if the
     *     link is active
     */
    public synchronized CompletableFuture<Void> stopped(String link) {
        MetadataImage image = broker.image();
        if (image.links()
                .named(link)
                .filter(now -> now.state() == Link.State.ACTIVE)
                .isPresent()) {
            return CompletableFuture.failedFuture(
                    new NotAvailableException("link '" + link + "' is still active on node " + broker.nodeId()));
        }
        reconcile(image, false);
        return CompletableFuture.allOf(draining.getOrDefault(link, CompletableFuture.completedFuture(null)));
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        subscription.close();
        fetches.values().forEach(LinkFetch::stop);
        fetches.clear();
        // An interrupt would close the file that a thread reads, for the whole replica.
        control.stop();
        reads.shutdown();
    }
}
