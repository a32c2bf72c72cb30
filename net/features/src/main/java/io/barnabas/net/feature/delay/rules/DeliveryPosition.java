package io.barnabas.net.feature.delay.rules;

/** The place of a record in the order of delivery: by time, and then in the order of the schedule's log. */
public record DeliveryPosition(long timeMs, long id) implements Comparable<DeliveryPosition> {

    /** Comes before all records. */
    public static final DeliveryPosition FIRST = new DeliveryPosition(Long.MIN_VALUE, -1);

    /** Comes after all records. */
    static final DeliveryPosition LAST = new DeliveryPosition(Long.MAX_VALUE, Long.MAX_VALUE);

    @Override
    public int compareTo(DeliveryPosition other) {
        return timeMs != other.timeMs ? Long.compare(timeMs, other.timeMs) : Long.compare(id, other.id);
    }
}
