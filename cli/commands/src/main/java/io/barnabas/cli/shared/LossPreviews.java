package io.barnabas.cli.shared;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.LossMessages.Action;
import io.barnabas.net.admin.message.LossMessages.Preview;
import io.barnabas.net.admin.message.LossMessages.Query;
import io.barnabas.net.admin.message.LossMessages.Selection;
import io.barnabas.net.admin.message.OffsetTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Asks a node what a trim, a deletion or a reset would do. A command also works without an answer, and says so. */
public record LossPreviews(ClusterClient cluster, Admin admin) {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Returns a selection for each partition and its offset. */
    public static List<Selection> at(Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(PartitionRef.ORDER))
                .map(one -> new Selection(
                        one.getKey().topic(), one.getKey().partition(), OffsetTarget.offset(one.getValue())))
                .toList();
    }

    /**
     * Returns the first answer of a node. During an upgrade, only some of them know the request.
     *
     * @param summary the sentence that is shown if no node answers
     * @throws CommandFailedException if the action would be refused
     */
    public Preview ask(Query query, String summary) {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        String reason = "no node is live";
        for (Node node : cluster.get(admin.describeCluster().nodes())) {
            try {
                Preview preview = AdminApiClient.send(cluster, node, AdminApis.LOSS_PREVIEW, query, TIMEOUT);
                if (preview.refusal() instanceof String refusal) {
                    throw new CommandFailedException(refusal);
                }
                return preview;
            } catch (AdminException e) {
                reason = e.isUnsupported() ? "it runs Apache Kafka or an earlier release" : e.reason();
            } catch (IOException e) {
                reason = Failures.line(e);
            }
            if (System.nanoTime() - deadlineNs > 0) {
                break;
            }
        }
        return new Preview(
                null,
                true,
                List.of(summary, "The cluster cannot say what is lost and what remains: " + reason + "."),
                List.of());
    }

    /** @param erases whether the replicas are erased at once */
    public String describeDeletion(String topic, boolean erases) {
        return describe(
                new Query(
                        erases ? Action.ERASE_TOPIC : Action.DELETE_TOPIC,
                        null,
                        List.of(new Selection(topic, null, null))),
                "This deletes topic " + topic + " with all its records.");
    }

    /** Returns the sentences of {@link #ask} as one paragraph. */
    public String describe(Query query, String summary) {
        return String.join(" ", ask(query, summary).sentences());
    }
}
