package io.barnabas.net.admin.report;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.common.text.Words;
import java.util.List;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/**
 * The set-aside logs of a node, in a size that does not depend on their number. A DescribeLogDirs response has the numbers in
 * the tagged field 10113 and the text in 10114, unless there are no such logs.
 *
 * @param partitions the names of the first few partitions, as a phrase
 */
public record SetAsideSummary(long count, long bytes, String partitions) {

    public static final SetAsideSummary NONE = new SetAsideSummary(0, 0, "");

    private static final int NUMBERS_TAG = 10_113;
    private static final int PARTITIONS_TAG = 10_114;

    public static SetAsideSummary of(List<SetAsideLog> logs) {
        return new SetAsideSummary(
                logs.size(),
                logs.stream().mapToLong(SetAsideLog::sizeInBytes).sum(),
                Words.some(logs.stream()
                        .map(log -> log.topic() + ":" + log.partition())
                        .distinct()
                        .sorted()
                        .toList()));
    }

    /** Adds this to a response, after its other tagged fields. */
    public void addTo(DescribeLogDirsResponseData response, int version) {
        if (count > 0 && version >= ReplicaCondition.FIRST_VERSION) {
            TaggedFields fields = new TaggedFields(response.unknownTaggedFields());
            fields.add(NUMBERS_TAG, count, bytes);
            fields.add(PARTITIONS_TAG, partitions);
        }
    }

    public static SetAsideSummary in(DescribeLogDirsResponseData response) {
        TaggedFields fields = new TaggedFields(response.unknownTaggedFields());
        return fields.numbers(NUMBERS_TAG, 2)
                .map(numbers -> new SetAsideSummary(
                        numbers.get(0),
                        numbers.get(1),
                        fields.text(PARTITIONS_TAG).orElse("")))
                .orElse(NONE);
    }
}
