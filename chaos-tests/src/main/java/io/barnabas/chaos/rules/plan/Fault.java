package io.barnabas.chaos.rules.plan;

import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/** A fault that is injected into a cluster, lasts for some time, and is healed. Scenarios, random plans and standby runs all use these. */
public sealed interface Fault {

    /** Returns the affected nodes. */
    Victim victim();

    /** Returns the name in journals and reports. */
    default String kind() {
        return getClass().getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /** Returns the capability that the cluster needs for this fault. */
    default Needs needs() {
        return Needs.NOTHING;
    }

    /** Returns the maximum number of nodes that the fault impairs, in a cluster of {@code nodes}. */
    default int hits(int nodes) {
        return victim().count(nodes);
    }

    /** A capability that not every cluster has. */
    enum Needs {
        NOTHING("nothing"),
        /** Links between the nodes that can be cut or degraded. */
        LINKS("network namespaces"),
        /** A small disk for each node. */
        DISKS("dedicated disks for the nodes"),
        /** A block device for each node. */
        DEVICES("loop devices with ext4 for the nodes"),
        /** A spare node id. */
        SPARE("room for another node"),
        /** The distribution of an earlier release. */
        RELEASE("an earlier release (--upgrade-from)"),
        /** An S3 server behind a proxy. */
        BUCKET("SeaweedFS"),
        /** A system clock for each node. */
        CLOCKS("libfaketime"),
        /** A balancer that acts within seconds, and spare node ids. */
        BALANCER("a cluster that starts with this release");

        private final String words;

        Needs(String words) {
            this.words = words;
        }

        /** Returns a description for the user. */
        public String words() {
            return words;
        }
    }

    /** A fault that destroys replicas, which a partition survives only if it has others. */
    sealed interface DestroysReplicas extends Fault {}

    /** A fault of the links between nodes. */
    sealed interface OfLinks extends Fault {
        @Override
        default Needs needs() {
            return Needs.LINKS;
        }
    }

    /** A fault of a node's block device. */
    sealed interface OfDevices extends Fault {
        @Override
        default Needs needs() {
            return Needs.DEVICES;
        }
    }

    /** A fault that needs the proxy in front of the bucket. */
    sealed interface OfBucket extends Fault {
        @Override
        default Needs needs() {
            return Needs.BUCKET;
        }
    }

    /**
     * A change of the cluster that makes the balancer move replicas. A node is killed and restarted during these moves. It is
     * healed when the cluster has converged.
     */
    sealed interface OfBalancer extends Fault {

        /** Returns a random number that selects the details, such as the node that is killed. */
        int draw();

        @Override
        default Victim victim() {
            return new Victim.Everyone();
        }

        @Override
        default Needs needs() {
            return Needs.BALANCER;
        }

        @Override
        default int hits(int nodes) {
            return 1;
        }
    }

    /** An empty node joins. */
    record AddNode(int draw) implements OfBalancer {}

    /** The replication factor of one topic rises, and that of another falls. */
    record ChangeFactors(int draw) implements OfBalancer {}

    /** The victim is decommissioned, and stopped when it is empty. Another node joins if too few would be left. */
    record Decommission(Victim victim, int draw) implements OfBalancer {}

    /** The victim is killed and never returns; no command heals that. Another node joins if too few would be left. */
    record LoseNode(Victim victim, int draw) implements OfBalancer {
        @Override
        public int hits(int nodes) {
            return 2;
        }
    }

    /**
     * SIGKILL during an upload, which reaches the server only when the node is restarted.
     *
     * @param manifest whether the upload is that of a manifest instead of a segment
     */
    record KillUploader(Victim victim, boolean manifest) implements OfBucket {}

    /** As {@link KillUploader}, with SIGSTOP and SIGCONT, after which the node still considers itself the leader. */
    record FreezeUploader(Victim victim, boolean manifest) implements OfBucket {}

    /**
     * SIGKILL during an outage of the bucket, so that the next leaders cannot read their manifests.
     *
     * @param draw a random number that selects the kind of outage
     */
    record KillWithoutBucket(Victim victim, int draw) implements OfBucket {}

    /**
     * An outage of the bucket while a producer fills the disks. It is healed only when producers are refused.
     *
     * @param draw a random number that selects the kind of outage
     */
    record FloodWithoutBucket(int draw) implements OfBucket {
        @Override
        public Victim victim() {
            return new Victim.Everyone();
        }

        @Override
        public int hits(int nodes) {
            return 0;
        }
    }

    /** SIGKILL; healed by a restart. */
    record Kill(Victim victim) implements Fault {}

    /** SIGTERM; healed by a restart. */
    record Stop(Victim victim) implements Fault {}

    /** SIGTERM to one node after the other; healed by a restart. */
    record StopInTurn(Victim victim, Duration pause) implements Fault {}

    /** SIGKILL to the victim's converters of tables, which it starts again by itself. */
    record KillConverters(Victim victim) implements Fault {}

    /** SIGSTOP to the victim's converters of tables; healed by SIGCONT. */
    record FreezeConverters(Victim victim) implements Fault {}

    /** SIGSTOP; healed by SIGCONT. */
    record Freeze(Victim victim) implements Fault {}

    /** Cuts all links between the victim and the other nodes. Clients still reach all nodes. */
    record Isolate(Victim victim) implements OfLinks {}

    /**
     * Cuts the links between the victim and one other node.
     *
     * @param draw a random number that selects the other node
     */
    record CutPair(Victim victim, int draw) implements OfLinks {}

    /** Cuts the victim's outgoing links. */
    record Mute(Victim victim) implements OfLinks {}

    /** Cuts the victim's incoming links. */
    record Deafen(Victim victim) implements OfLinks {}

    /** Splits the other nodes into two disconnected halves, both of which still reach the victim. */
    record Bridge(Victim victim) implements OfLinks {
        @Override
        public int hits(int nodes) {
            return (nodes - 1) / 2;
        }
    }

    /**
     * Isolates and reconnects the victim repeatedly.
     *
     * @param period the time between two changes
     */
    record Flap(Victim victim, Duration period) implements OfLinks {}

    /** Drops one in {@code oneIn} packets between the victim and the other nodes. */
    record Lossy(Victim victim, int oneIn) implements OfLinks {}

    /** Limits the bandwidth between the victim and the other nodes. */
    record Slow(Victim victim, int kilobitsPerSecond) implements OfLinks {}

    /** The links that a fault affects, as seen from its victim. */
    enum Direction {
        TO,
        FROM,
        TO_AND_FROM;

        /** Returns the links between the victim and its peers that have this direction. */
        public Set<Link> links(Set<Integer> victim, Set<Integer> peers) {
            return switch (this) {
                case TO -> Link.from(victim, peers);
                case FROM -> Link.from(peers, victim);
                case TO_AND_FROM -> Link.between(victim, peers);
            };
        }
    }

    /** Imposes a condition on the links between the victim and one other node, or all others. */
    record Partial(Victim victim, Direction direction, Victim peers, LinkCondition condition) implements OfLinks {

        public static final String OF_LINK = "bad-link";
        public static final String OF_NODE = "bad-links";

        @Override
        public String kind() {
            return peers instanceof Victim.Everyone ? OF_NODE : OF_LINK;
        }
    }

    /** Delays all packets, also those of clients, with jitter, and drops some. */
    record Delay(Duration roundTrip, int lossPercent) implements OfLinks {

        public static final String KIND = "delay";

        @Override
        public Victim victim() {
            return new Victim.Everyone();
        }

        @Override
        public int hits(int nodes) {
            return 0;
        }
    }

    /** Fills the victim's disk. */
    record DiskFull(Victim victim) implements Fault {
        @Override
        public Needs needs() {
            return Needs.DISKS;
        }
    }

    /**
     * Kills the victim and discards all or most of the data that it has not synced; healed by a restart.
     *
     * @param draw a random number that selects what survives
     */
    record PowerLoss(Victim victim, int draw) implements OfDevices {}

    /** Blocks the victim's writes and syncs. */
    record DiskHangs(Victim victim) implements OfDevices {}

    /** Lets the victim's writes pass only four times a second. */
    record DiskCrawls(Victim victim) implements OfDevices {}

    /** Makes the victim's writes fail; healed by a kill and a working disk, after which the node stays down. */
    record DiskReadOnly(Victim victim) implements OfDevices {}

    /** Makes every read and write on the victim's disk fail; healed by a restart with a working disk. */
    record DiskErrors(Victim victim) implements OfDevices {}

    /**
     * Blocks and resumes the victim's writes and syncs repeatedly.
     *
     * @param period the time between two changes
     */
    record DiskStalls(Victim victim, Duration period) implements OfDevices {}

    /** Removes the victim and its disk permanently; healed by a new node that takes over its vote and its replicas. */
    record Replace(Victim victim) implements DestroysReplicas {
        @Override
        public Needs needs() {
            return Needs.SPARE;
        }
    }

    /** Kills the victim and wipes its disk; healed by formatting the disk and restarting with the same id. */
    record ReplaceDisk(Victim victim) implements DestroysReplicas {}

    /**
     * Kills the victim and deletes a file or directory of its data; healed by a restart and a repair of the incomplete
     * replicas.
     *
     * @param draw a random number that selects the file or directory
     */
    record LoseFiles(Victim victim, int draw) implements DestroysReplicas {}

    /**
     * Kills the victim and deletes or damages its journal; healed like {@link LoseFiles}.
     *
     * @param draw a random number that selects the damage
     */
    record LoseJournal(Victim victim, int draw) implements DestroysReplicas {}

    /**
     * Stops the victim; healed by a restart with the selected release.
     *
     * @param back whether it restarts with the earlier release instead of this one
     */
    record ChangeRelease(Victim victim, boolean back) implements Fault {
        @Override
        public Needs needs() {
            return Needs.RELEASE;
        }
    }

    /**
     * Shifts the victim's system clock; healed by a jump back to the right time.
     *
     * @param hours by how much the clock is ahead; negative if it is behind
     * @param restarts whether the victim is also killed, and starts with the wrong clock
     */
    record WrongClock(Victim victim, int hours, boolean restarts) implements Fault {
        @Override
        public Needs needs() {
            return Needs.CLOCKS;
        }
    }

    /** Makes the victim hand over all its leaderships and take no new ones. */
    record Drain(Victim victim) implements Fault {
        @Override
        public int hits(int nodes) {
            return 0;
        }
    }

    /** Makes the victim the leader of the metadata quorum. */
    record TransferMetadata(Victim victim) implements Fault {
        @Override
        public int hits(int nodes) {
            return 0;
        }
    }

    /**
     * Reassigns a partition, with the victim as its leader if possible; healed by restoring the previous replicas.
     *
     * @param draw a random number that selects the partition and its replicas
     */
    record Reassign(Victim victim, int draw) implements Fault {
        @Override
        public int hits(int nodes) {
            return 0;
        }
    }
}
