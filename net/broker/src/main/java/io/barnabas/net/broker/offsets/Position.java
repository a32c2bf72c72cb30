package io.barnabas.net.broker.offsets;

/** An offset in a partition of the view. */
record Position(int partition, long offset) implements Comparable<Position> {

    @Override
    public int compareTo(Position other) {
        return partition == other.partition
                ? Long.compare(offset, other.offset)
                : Integer.compare(partition, other.partition);
    }
}
