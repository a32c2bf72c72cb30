package io.barnabas.net.broker.events;

import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.events.rules.EventMerger;
import io.barnabas.net.broker.gossip.rules.SharedEntries;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The events that this node knows, its own and those of other nodes. For any thread; recording never waits for a disk or a node. */
public final class EventLog {

    /** The number of events that are kept of each kind. */
    public static final int MOST_OF_A_KIND = 1_000;

    private final SharedEntries<Event> entries = new SharedEntries<>(MOST_OF_A_KIND);
    private final String idPrefix;
    private final LongSupplier clockMs;
    private final AuditQueue audit;
    private long recorded;

    /** The events of the last moment, which are joined before they take room in the history. */
    private EventMerger recent = new EventMerger();

    public EventLog(int nodeId, LongSupplier clockMs) {
        this.idPrefix =
                nodeId + "-" + Long.toHexString(ThreadLocalRandom.current().nextLong()) + "-";
        this.clockMs = clockMs;
        this.audit = new AuditQueue(nodeId, clockMs);
    }

    public synchronized void record(Event event) {
        // Ids decide the order within a millisecond, so they all have one length.
        recent.add(event.recorded(idPrefix + HexFormat.of().toHexDigits(++recorded, 10), clockMs.getAsLong()));
        if (recent.size() >= MOST_OF_A_KIND) {
            publish();
        }
    }

    /** Adds the recorded events to the {@link #entries}. */
    public synchronized void publish() {
        recent.events().forEach(entries::add);
        recent = new EventMerger();
    }

    /** Returns the kinds that have no room left, and no event from before a time. */
    public List<Event.Kind> overflowingSince(long timeMs) {
        return entries.all().stream()
                .collect(Collectors.groupingBy(Event::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(kept -> kept.size() >= MOST_OF_A_KIND && kept.getFirst().timeMs() > timeMs)
                .map(kept -> kept.getFirst().kind())
                .toList();
    }

    /** The changes of users, for the audit trail. */
    public AuditQueue audit() {
        return audit;
    }

    public SharedEntries<Event> entries() {
        return entries;
    }
}
