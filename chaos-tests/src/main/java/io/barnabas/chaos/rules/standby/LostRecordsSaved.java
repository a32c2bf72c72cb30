package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the reverse saves the records that it removes, and no others. A reported end may be too low, so a record
 * beyond it may be on the new primary instead. {@link RoundHistories} shows a record that was saved twice.
 */
final class LostRecordsSaved implements RoundChecker {

    private boolean anyLost;

    @Override
    public String promise() {
        return "each acknowledged record beyond the reported end is in lost.TOPIC";
    }

    @Override
    public void check(Round round, Findings findings) {
        Map<RecordId, String> saved = new HashMap<>();
        round.readings()
                .lost()
                .partitions()
                .forEach((partition, entries) -> entries.forEach(entry -> saved.put(entry.id(), partition.topic())));
        RecordLookup primary = new RecordLookup(round.readings().primary());
        for (Write write : round.committed()) {
            boolean isSaved = write.partition().topic().equals(saved.get(write.id()));
            boolean isKept = primary.keeps(write);
            Place place = Place.of(write.partition(), write.offset());
            if (write.offset() >= round.fork(write.partition()) && !isKept) {
                anyLost = true;
                findings.checked();
                if (!isSaved && !round.isReplacedBeyondFork(write)) {
                    findings.broken(
                            round.says(write + " is neither on the new primary nor among the lost records"), place);
                }
            } else if (isSaved && isKept && !round.readings().primary().isCompacted(write.partition())) {
                findings.broken(round.says(write + " is among the lost records, but the new primary has it"), place);
            }
        }
    }

    @Override
    public Optional<String> undecided() {
        return anyLost ? Optional.empty() : Optional.of("no failover lost an acknowledged record");
    }
}
