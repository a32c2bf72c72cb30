package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Checks the responses to ListOffsets by timestamp, which must name the first record whose timestamp is at least the
 * requested one. The final reading is the reference: records are only appended and removed, so a record that it has
 * below the returned offset was in the log at the time of the response. Therefore:
 *
 * <ul>
 *   <li>the returned record, if it was read, has the returned timestamp, which is at least the requested one;
 *   <li>every record of the final log below the returned offset is older than requested;
 *   <li>when no record was found, every record of the final log below the previously known end is older than requested;
 *   <li>the returned offset is below the end of the final log.
 * </ul>
 */
final class TimestampAnswers {

    /**
     * A request with its response.
     *
     * @param timestamp the requested timestamp, in milliseconds
     * @param knownEnd the end offset that the log was known to have reached before the request
     */
    record Question(Operation operation, long timestamp, Answer.FoundOffset found, long knownEnd) {}

    private final PartitionRecords partition;
    private final List<long[]> youngest = new ArrayList<>();

    TimestampAnswers(PartitionRecords partition) {
        this.partition = partition;
    }

    void judge(List<Question> questions, Findings findings) {
        TopicPartition name = partition.partition();
        FinalReading reading = null;
        for (FinalReading candidate : partition.finalReadings()) {
            if (candidate.gap().isEmpty()) {
                reading = candidate;
            }
        }
        if (reading == null) {
            findings.undecided(name + ": cannot check " + questions.size()
                    + " answers by timestamp, nobody read the whole partition at the end of the run");
            return;
        }
        rememberYoungest(reading);
        for (Question question : questions) {
            String wrong = wrong(question, reading);
            if (!wrong.isEmpty()) {
                long offset = question.found().offset();
                findings.broken(
                        name + " was asked for timestamp " + question.timestamp() + " and answered "
                                + (offset < 0 ? "that there is none" : "offset " + offset) + ", but " + wrong,
                        Place.of(name, offset),
                        question.operation().events());
            }
        }
    }

    /** Keeps the offset and timestamp of each record of the final log that is newer than all before it. Both ascend. */
    private void rememberYoungest(FinalReading reading) {
        partition.read().forEach((offset, entry) -> {
            long timestamp = partition.timestamp(offset);
            if (reading.has(offset) && (youngest.isEmpty() || timestamp > youngest.getLast()[1])) {
                youngest.add(new long[] {offset, timestamp});
            }
        });
    }

    private String wrong(Question question, FinalReading reading) {
        long answer = question.found().offset();
        long told = question.found().timestamp();
        long below = answer < 0 ? question.knownEnd() : answer;
        long[] first = firstFrom(question.timestamp());
        if (first != null && first[0] < below) {
            return "offset " + first[0] + " has timestamp " + first[1];
        }
        if (answer < 0) {
            return "";
        }
        if (told >= 0 && told < question.timestamp()) {
            return "its timestamp " + told + " is older";
        }
        if (answer >= reading.next()) {
            return "the log ends at " + reading.next();
        }
        if (partition.read().get(answer) != 0) {
            long read = partition.timestamp(answer);
            if (read < question.timestamp() || told >= 0 && told != read) {
                return "the record there has timestamp " + read + (told >= 0 ? ", not " + told : "");
            }
        }
        return "";
    }

    /** Returns the first record of the final log with at least this timestamp; null when there is none. */
    private long @Nullable [] firstFrom(long timestamp) {
        int low = 0;
        int high = youngest.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (youngest.get(middle)[1] >= timestamp) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low < youngest.size() ? youngest.get(low) : null;
    }
}
