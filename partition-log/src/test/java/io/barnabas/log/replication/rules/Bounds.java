package io.barnabas.log.replication.rules;

/**
 * The bounds of the search.
 *
 * @param members how many of the replicas are members at first; the others are learners
 * @param generations how often the members change, and one
 * @param trims how often clients give up records
 */
record Bounds(int replicas, int members, int epochs, int records, int generations, int trims) {

    /** Replicas whose members never change. */
    static Bounds fixed(int replicas, int epochs, int records, int trims) {
        return new Bounds(replicas, replicas, epochs, records, 1, trims);
    }
}
