package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.Tags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/**
 * The records of one partition that a share group has given up, and that cannot be written to its dead letter topic. The leader
 * reports them as JSON in a tagged field (KIP-482) of a DescribeLogDirs response.
 *
 * @param offset the first of the records
 * @param destination the dead letter topic
 */
public record DeadLetterCondition(
        String group, String topic, int partition, long offset, long records, String destination, String reason) {

    private static final int MAX_REPORTED = 20;

    /** Adds the first few conditions of a node to a response. */
    public static void addTo(
            DescribeLogDirsResponseData response, Collection<DeadLetterCondition> conditions, int version) {
        if (!conditions.isEmpty() && version >= ReplicaCondition.FIRST_VERSION) {
            List<DeadLetterCondition> first = conditions.stream()
                    .sorted(Comparator.comparingInt(DeadLetterCondition::partition)
                            .thenComparing(DeadLetterCondition::topic)
                            .thenComparing(DeadLetterCondition::group))
                    .limit(MAX_REPORTED)
                    .toList();
            Tags.DEAD_LETTERS.put(response, ReportJson.write(first));
        }
    }

    public static List<DeadLetterCondition> in(DescribeLogDirsResponseData response) {
        String json = Tags.DEAD_LETTERS.text(response).orElse("[]");
        try {
            return List.of(ReportJson.read(json, DeadLetterCondition[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
