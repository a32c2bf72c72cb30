package io.barnabas.chaos.run;

import io.barnabas.chaos.bucket.FaultyProxy;
import io.barnabas.chaos.bucket.ProxyFault;
import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.run.load.BacklogLoad;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * The part of a run that concerns its bucket. It enables tiering, causes the faults that need the proxy, and checks the
 * properties that the journal does not show. For one thread.
 */
final class BucketTrial {
    /** The size of each node's disk, which the flood fills within seconds. */
    static final int DISK_MB = 192;

    /** The limit of a partition's backlog when the nodes have no small disks. */
    private static final long MAX_BACKLOG_BYTES = 8 << 20;

    /** The bytes that the flood adds to a partition within its local retention, and until the leader's next check. */
    private static final long OVERSHOOT_BYTES = 24 << 20;

    private static final long LEAST_FREE_BYTES = 8 << 20;
    private static final int FAULT_ONE_IN = 8;

    /** Lower, because the final readings and the restore make thousands of requests and wait after each failure. */
    private static final int FINAL_FAULT_ONE_IN = 24;

    private static final Duration UPLOAD = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration REFUSING = Duration.ofSeconds(4);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final ChaosCluster cluster;
    private final FaultyProxy proxy;
    private final TieredTopics topics;
    private final BacklogLoad backlog;
    private final DamageTrial damage;
    private final Victims victims;
    private final Commentary commentary;
    private final Findings occurred = new Findings("each fault of the proxy occurs");
    private final Findings interrupted = new Findings("leaders are killed or frozen during an upload");
    private final Findings guarded = new Findings("a flood without a bucket fills no disk and stops no replica");
    private final Findings bounded = new Findings("the disks stay bounded");
    private final Findings remote = new Findings("most records are only in the bucket when they are read back");
    private long leastFreeBytes;

    /** Configures the bucket and enables tiering. From then on the proxy causes faults, and objects are damaged. */
    BucketTrial(
            ChaosCluster cluster,
            S3Bucket bucket,
            Admin admin,
            BacklogLoad backlog,
            Victims victims,
            Commentary commentary) {
        this.cluster = cluster;
        this.proxy = bucket.proxy();
        this.backlog = backlog;
        this.victims = victims;
        this.commentary = commentary;
        cluster.command(
                TIMEOUT,
                "config",
                "set",
                "nodes",
                "storage.url=" + bucket.url(),
                "storage.backup.interval.ms=5000",
                // So short that objects are deleted while delayed requests are still in flight.
                "storage.backup.retention.ms=5000",
                // So small that data which consumers have read before is downloaded again.
                "storage.cache.bytes=" + (16 << 20),
                "storage.max.backlog.bytes=" + (cluster.hasOwnDisks() ? -1 : MAX_BACKLOG_BYTES));
        this.topics = TieredTopics.enable(admin);
        proxy.cause(EnumSet.allOf(ProxyFault.class), FAULT_ONE_IN);
        this.damage = new DamageTrial(proxy.store(), cluster.bootstrap(), commentary);
        damage.start(bucket.seed());
    }

    /** Ends the damage to the bucket's contents. The clients must still be writing. */
    void stopDamage() {
        damage.stop();
    }

    TieredTopics topics() {
        return topics;
    }

    /** Causes a fault, and returns the action that heals it. */
    Runnable cause(Fault.OfBucket fault, ChaosNode node) {
        return switch (fault) {
            case Fault.KillUploader kill -> during(kill.manifest(), node, node::kill, node::start);
            case Fault.FreezeUploader freeze -> during(freeze.manifest(), node, node::freeze, node::thaw);
            case Fault.KillWithoutBucket kill -> {
                Runnable back = proxy.goAway(outage(kill.draw()));
                node.kill();
                yield () -> {
                    node.start();
                    back.run();
                };
            }
            case Fault.FloodWithoutBucket flood -> {
                Runnable back = proxy.goAway(outage(flood.draw()));
                backlog.flood(true);
                yield () -> {
                    judgeFlood();
                    backlog.flood(false);
                    back.run();
                };
            }
        };
    }

    private static FaultyProxy.Outage outage(int draw) {
        List<FaultyProxy.Outage> all = List.of(FaultyProxy.Outage.values());
        return all.get(draw % all.size());
    }

    /**
     * Interrupts a node during an upload, which reaches the server only at the healing, when another node has led for
     * seconds.
     */
    private Runnable during(boolean manifest, ChaosNode node, Runnable hit, Runnable heal) {
        FaultyProxy.Hold hold = proxy.holdUpload(node.id(), manifest ? "/manifest" : ".segment");
        if (hold.await(UPLOAD)) {
            interrupted.checked();
        } else {
            commentary.say("node " + node.id() + " has uploaded nothing for " + UPLOAD.toSeconds() + " s");
        }
        hit.run();
        return () -> {
            hold.release();
            heal.run();
        };
    }

    /** Waits until producers are refused and for some seconds more, and then checks the disks and the replicas. */
    private void judgeFlood() {
        leastFreeBytes = Long.MAX_VALUE;
        await(TIMEOUT, () -> isNearlyFull() || backlog.refusal().isPresent());
        await(REFUSING, this::isNearlyFull);
        guarded.checked();
        backlog.refusal()
                .ifPresentOrElse(
                        refusal -> commentary.say("producers receive: " + refusal),
                        () -> guarded.broken(
                                "writes were not rejected while the bucket was unreachable", Place.of("disks")));
        if (!await(TIMEOUT, () -> victims.lacking(Set.of()).isEmpty())) {
            guarded.broken(
                    "while the bucket was unreachable, "
                            + victims.lacking(Set.of()).orElse(""),
                    Place.of("disks"));
        }
        if (!cluster.hasOwnDisks()) {
            judgeReplicas(Duration.ZERO, MAX_BACKLOG_BYTES + OVERSHOOT_BYTES);
        } else if (isNearlyFull()) {
            guarded.broken("a disk had only " + leastFreeBytes + " bytes free", Place.of("disks"));
        } else {
            commentary.say("the fullest disk had " + (leastFreeBytes >> 20) + " of " + DISK_MB + " MB free");
        }
    }

    private boolean isNearlyFull() {
        for (int id : cluster.members()) {
            leastFreeBytes = Math.min(leastFreeBytes, cluster.node(id).freeBytes());
        }
        return leastFreeBytes < LEAST_FREE_BYTES;
    }

    private void judgeReplicas(Duration timeout, long limit) {
        bounded.checked();
        if (!await(timeout, () -> topics.largestReplica(cluster.members()) <= limit)) {
            bounded.broken("a replica has more than " + (limit >> 20) + " MB on its disk", Place.of("disks"));
        }
    }

    /**
     * Waits for the records to leave the disks, after the clients have stopped. The proxy no longer causes hangs, which
     * are slow.
     */
    void awaitUploads() {
        proxy.cause(EnumSet.complementOf(EnumSet.of(ProxyFault.HANG)), FINAL_FAULT_ONE_IN);
        damage.awaitRepairs();
        Map<TopicPartition, Long> ends = topics.offsets(OffsetSpec.latest());
        Map<TopicPartition, Long> localStarts = new HashMap<>();
        await(TIMEOUT, () -> {
            localStarts.putAll(topics.offsets(OffsetSpec.earliestLocal()));
            return ends.entrySet().stream().allMatch(end -> isMost(localStarts, end));
        });
        for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
            long localStart = localStarts.getOrDefault(end.getKey(), 0L);
            remote.checked(localStart);
            if (!isMost(localStarts, end)) {
                remote.broken(
                        end.getKey() + " ends at " + end.getValue() + " and is on the disks from " + localStart + " on",
                        Place.of(end.getKey(), localStart));
            }
        }
        judgeReplicas(TIMEOUT, 2L * BacklogLoad.SEGMENT_BYTES);
    }

    /** Returns whether nine tenths of a partition have left the disks. */
    private static boolean isMost(Map<TopicPartition, Long> localStarts, Map.Entry<TopicPartition, Long> end) {
        return localStarts.getOrDefault(end.getKey(), 0L) >= end.getValue() * 9 / 10;
    }

    /** Returns the results of the checks, and prints the proxy's fault counts. */
    List<Judgement> judgements() {
        List<String> counts = new ArrayList<>();
        for (ProxyFault fault : ProxyFault.values()) {
            long count = proxy.caused(fault);
            counts.add(count + " " + fault.words());
            occurred.checked(count);
            if (count == 0) {
                occurred.undecided("no requests " + fault.words() + "; the run may be too short");
            }
        }
        commentary.say("of " + proxy.requests() + " requests to the bucket, " + String.join(", ", counts));
        return Stream.concat(
                        Stream.of(occurred, interrupted, guarded, bounded, remote)
                                .map(Findings::judgement),
                        damage.judgements().stream())
                .toList();
    }

    /** Returns whether a condition became true before the timeout. */
    static boolean await(Duration timeout, BooleanSupplier condition) {
        return Waits.UNCHECKED.until(timeout, Duration.ofNanos(POLL_NS), condition::getAsBoolean);
    }
}
