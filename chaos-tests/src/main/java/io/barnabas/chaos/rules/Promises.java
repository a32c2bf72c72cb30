package io.barnabas.chaos.rules;

import io.barnabas.chaos.rules.check.Checker;
import io.barnabas.chaos.rules.check.CommittedForward;
import io.barnabas.chaos.rules.check.ConsumedOnce;
import io.barnabas.chaos.rules.check.DeliveredOnce;
import io.barnabas.chaos.rules.check.DeliveredPromptly;
import io.barnabas.chaos.rules.check.DeliveriesCounted;
import io.barnabas.chaos.rules.check.HighWatermarkForward;
import io.barnabas.chaos.rules.check.LeaderAcksKept;
import io.barnabas.chaos.rules.check.LeadersStay;
import io.barnabas.chaos.rules.check.ListedOffsets;
import io.barnabas.chaos.rules.check.NeverEarly;
import io.barnabas.chaos.rules.check.NewClientsServed;
import io.barnabas.chaos.rules.check.NoDuplicates;
import io.barnabas.chaos.rules.check.NoPhantoms;
import io.barnabas.chaos.rules.check.NothingLost;
import io.barnabas.chaos.rules.check.NothingSkipped;
import io.barnabas.chaos.rules.check.OnlyCommittedRead;
import io.barnabas.chaos.rules.check.OutagesReported;
import io.barnabas.chaos.rules.check.ProducerOrder;
import io.barnabas.chaos.rules.check.ReadersHeldBack;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.check.SameEverywhere;
import io.barnabas.chaos.rules.check.ServiceResumes;
import io.barnabas.chaos.rules.check.TakenByOne;
import io.barnabas.chaos.rules.check.TakenUntilDone;
import io.barnabas.chaos.rules.check.TransactionsWhole;
import io.barnabas.chaos.rules.checkpoint.AccessEnds;
import io.barnabas.chaos.rules.checkpoint.Checkpoints;
import io.barnabas.chaos.rules.checkpoint.CopiesEqual;
import io.barnabas.chaos.rules.checkpoint.GroupsContinue;
import io.barnabas.chaos.rules.checkpoint.IdsUnique;
import io.barnabas.chaos.rules.checkpoint.KeysInOrder;
import io.barnabas.chaos.rules.checkpoint.LagNotUnderstated;
import io.barnabas.chaos.rules.checkpoint.LastCopyKept;
import io.barnabas.chaos.rules.checkpoint.OnlyLostRecordsSaved;
import io.barnabas.chaos.rules.checkpoint.ReportsAreTrue;
import io.barnabas.chaos.rules.checkpoint.TablesMatch;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.linear.LinearRegisters;
import io.barnabas.chaos.rules.linear.LinearTopics;
import java.time.Duration;
import java.util.List;

/** The list of all checkers, which judges every kind of run. */
public final class Promises {

    /** A partition that accepts no records for longer counts as unavailable. */
    public static final long UNAVAILABLE_NS = Duration.ofMillis(250).toNanos();

    private static final long GRACE_NS = Duration.ofSeconds(1).toNanos();
    private static final long MAX_STEPS = 2_000_000;

    private Promises() {}

    /** Checks all promises against a history. */
    public static Report examine(History history) {
        return Checkpoints.examine(history, () -> all(GRACE_NS, MAX_STEPS), UNAVAILABLE_NS);
    }

    /**
     * Returns a new checker for each promise.
     *
     * @param graceNs the grace period of {@link LeaderAcksKept}, in nanoseconds
     * @param maxSteps the search limit for each register and topic; see {@link LinearRegisters}
     */
    public static List<Checker> all(long graceNs, long maxSteps) {
        return List.of(
                new NothingLost(),
                new LeaderAcksKept(graceNs),
                new NoPhantoms(),
                new NoDuplicates(),
                new ProducerOrder(),
                new SameEverywhere(),
                new NothingSkipped(),
                new HighWatermarkForward(),
                new CommittedForward(),
                new ListedOffsets(),
                new OnlyCommittedRead(),
                new TransactionsWhole(),
                new ConsumedOnce(),
                new ReadersHeldBack(),
                new TakenUntilDone(),
                new TakenByOne(),
                new DeliveriesCounted(),
                new KeysInOrder(),
                new DeliveredOnce(),
                new NeverEarly(),
                new DeliveredPromptly(),
                new OutagesReported(),
                new NewClientsServed(),
                new ServiceResumes(),
                new LeadersStay(),
                new LinearRegisters(maxSteps),
                new LinearTopics(maxSteps),
                new LastCopyKept(),
                new IdsUnique(),
                new AccessEnds(),
                new ReportsAreTrue(),
                new CopiesEqual(),
                new TablesMatch(),
                new GroupsContinue(),
                new OnlyLostRecordsSaved(),
                new LagNotUnderstated());
    }
}
