package io.barnabas.net.broker.events;

import io.barnabas.net.admin.message.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records when a lasting problem, such as a full disk, begins, changes or ends. For one thread at a time. */
public final class Conditions {

    private final EventLog log;
    private final Event.Kind kind;
    private final Map<String, String> states = new HashMap<>();

    public Conditions(EventLog log, Event.Kind kind) {
        this.log = log;
        this.kind = kind;
    }

    /** Notes that a subject such as "Link dr" is in a state such as "is paused". The cause may change without a new event. */
    public void troubled(String subject, String state, String cause) {
        if (!state.equals(states.put(subject, state))) {
            log.record(Event.of(kind, subject + " " + state, List.of(), cause));
        }
    }

    /** Notes that a subject has no problem; this is an event only if it had one. */
    public void well(String subject, String state) {
        if (states.remove(subject) != null) {
            log.record(Event.of(kind, subject + " " + state, List.of(), ""));
        }
    }

    /** Forgets the subjects that no longer exist. */
    public void retain(Set<String> subjects) {
        states.keySet().retainAll(subjects);
    }
}
