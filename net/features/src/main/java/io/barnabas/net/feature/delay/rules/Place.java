package io.barnabas.net.feature.delay.rules;

/** The place of a record in the order of delivery: by time, and then in the order of the schedule's log. */
public record Place(long timeMs, long id) implements Comparable<Place> {

    /** Comes before all records. */
    public static final Place FIRST = new Place(Long.MIN_VALUE, -1);

    /** Comes after all records. */
    static final Place LAST = new Place(Long.MAX_VALUE, Long.MAX_VALUE);

    @Override
    public int compareTo(Place other) {
        return timeMs != other.timeMs ? Long.compare(timeMs, other.timeMs) : Long.compare(id, other.id);
    }
}
