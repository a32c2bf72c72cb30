package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.RecordedHistory;
import io.barnabas.chaos.rules.history.Result;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Records the clients' operations and the faults in the order in which they happen. For any thread. */
public final class Recorder {

    private final LongSupplier nanoTime;
    private final Consumer<Event> events;
    private final Supplier<History> history;
    private long operations;
    private long faults;
    private int clients;

    /**
     * Keeps the history in memory, for short runs. An operation takes about 300 bytes.
     *
     * @param nanoTime a monotonic clock
     */
    public Recorder(LongSupplier nanoTime) {
        RecordedHistory kept = new RecordedHistory();
        this.nanoTime = nanoTime;
        this.events = kept::add;
        this.history = () -> kept;
    }

    /**
     * Keeps the history in a file.
     *
     * @param nanoTime a monotonic clock
     * @param journal used only by this recorder; the caller closes it
     */
    public Recorder(LongSupplier nanoTime, Journal journal) {
        this(nanoTime, journal, event -> {});
    }

    /**
     * Keeps the history in a file, and passes each event to a watcher as it is written.
     *
     * @param watcher called synchronously, by one thread at a time
     */
    public Recorder(LongSupplier nanoTime, Journal journal, Consumer<Event> watcher) {
        this.nanoTime = nanoTime;
        this.events = event -> {
            journal.add(event);
            watcher.accept(event);
        };
        this.history = journal::history;
    }

    /** Records the start of the run, before any other event. */
    public synchronized void started(String scenario, long seed, int nodes, long wallClockMs) {
        events.accept(new Event.RunStarted(nanoTime.getAsLong(), scenario, seed, nodes, wallClockMs));
    }

    /** Records the rules by which a topic's records may be removed, before its first record. */
    public synchronized void declared(String topic, boolean compacted, boolean trimmed) {
        events.accept(new Event.TopicDeclared(nanoTime.getAsLong(), topic, compacted, trimmed));
    }

    /** Returns the number of a new client. */
    public synchronized int newClient() {
        return ++clients;
    }

    /**
     * Records the start of an operation. Must be called before the client sends its request.
     *
     * @return the operation's number
     */
    public synchronized long invoked(int client, Call call) {
        long operation = ++operations;
        events.accept(new Event.Invocation(nanoTime.getAsLong(), operation, client, call));
        return operation;
    }

    /** Records that a client has received a response, or has stopped waiting. */
    public synchronized void completed(long operation, Result result) {
        events.accept(new Event.Completion(nanoTime.getAsLong(), operation, result));
    }

    /** Records the start of a scenario's turn. An empty name means that no more faults follow. */
    public synchronized void turnBegins(String scenario) {
        events.accept(new Event.TurnBegin(nanoTime.getAsLong(), scenario));
    }

    /**
     * Records a fault that is about to be injected.
     *
     * @return its number
     */
    public synchronized long faultBegins(String kind, List<String> targets) {
        long fault = ++faults;
        events.accept(new Event.FaultBegin(nanoTime.getAsLong(), fault, kind, targets));
        return fault;
    }

    /** Records the end of a fault. */
    public synchronized void faultEnds(long fault) {
        events.accept(new Event.FaultEnd(nanoTime.getAsLong(), fault));
    }

    /** Records an observation. */
    public synchronized void note(Fact fact) {
        events.accept(new Event.Noted(nanoTime.getAsLong(), fact));
    }

    /** Returns all recorded events. Valid after all recording has stopped. */
    public synchronized History history() {
        return history.get();
    }
}
