package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.Promises.BrokenPromiseException;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The part of a {@link World} that the reversal of a link adds: the metadata seals the partition, or truncates it.
 *
 * <p>The two are searched apart. A truncation comes at any time and offset here, also while clients write, which is more than
 * the metadata allows.
 */
final class Reversal {

    private static final long NEVER = Long.MAX_VALUE;

    /** A rule that is switched off, so that tests can show that it is needed. */
    enum Fault {
        NONE,
        /** The topic is closed without a new generation, so only the leader that names the end is known to refuse clients. */
        CLOSES_WITHOUT_GENERATION,
        /** A leader names the end before a majority has confirmed its generation. */
        ANSWERS_BEFORE_CONFIRMATION,
        /** A leader names its high watermark while later records wait for their commit. */
        ANSWERS_BEFORE_LAST_COMMIT,
        /** A replica takes the truncation's generation like any other. */
        JOINS_WITHOUT_TRUNCATING,
        /** A replica removes the records before it has stored the generation. */
        REMOVES_BEFORE_STORING,
        /** A replica does not store the offset, and crashes before it removes the records. */
        FORGETS_UNFINISHED_TRUNCATION,
        /** A replica drops the epochs that began beyond the offset. */
        DROPS_LATER_EPOCHS,
        /** A replica that was away carries out only the last truncation. */
        KNOWS_ONLY_THE_LAST_TRUNCATION,
        /** A replica carries out earlier truncations again. */
        REPEATS_TRUNCATIONS,
        /** A log that was trimmed beyond the offset stays as it is. */
        KEEPS_A_TRIMMED_LOG
    }

    final Fault fault;
    private final boolean seals;
    private final int mostTruncations;
    final List<Truncation> truncations;
    /** By record: the generation that its leader knew. */
    private int[] writtenIn = {0};
    /** Replicas of this generation or a later one refuse clients. */
    private long sealedIn = NEVER;
    /** The bits of the replicas that refuse clients in any generation. */
    private int closed;
    /** The lowest end that a leader has named. */
    private long savedEnd = NEVER;

    private Reversal(Fault fault, boolean seals, int mostTruncations, List<Truncation> truncations) {
        this.fault = fault;
        this.seals = seals;
        this.mostTruncations = mostTruncations;
        this.truncations = new ArrayList<>(truncations);
    }

    static Reversal none() {
        return truncating(0, Fault.NONE);
    }

    static Reversal sealing(Fault fault) {
        return new Reversal(fault, true, 0, List.of());
    }

    static Reversal truncating(int times, Fault fault) {
        return new Reversal(fault, false, times, List.of());
    }

    Reversal copy() {
        if (!isSearched()) {
            return this;
        }
        Reversal copy = new Reversal(fault, seals, mostTruncations, truncations);
        copy.writtenIn = writtenIn;
        copy.sealedIn = sealedIn;
        copy.closed = closed;
        copy.savedEnd = savedEnd;
        return copy;
    }

    boolean isSearched() {
        return seals || mostTruncations > 0;
    }

    boolean maySeal() {
        return seals && sealedIn == NEVER;
    }

    boolean mayTruncate() {
        return truncations.size() < mostTruncations;
    }

    /** The number of generations that are kept for the steps of the reversal. */
    int generationsNeeded() {
        return (maySeal() ? 1 : 0) + mostTruncations - truncations.size();
    }

    /** Closes the topic to clients. */
    void seal(World world) {
        sealedIn = world.members.generation() + 1;
        if (fault != Fault.CLOSES_WITHOUT_GENERATION) {
            world.beginGeneration();
        }
    }

    void truncate(World world, int offset) {
        world.beginGeneration();
        truncations.add(new Truncation(world.members.generation(), offset));
        world.promises.truncate(offset);
    }

    boolean takesClients(ReplicaState leader) {
        return World.generation(leader) < sealedIn && (closed >> leader.self().node() & 1) == 0;
    }

    void written(ReplicaState leader) {
        if (isSearched()) {
            writtenIn = World.plus(writtenIn, (int) World.generation(leader));
        }
    }

    /** Limits an offset of a replica's log to the part that no later truncation removes. */
    int kept(ReplicaState replica, long offset) {
        long kept = offset;
        for (Truncation truncation : truncations) {
            if (truncation.generation() > World.generation(replica)) {
                kept = Math.min(kept, truncation.offset());
            }
        }
        return (int) kept;
    }

    /**
     * TruncatedForGood: no replica of a truncation's generation has a record that it removed. NothingUnsaved: no record is
     * committed beyond an end that a leader has named. Each leader is asked as early as it would answer.
     */
    void check(World world, int i) {
        ReplicaState replica = world.replicas[i];
        int[] log = world.logs[i];
        for (Truncation truncation : truncations) {
            boolean isKnown = truncation.generation() <= World.generation(replica);
            for (int at = (int) truncation.offset(); isKnown && at < log.length; at++) {
                if (log[at] != Promises.GONE && writtenIn[log[at]] < truncation.generation()) {
                    throw new BrokenPromiseException(
                            "TruncatedForGood: " + i + " has record " + log[at] + " after " + truncation);
                }
            }
        }
        if (sealedIn != NEVER && namesItsEnd(replica)) {
            closed |= fault == Fault.CLOSES_WITHOUT_GENERATION ? 1 << i : 0;
            savedEnd = Math.min(savedEnd, replica.highWatermark());
        }
        if (world.committed() > savedEnd) {
            throw new BrokenPromiseException(
                    "NothingUnsaved: " + world.committed() + " records are committed, " + savedEnd + " were saved");
        }
    }

    private boolean namesItsEnd(ReplicaState replica) {
        boolean isSealed = World.generation(replica) >= sealedIn;
        return switch (fault) {
            case CLOSES_WITHOUT_GENERATION -> ReplicaTruncation.hasCommittedAll(replica);
            case ANSWERS_BEFORE_CONFIRMATION ->
                isSealed
                        && replica.role() instanceof Leading
                        && replica.highWatermark() == replica.log().endOffset();
            case ANSWERS_BEFORE_LAST_COMMIT -> isSealed && replica.role() instanceof Leading leader && leader.ready();
            default -> isSealed && ReplicaTruncation.hasCommittedAll(replica);
        };
    }

    /** Whether a replica has a truncation to carry out. */
    boolean isDue(ReplicaState replica) {
        return ReplicaTruncation.dueOffset(replica.stored(), truncations).isPresent();
    }

    /** The truncations that a running replica is told of. */
    List<Truncation> told() {
        return fault == Fault.JOINS_WITHOUT_TRUNCATING ? List.of() : List.copyOf(truncations);
    }

    /**
     * Stops a replica, carries out what is due, and starts it again.
     *
     * @param crashAfter the number of durable steps after which the replica crashes once; from 1 to 3, which is none
     */
    void carryOut(World world, int i, int crashAfter) {
        StoredState disk = world.replicas[i].stored();
        long offset = switch (fault) {
            case KNOWS_ONLY_THE_LAST_TRUNCATION -> truncations.getLast().offset();
            case REPEATS_TRUNCATIONS ->
                truncations.stream().mapToLong(Truncation::offset).min().orElseThrow();
            default -> ReplicaTruncation.dueOffset(disk, truncations).orElseThrow();
        };
        StoredState begun = ReplicaTruncation.begin(disk, world.members, offset);
        if (fault == Fault.DROPS_LATER_EPOCHS) {
            begun = begun.withHistory(disk.history().upTo(offset));
        }
        if (fault == Fault.REMOVES_BEFORE_STORING && crashAfter == 1) {
            finish(world, i, begun, 1);
        } else if (fault == Fault.FORGETS_UNFINISHED_TRUNCATION && crashAfter == 1) {
            disk = new StoredState(begun.currentEpoch(), begun.history(), begun.members());
        } else {
            disk = finish(world, i, finish(world, i, begun, crashAfter - 1), Integer.MAX_VALUE);
        }
        world.restart(i, disk, world.logs[i].length, world.trims[i]);
    }

    /** Carries out the first of the effects that finish a truncation, and returns what is stored then. */
    private StoredState finish(World world, int i, StoredState stored, int most) {
        List<Effect> effects = ReplicaTruncation.finish(stored, world.trims[i], world.logs[i].length);
        StoredState disk = stored;
        for (Effect effect : effects.subList(0, Math.min(most, effects.size()))) {
            switch (effect) {
                case Effect.Store(StoredState state) -> disk = state;
                case Effect.Truncate(long end) -> world.logs[i] = Arrays.copyOf(world.logs[i], (int) end);
                case Effect.Reset(long start) -> {
                    if (fault != Fault.KEEPS_A_TRIMMED_LOG) {
                        world.logs[i] = new int[(int) start];
                        world.trims[i] = (int) start;
                    }
                }
                default -> throw new IllegalArgumentException(effect + " is no part of a truncation");
            }
        }
        return disk;
    }

    void addTo(Fingerprint print) {
        print.add(truncations.hashCode());
        print.add(Arrays.hashCode(writtenIn));
        print.add((int) sealedIn);
        print.add((int) savedEnd);
    }
}
