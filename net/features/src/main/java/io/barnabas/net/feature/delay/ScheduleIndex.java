package io.barnabas.net.feature.delay;

import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.feature.delay.rules.MemoryAccount;
import io.barnabas.net.feature.delay.rules.ScheduleState;

/** A {@link ScheduleState} with its files and its memory, and the log from which it is filled. For one thread at a time. */
record ScheduleIndex(SpillingStore store, MemoryAccount account, ScheduleState schedule, ScheduleLog log)
        implements AutoCloseable {

    /** @param takesOver whether delivered records are kept for a takeover */
    static ScheduleIndex empty(Scheduler.Shared shared, ScheduleTerm term, boolean takesOver) {
        ReplicaAccess broker = shared.broker();
        SpillingStore store = new SpillingStore(
                shared.directory().resolve(term.scheduleId().toString()),
                shared.memory(),
                broker.recordMemory().scheduleIndexes());
        MemoryAccount account = new MemoryAccount(broker.recordMemory().scheduled());
        ScheduleState schedule = new ScheduleState(store, term.partitions(), takesOver, account);
        return new ScheduleIndex(
                store,
                account,
                schedule,
                new ScheduleLog(term.replica(), broker.recordMemory(), broker.clock(), schedule));
    }

    @Override
    public void close() {
        account.close();
        store.close();
    }
}
