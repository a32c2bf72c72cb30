package io.barnabas.chaos.run;

import io.barnabas.chaos.bucket.UnreliableStore;
import io.barnabas.chaos.bucket.UnreliableStore.Request;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.plan.BucketDamage;
import io.barnabas.chaos.rules.plan.BucketDamage.Kind;
import io.barnabas.chaos.run.load.Workloads;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Causes one {@link BucketDamage} after another on its own thread, and checks how the cluster handles them. These
 * faults are not in the journal, so they excuse no loss, not even of a record with acks=1.
 */
final class DamageTrial {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int BRIEF_GAPS = 3;

    /** The number of segment uploads, and of manifest uploads, that one upload fault affects. */
    private static final int UPLOADS = 2;

    private final UnreliableStore store;
    private final DamagedObjects damaged;
    private final String bootstrap;
    private final Commentary commentary;
    private final Map<Kind, Long> caused = new ConcurrentHashMap<>();
    private final Map<LostRangeReader, CompletableFuture<Optional<String>>> readers = new LinkedHashMap<>();
    private final Findings occurred = new Findings("each kind of damage to the bucket occurs");
    private final Findings waited = new Findings("a consumer waits for a lost segment and skips nothing");
    private final Findings rebuilt = new Findings("a lost or truncated manifest is written again");
    private CompletableFuture<Void> damaging = CompletableFuture.completedFuture(null);
    private volatile boolean isStopped;
    private volatile boolean areReadersLate;

    DamageTrial(UnreliableStore store, String bootstrap, Commentary commentary) {
        this.store = store;
        this.damaged = new DamagedObjects(store.objects());
        this.bootstrap = bootstrap;
        this.commentary = commentary;
    }

    void start(long seed) {
        damaging = CompletableFuture.runAsync(
                () -> run(new SplittableRandom(seed)),
                Thread.ofPlatform().name("bucket-damage").daemon()::start);
    }

    private void run(SplittableRandom random) {
        try {
            while (!isStopped) {
                for (BucketDamage damage : BucketDamage.round(random)) {
                    // At first the bucket has no objects to damage.
                    while (!isStopped && !cause(damage)) {
                        pause(Duration.ofMillis(500));
                    }
                    pause(damage.pause());
                }
            }
            while (!damaged.putBack(System.nanoTime())) {
                LockSupport.parkNanos(POLL_NS);
            }
        } catch (IOException e) {
            throw new IllegalStateException("the bucket's objects cannot be damaged or put back: " + e.getMessage(), e);
        }
    }

    /** Waits, and meanwhile restores the segments that are due. */
    private void pause(Duration time) throws IOException {
        long endNs = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - endNs < 0 && !isStopped) {
            damaged.putBack(System.nanoTime());
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** Returns false when the bucket has no such object yet. */
    private boolean cause(BucketDamage damage) throws IOException {
        Request any = List.of(Request.values()).get(damage.draw() % Request.values().length);
        switch (damage.kind()) {
            case SWAP_STORE -> note(damage, store.swap(any, damage.length(), 1));
            case SWAP_STORE_BRIEFLY -> note(damage, store.swap(any, damage.length(), BRIEF_GAPS));
            case DROP_UPLOADS, SHORTEN_UPLOADS -> {
                for (int i = 0; i < 2 * UPLOADS; i++) {
                    Request upload = i < UPLOADS ? Request.SEGMENT_UPLOAD : Request.MANIFEST_UPLOAD;
                    note(
                            damage,
                            damage.kind() == Kind.DROP_UPLOADS
                                    ? store.drop(upload)
                                    : store.shorten(upload, keptPercent(damage)));
                }
            }
            case LOSE_SEGMENT, LOSE_MANIFEST, LOSE_DIRECTORY, TRUNCATE_SEGMENT, TRUNCATE_MANIFEST -> {
                // Damages one partition in which a skipped offset would be noticed, and one of the others.
                boolean isHit = damageOneOf(damage, true);
                if (isHit) {
                    damageOneOf(damage, false);
                }
                return isHit;
            }
        }
        return true;
    }

    /** Returns the part of an object that is kept, from nothing to almost all. */
    private static int keptPercent(BucketDamage damage) {
        return List.of(0, 10, 50, 90, 99).get(damage.draw() % 5);
    }

    /** Damages the drawn partition, or else the next one that has a suitable object. */
    private boolean damageOneOf(BucketDamage damage, boolean isGapless) throws IOException {
        List<String> directories = store.directories().stream()
                .filter(directory -> isGapless(directory) == isGapless)
                .toList();
        for (int i = 0; i < directories.size(); i++) {
            if (damage(damage, directories.get((damage.draw() + i) % directories.size()))) {
                return true;
            }
        }
        return false;
    }

    private boolean damage(BucketDamage damage, String directory) throws IOException {
        Kind kind = damage.kind();
        List<String> segments = store.objects().list(directory).stream()
                .filter(key -> segmentName(key).isPresent())
                .toList();
        if (segments.isEmpty()) {
            return false;
        }
        OptionalInt kept = kind == Kind.TRUNCATE_SEGMENT || kind == Kind.TRUNCATE_MANIFEST
                ? OptionalInt.of(keptPercent(damage))
                : OptionalInt.empty();
        String drawn = segments.get(damage.draw() % segments.size());
        boolean hitsOneSegment = kind == Kind.LOSE_SEGMENT || kind == Kind.TRUNCATE_SEGMENT;
        List<String> lost = hitsOneSegment ? List.of(drawn) : kind == Kind.LOSE_DIRECTORY ? segments : List.of();
        boolean isHit = !hitsOneSegment && damaged.damageManifest(directory + UnreliableStore.MANIFEST, kept);
        for (String key : lost) {
            isHit |= damaged.damageSegment(
                    key, kept, System.nanoTime() + damage.length().toNanos());
        }
        if (isHit) {
            note(damage, CompletableFuture.completedFuture(hitsOneSegment ? drawn : directory));
            if (!lost.isEmpty() && isGapless(directory)) {
                startReader(directory, segmentName(drawn).orElseThrow());
            }
        }
        return isHit;
    }

    private void note(BucketDamage damage, CompletableFuture<String> hit) {
        var _ = hit.thenAccept(target -> {
            caused.merge(damage.kind(), 1L, Long::sum);
            commentary.say("bucket: " + damage.kind().label()
                    + (damage.length().isZero() ? "" : " for " + damage.length().toMillis() + " ms") + " at "
                    + target.replace("%2F", "/").replaceFirst(".*/topics/([^/]+)/[^/]+/", "$1/"));
        });
    }

    private void startReader(String directory, SegmentName segment) {
        readers.computeIfAbsent(
                new LostRangeReader(partitionOf(directory), segment.baseOffset(), segment.nextOffset()),
                reader -> CompletableFuture.supplyAsync(
                        () -> {
                            try (Consumer<byte[], byte[]> consumer = LostRangeReader.consumer(bootstrap)) {
                                return reader.read(consumer, () -> areReadersLate);
                            }
                        },
                        Thread.ofPlatform().name("lost-range-reader").daemon()::start));
    }

    private static Optional<SegmentName> segmentName(String key) {
        return SegmentName.parse(key.substring(key.lastIndexOf('/') + 1));
    }

    /** A partition's directory ends with {@code NAME/TOPIC_ID.GENERATION/PARTITION/}. */
    private static TopicPartition partitionOf(String directory) {
        List<String> names = List.of(directory.split("/", -1)).reversed();
        return new TopicPartition(names.get(3), Integer.parseInt(names.get(1)));
    }

    private static boolean isGapless(String directory) {
        return Workloads.GAPLESS_TOPICS.contains(partitionOf(directory).topic());
    }

    /**
     * Continues until each kind of damage has occurred, then stops and restores all segments. Clients must still be
     * writing.
     */
    void stop() {
        BucketTrial.await(TIMEOUT, () -> damaging.isDone() || caused.size() == Kind.values().length);
        isStopped = true;
        try {
            damaging.join();
        } catch (CompletionException e) {
            throw new IllegalStateException(Causes.message(e), e);
        } finally {
            store.heal();
        }
    }

    /**
     * Waits until the readers have their records and the manifests are rewritten.
     *
     * @throws IllegalStateException when that does not happen in time
     */
    void awaitRepairs() {
        BucketTrial.await(
                TIMEOUT,
                () -> readers.values().stream().allMatch(CompletableFuture::isDone)
                        && unrepairedManifests().isEmpty());
        areReadersLate = true;
        readers.forEach((reader, result) -> {
            waited.checked();
            result.join().ifPresent(what -> waited.broken(what, Place.of(reader.partition(), reader.from())));
        });
        rebuilt.checked(damaged.damagedManifests());
        for (String key : unrepairedManifests()) {
            rebuilt.broken(
                    key + " is still missing or truncated " + TIMEOUT.toSeconds() + " s after the last fault",
                    Place.of("bucket"));
        }
        Optional<Judgement.Violation> first = Stream.of(waited, rebuilt)
                .flatMap(findings -> findings.judgement().violations().stream())
                .findFirst();
        if (first.isPresent()) {
            throw new IllegalStateException(
                    "the damage to the bucket is not repaired: " + first.get().what());
        }
    }

    private List<String> unrepairedManifests() {
        try {
            return damaged.unrepairedManifests();
        } catch (IOException e) {
            throw new IllegalStateException("the bucket's manifests cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the results of the checks, and prints the damage counts. */
    List<Judgement> judgements() {
        List<String> counts = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            long count = caused.getOrDefault(kind, 0L);
            counts.add(count + " " + kind.label());
            occurred.checked(count);
            if (count == 0) {
                occurred.undecided(kind.label() + " found no object or request to hit");
            }
        }
        commentary.say("damage to the bucket: " + String.join(", ", counts));
        return Stream.of(occurred, waited, rebuilt).map(Findings::judgement).toList();
    }
}
