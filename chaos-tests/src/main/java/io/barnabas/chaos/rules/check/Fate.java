package io.barnabas.chaos.rules.check;

/** The state of an acknowledged record, according to the final readings of its partition. */
enum Fate {
    /** Every final reader saw it at its acknowledged offset. */
    KEPT,
    /** Retention or compaction removed it, on a topic that allows this. */
    GONE_BY_RULE,
    /** A final reader passed its offset without seeing it, or found that the log ends before it. */
    LOST,
    /** There is no final reading, or one did not cover its offset. */
    UNREAD;

    /** Returns the worst state that any final reading shows. */
    static Fate of(PartitionRecords partition, long offset, int send) {
        Fate fate = KEPT;
        boolean read = false;
        for (FinalReading reading : partition.finalReadings()) {
            read = true;
            Fate here = of(partition, offset, send, reading);
            if (here == LOST) {
                return LOST;
            }
            fate = here == KEPT ? fate : here;
        }
        return read ? fate : UNREAD;
    }

    /** Returns the state that one final reading shows. */
    static Fate of(PartitionRecords partition, long offset, int send, FinalReading reading) {
        if (reading.has(offset)) {
            return KEPT;
        }
        if (offset < reading.start()) {
            return partition.isTrimmed() ? GONE_BY_RULE : LOST;
        }
        if (partition.isCompacted() && partition.isSuperseded(offset, send)) {
            return GONE_BY_RULE;
        }
        if (offset >= reading.next() && reading.next() < reading.highWatermark()) {
            return UNREAD;
        }
        return offset < reading.first() ? UNREAD : LOST;
    }

    /** Returns a message that explains why some records cannot be checked. */
    static String whyUnread(PartitionRecords partition, long records) {
        String what = partition.partition() + ": cannot check " + records + " acknowledged records, ";
        for (FinalReading reading : partition.finalReadings()) {
            if (!reading.gap().isEmpty()) {
                return what + reading.gap();
            }
        }
        return what + "nobody read the partition at the end of the run";
    }

    /** Returns a message that explains why a record counts as lost. */
    static String why(PartitionRecords partition, long offset, int send) {
        for (FinalReading reading : partition.finalReadings()) {
            if (of(partition, offset, send, reading) == LOST) {
                if (offset < reading.start()) {
                    return "the log begins at " + reading.start() + " though the topic is not trimmed, says " + reading;
                }
                if (offset >= reading.next()) {
                    return "the log ends before it, says " + reading;
                }
                return "it is missing in " + reading;
            }
        }
        return "";
    }
}
