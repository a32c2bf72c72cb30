package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Compares the logs after the reverse. Of a compacted topic only the newest record of each key counts. */
final class LogsEqual implements RoundChecker {

    @Override
    public String promise() {
        return "both clusters have the same logs after the reverse";
    }

    @Override
    public void check(Round round, Findings findings) {
        Set<TopicPartition> partitions =
                new HashSet<>(round.readings().primary().partitions().keySet());
        partitions.addAll(round.readings().follower().partitions().keySet());
        for (TopicPartition partition : partitions) {
            List<Logs.Entry> primary = compared(round, round.readings().primary(), partition);
            List<Logs.Entry> follower = compared(round, round.readings().follower(), partition);
            findings.checked(primary.size());
            if (!primary.equals(follower)) {
                int same = 0;
                while (same < Math.min(primary.size(), follower.size())
                        && primary.get(same).equals(follower.get(same))) {
                    same++;
                }
                findings.broken(
                        round.says(partition + " differs after " + same + " records: the new primary has "
                                + text(primary, same) + ", the old source " + text(follower, same)),
                        Place.of(partition.toString()));
            }
        }
    }

    /** Leaves out the keys of the next round, whose records compaction may remove between the two readings. */
    private static List<Logs.Entry> compared(Round round, Logs logs, TopicPartition partition) {
        if (!logs.isCompacted(partition)) {
            return logs.of(partition);
        }
        return logs.newestByKey(partition).values().stream()
                .filter(entry -> entry.id().round() <= round.number())
                .sorted(Comparator.comparingLong(Logs.Entry::offset))
                .toList();
    }

    private static String text(List<Logs.Entry> entries, int index) {
        return index < entries.size() ? entries.get(index).toString() : "no more";
    }
}
