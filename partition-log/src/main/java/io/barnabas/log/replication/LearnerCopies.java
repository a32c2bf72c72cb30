package io.barnabas.log.replication;

import io.barnabas.log.ReplicaBacklog;
import io.barnabas.log.replication.rules.CopySchedule;
import java.util.List;
import java.util.function.Consumer;

/** Applies the {@link CopySchedule} to the learners of all lanes. For any thread; never blocks. */
final class LearnerCopies {

    private final CopySchedule<LearnerPace> schedule = new CopySchedule<>(System.nanoTime());

    /** @param bytesPerSecond {@code replica.catchup.bytes.per.second} */
    LearnerCopies(long bytesPerSecond) {
        schedule.limit(bytesPerSecond);
    }

    /** Changes the schedule, and begins the turns that are due then. */
    void change(Consumer<CopySchedule<LearnerPace>> change) {
        List<CopySchedule<LearnerPace>.Turn> turns;
        synchronized (schedule) {
            change.accept(schedule);
            turns = schedule.turns(System.nanoTime());
        }
        turns.forEach(turn -> turn.owner().begin(turn));
    }

    /** Begins the turns that have waited for time to pass. */
    void tick() {
        change(_ -> {});
    }

    CopySchedule<LearnerPace>.Copy open(LearnerPace pace, int node) {
        synchronized (schedule) {
            return schedule.open(pace, node);
        }
    }

    List<ReplicaBacklog> backlogs() {
        List<LearnerPace> all;
        synchronized (schedule) {
            all = schedule.owners();
        }
        return all.stream().map(pace -> pace.stream().backlog()).toList();
    }
}
