package io.barnabas.net.admin.report;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/**
 * The set-aside logs of a node, in a size that does not depend on their number. A DescribeLogDirs response has
 * it unless there are no such logs.
 *
 * @param partitions the names of the first few partitions, as a phrase
 * @param pausedCopies the same for the partitions whose new copy has no room beside these logs; empty if there are none
 */
public record SetAsideSummary(long count, long bytes, String partitions, String pausedCopies) {

    public static final SetAsideSummary NONE = new SetAsideSummary(0, 0, "", "");

    /** @param pausesCopy whether the new copy of a log's partition is paused */
    public static SetAsideSummary of(List<SetAsideLog> logs, Predicate<SetAsideLog> pausesCopy) {
        return new SetAsideSummary(
                logs.size(),
                logs.stream().mapToLong(SetAsideLog::sizeInBytes).sum(),
                partitionsOf(logs),
                partitionsOf(logs.stream().filter(pausesCopy).toList()));
    }

    private static String partitionsOf(List<SetAsideLog> logs) {
        return Words.some(logs.stream()
                .map(log -> log.topic() + ":" + log.partition())
                .distinct()
                .sorted()
                .toList());
    }

    /** Adds this to a response. */
    public void addTo(DescribeLogDirsResponseData response, int version) {
        if (count > 0 && version >= ReplicaCondition.FIRST_VERSION) {
            Tags.SET_ASIDE_NUMBERS.put(response, count, bytes);
            Tags.SET_ASIDE_PARTITIONS.put(response, partitions);
            if (!pausedCopies.isEmpty()) {
                Tags.PAUSED_COPIES.put(response, pausedCopies);
            }
        }
    }

    public static SetAsideSummary in(DescribeLogDirsResponseData response) {
        return Tags.SET_ASIDE_NUMBERS
                .numbers(response, 2)
                .map(numbers -> new SetAsideSummary(
                        numbers.get(0),
                        numbers.get(1),
                        Tags.SET_ASIDE_PARTITIONS.text(response).orElse(""),
                        Tags.PAUSED_COPIES.text(response).orElse("")))
                .orElse(NONE);
    }
}
