package io.barnabas.net.feature.delay;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.feature.delay.rules.MemoryAccount;
import io.barnabas.net.feature.delay.rules.Schedule;
import java.io.IOException;

/** A {@link Schedule} with its files and its memory, and the log from which it is filled. For one thread at a time. */
record ScheduleIndex(RocksStore store, MemoryAccount account, Schedule schedule, ScheduleLog log)
        implements AutoCloseable {

    /** @param takesOver whether delivered records are kept for a takeover */
    static ScheduleIndex empty(Scheduler.Shared shared, Term term, boolean takesOver) throws IOException {
        Broker broker = shared.broker();
        RocksStore store =
                new RocksStore(shared.directory().resolve(term.scheduleId().toString()), shared.memory());
        MemoryAccount account = new MemoryAccount(broker.recordMemory().scheduled());
        Schedule schedule = new Schedule(store, term.partitions(), takesOver, account);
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
