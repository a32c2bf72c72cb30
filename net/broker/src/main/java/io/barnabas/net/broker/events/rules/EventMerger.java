package io.barnabas.net.broker.events.rules;

import io.barnabas.net.admin.message.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Joins events with the same text, cause and user into one, whichever nodes have recorded them. */
public final class EventMerger {

    /** An event continues one that has ended less than this long before. */
    private static final long GAP_MS = 30_000;

    /** Without this limit, something that happens all the time would be one event at the far end of the history. */
    private static final long LONGEST_MS = 3_600_000;

    private final List<Event> joined = new ArrayList<>();

    /** The positions of the events that the next ones may continue. */
    private final Map<List<?>, Integer> open = new HashMap<>();

    /** @param events the oldest first */
    public static List<Event> of(List<Event> events) {
        EventMerger timeline = new EventMerger();
        events.forEach(timeline::add);
        return timeline.events();
    }

    public void add(Event event) {
        // Elections and moves with different causes go on side by side. For the rest, the order matters: on, off and on
        // again.
        List<?> lane = event.kind() == Event.Kind.ELECTION || event.kind() == Event.Kind.MOVE
                ? subject(event)
                : List.of(event.kind());
        Integer at = open.get(lane);
        if (at != null && continues(joined.get(at), event)) {
            joined.set(at, joined.get(at).plus(event));
        } else {
            open.put(lane, joined.size());
            joined.add(event);
        }
    }

    private static boolean continues(Event earlier, Event later) {
        return subject(earlier).equals(subject(later))
                && later.timeMs() - earlier.lastMs() < GAP_MS
                && later.timeMs() - earlier.timeMs() < LONGEST_MS;
    }

    private static List<?> subject(Event event) {
        return List.of(event.kind(), event.text(), event.cause(), Optional.ofNullable(event.user()));
    }

    public List<Event> events() {
        return List.copyOf(joined);
    }

    public int size() {
        return joined.size();
    }
}
