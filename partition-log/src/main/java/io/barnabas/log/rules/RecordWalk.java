package io.barnabas.log.rules;

import io.barnabas.log.rules.BatchCheck.Invalid;
import io.barnabas.log.rules.BatchCheck.Reason;
import io.barnabas.log.rules.BatchCheck.RecordFault;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.util.ArrayList;
import java.util.List;

/** The result of checking the records of a client's batch one by one. */
sealed interface RecordWalk {

    /** The most records at fault that are reported; a batch that is wrong throughout is not worth more. */
    int MOST_FAULTS = 100;

    /**
     * All records may be stored.
     *
     * @param maxTimestamp the largest timestamp, in milliseconds, -1 when no record has one
     */
    record Passed(long maxTimestamp) implements RecordWalk {}

    /** Some records may not be stored. */
    record Refused(Invalid invalid) implements RecordWalk {}

    /**
     * Checks all records of a producer's batch.
     *
     * @param records a batch at its beginning, whose header {@link BatchRules} have accepted
     * @param maxBytes size of the largest record that is accepted
     * @param keysNeeded whether every record must have a key, as in a compacted topic
     */
    static RecordWalk of(
            RecordStream records, int maxBytes, boolean keysNeeded, TimestampRange times, RecordInspector inspector)
            throws UnreadableRecordsException {
        List<RecordFault> faults = new ArrayList<>();
        boolean timely = true;
        long newest = -1;
        while (records.next()) {
            int index = records.index();
            if (records.offsetDelta() != index) {
                return new Refused(new Invalid(
                        Reason.INVALID,
                        "record " + index + " has offset " + records.offsetDelta()
                                + " in its batch; offsets must count from 0"));
            }
            long timestamp = records.timestamp();
            if (records.length() > maxBytes) {
                return new Refused(new Invalid(
                        Reason.INVALID,
                        "record " + index + " decompresses to " + records.length()
                                + " bytes, but max.decompressed.message.bytes allows " + maxBytes));
            }
            inspector.inspect(records);
            if (keysNeeded && !records.hasKey()) {
                add(faults, index, "Compacted topic cannot accept message without key");
            } else if (!times.holds(timestamp)) {
                timely = false;
                add(faults, index, "timestamp " + timestamp + " is out of range; " + times.sentence());
            }
            newest = Math.max(newest, timestamp);
        }
        return faults.isEmpty() ? new Passed(newest) : refused(faults, timely);
    }

    /** Checks records copied from another log, which may have gaps between them and any timestamp. */
    static RecordWalk ofCopied(RecordStream records, BatchHeader header) throws UnreadableRecordsException {
        int last = -1;
        while (records.next()) {
            if (records.offsetDelta() <= last || records.offsetDelta() > header.lastOffsetDelta()) {
                return new Refused(new Invalid(
                        Reason.INVALID,
                        "record " + records.index() + " has offset " + records.offsetDelta()
                                + " in its batch; expected an offset above " + last + " and below "
                                + (header.lastOffsetDelta() + 1L)));
            }
            last = records.offsetDelta();
        }
        return new Passed(header.maxTimestamp());
    }

    private static void add(List<RecordFault> faults, int index, String message) {
        if (faults.size() < MOST_FAULTS) {
            faults.add(new RecordFault(index, message));
        }
    }

    private static Refused refused(List<RecordFault> faults, boolean timely) {
        RecordFault first = faults.getFirst();
        return new Refused(new Invalid(
                timely ? Reason.INVALID : Reason.INVALID_TIMESTAMP,
                "records were rejected; the first is record " + first.index() + " of the batch: " + first.message(),
                List.copyOf(faults)));
    }
}
