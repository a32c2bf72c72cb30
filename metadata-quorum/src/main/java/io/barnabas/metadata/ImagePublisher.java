package io.barnabas.metadata;

import io.barnabas.metadata.MetadataQuorum.Subscription;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.tasks.InternalErrors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands the images to the subscribers, in order and on one thread, and notifies callers that wait for a Raft index. */
final class ImagePublisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ImagePublisher.class);

    /** The most images that wait for the subscribers. A node that catches up makes them faster than they are handled. */
    static final int MAX_QUEUED = 1_000;

    /** Discards images that come after the close: a rejected task would fail Raft's thread, which publishes them. */
    private final ExecutorService thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("metadata-publisher").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private final List<Consumer<MetadataImage>> subscribers = new CopyOnWriteArrayList<>();
    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();
    private final Deque<MetadataImage> queued = new ArrayDeque<>();
    private long appliedIndex = -1;
    /** The newest image that was handed to the publisher's thread. */
    private volatile MetadataImage offered = MetadataImage.EMPTY;
    /** The newest image that the subscribers have; used by the publisher's thread only. */
    private MetadataImage published = MetadataImage.EMPTY;

    /** Called by one thread at a time. Most entries hold records of groups, and leave the image as it is. */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    void publish(MetadataImage image, long index) {
        if (image != offered) {
            offered = image;
            enqueue(image);
        }
        List<CompletableFuture<Void>> due;
        synchronized (waiting) {
            appliedIndex = Math.max(appliedIndex, index);
            NavigableMap<Long, CompletableFuture<Void>> reached = waiting.headMap(appliedIndex, true);
            due = List.copyOf(reached.values());
            reached.clear();
        }
        due.forEach(waiter -> waiter.complete(null));
    }

    /** In a full queue, the image replaces the one before it. Subscribers miss images when a snapshot is installed, too. */
    private void enqueue(MetadataImage image) {
        synchronized (queued) {
            if (queued.size() == MAX_QUEUED) {
                queued.removeLast();
            } else {
                thread.execute(this::publishNext);
            }
            queued.add(image);
        }
    }

    private void publishNext() {
        synchronized (queued) {
            published = queued.removeFirst();
        }
        subscribers.forEach(subscriber -> tell(subscriber, published));
    }

    private static void tell(Consumer<MetadataImage> subscriber, MetadataImage image) {
        try {
            subscriber.accept(image);
        } catch (RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("a subscriber to the metadata", e)) {
                LOG.error("a subscriber failed on metadata image {}", image.index(), e);
            }
        }
    }

    long appliedIndex() {
        synchronized (waiting) {
            return appliedIndex;
        }
    }

    /**
     * Completes once this node has applied the index. It completes on Raft's thread, so dependent actions must not take
     * time.
     */
    CompletableFuture<Void> reached(long index) {
        synchronized (waiting) {
            return appliedIndex >= index
                    ? CompletableFuture.completedFuture(null)
                    : waiting.computeIfAbsent(index, i -> new CompletableFuture<>());
        }
    }

    Subscription subscribe(Consumer<MetadataImage> subscriber) {
        thread.execute(() -> {
            subscribers.add(subscriber);
            tell(subscriber, published);
        });
        return () -> thread.execute(() -> subscribers.remove(subscriber));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
