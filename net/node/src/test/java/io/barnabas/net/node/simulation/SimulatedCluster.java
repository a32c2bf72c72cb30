package io.barnabas.net.node.simulation;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Four machines, one partition on the first three, and a producer that writes with {@code acks=all}. */
final class SimulatedCluster {

    static final String ID = "simulation";
    static final UUID TOPIC = new UUID(1, 0);
    static final UUID PARTITION = PartitionIds.of(TOPIC, 0);
    static final long RECORD_EVERY_MS = 500;

    final Timeline time = new Timeline();
    final SplittableRandom random;
    final Mistake mistake;
    final List<Machine> machines = new ArrayList<>();
    final SimulatedQuorum quorum;
    final Guarantees guarantees;

    /** A disk that a fault has replaced still counts for the records that it has confirmed. */
    final List<Disk> disksEverUsed = new ArrayList<>();

    /** The times of the operator's steps, and of the changes of the partition and of the nodes in the metadata. */
    final List<Long> stepsMs = new ArrayList<>();

    /** Whether a learner was live when the partition last went on with one voter. */
    boolean hadLearnerToTakeIn;

    private final Deque<Supplier<String>> trace = new ArrayDeque<>();
    private int produced;

    SimulatedCluster(Scenario.Setup setup) {
        random = new SplittableRandom(setup.seed());
        mistake = setup.mistake();
        guarantees = new Guarantees(this, setup.allowsOneCopy() ? 1 : 2);
        for (int id = 1; id <= 4; id++) {
            machines.add(new Machine(id, this));
            disksEverUsed.add(machines.getLast().disk);
        }
        quorum = new SimulatedQuorum(this, setup.hasOwnVoters());
        time.every(RECORD_EVERY_MS, this::produce);
    }

    Machine machine(int id) {
        return machines.get(id - 1);
    }

    PartitionInfo partition() {
        return quorum.image().partitionOf(PARTITION).orElseThrow();
    }

    /** The number of the next record. */
    int produced() {
        return produced;
    }

    /** The producer also reaches leaders that the other nodes have lost. */
    private void produce() {
        for (Machine machine : machines) {
            if (machine.node != null && !machine.isFrozen && machine.node.replica != null) {
                produced += machine.node.replica.append(produced) ? 1 : 0;
            }
        }
    }

    void replaceDisk(Machine machine, Disk disk) {
        machine.disk = disk;
        disksEverUsed.add(disk);
    }

    void processEnded(int id) {
        machines.stream()
                .filter(other -> other.id != id && other.isReachable())
                .forEach(other -> other.node.processEnded(id));
    }

    void metadataChanged(MetadataImage before, MetadataCommand command) {
        MetadataImage after = quorum == null ? before : quorum.image();
        if (!before.partitionOf(PARTITION).equals(after.partitionOf(PARTITION))
                || !before.nodes().equals(after.nodes())) {
            step(() -> command instanceof MetadataCommand.RegisterNode register
                    ? "node " + register.nodeId() + " registers"
                    : command.toString());
        }
        before.partitionOf(PARTITION)
                .map(PartitionInfo::members)
                .filter(members -> members.current().size() > 1
                        && partition().members().current().size() == 1)
                .ifPresent(members -> hadLearnerToTakeIn =
                        members.learners().stream().anyMatch(learner -> before.isLive(learner.node())));
    }

    /** Notes a step at which faults are to be tried. */
    void step(Supplier<String> description) {
        stepsMs.add(time.nowMs());
        note(description);
    }

    void note(Supplier<String> description) {
        long atMs = time.nowMs();
        trace.add(() -> atMs + " ms: " + description.get());
    }

    String trace() {
        return trace.stream().map(Supplier::get).collect(Collectors.joining("\n"));
    }
}
