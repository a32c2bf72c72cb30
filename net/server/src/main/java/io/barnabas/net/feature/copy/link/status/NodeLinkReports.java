package io.barnabas.net.feature.copy.link.status;

import static io.barnabas.net.feature.copy.link.report.PartitionReport.UNKNOWN;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.feature.copy.link.report.PartitionReport;
import io.barnabas.net.feature.copy.link.status.rules.NodeLinkReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Makes and carries a {@link NodeLinkReport}. It is asked for by a DescribeLogDirs request without topics and with the id of
 * the link in the tagged field 10080 (KIP-482), and comes as JSON in the same field of the response.
 */
public final class NodeLinkReports {

    static final short VERSION = ReplicaCondition.FIRST_VERSION;

    private static final int TAG = 10_080;

    private NodeLinkReports() {}

    static DescribeLogDirsRequestData request(Link link) {
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        new TaggedFields(request.unknownTaggedFields())
                .add(TAG, link.id().getMostSignificantBits(), link.id().getLeastSignificantBits());
        return request;
    }

    /** Returns the id of the link that a request asks about, if it asks about one. */
    public static Optional<UUID> linkIn(DescribeLogDirsRequestData request) {
        return new TaggedFields(request.unknownTaggedFields())
                .numbers(TAG, 2)
                .map(id -> new UUID(id.get(0), id.get(1)));
    }

    /** Reads a report; empty when the node does not know the link. */
    static Optional<NodeLinkReport> in(ApiMessage response) {
        return new TaggedFields(response.unknownTaggedFields()).text(TAG).map(json -> {
            try {
                return ReportJson.read(json, NodeLinkReport.class);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Returns the response with this node's report. It visits all mirror partitions, and must not run on an event loop. */
    public static DescribeLogDirsResponseData answer(Broker broker, UUID linkId) {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        MetadataImage image = broker.quorum().image();
        image.links()
                .withId(linkId)
                .map(link -> new NodeLinkReport(
                        partitions(broker, image, link),
                        broker.linkReporters().sync(link.name()).orElse(null)))
                .ifPresent(
                        report -> new TaggedFields(response.unknownTaggedFields()).add(TAG, ReportJson.write(report)));
        return response;
    }

    /** Returns the fetchers' reports, and the ends of the led partitions that nothing fetches, as in a paused link. */
    private static List<PartitionReport> partitions(Broker broker, MetadataImage image, Link link) {
        List<PartitionReport> reports = new ArrayList<>(broker.linkReporters().partitions(link.name()));
        Map<UUID, Set<Integer>> fetched = reports.stream()
                .collect(Collectors.groupingBy(
                        PartitionReport::topicId, Collectors.mapping(PartitionReport::partition, Collectors.toSet())));
        for (UUID id : link.mirrors().keySet()) {
            for (PartitionInfo partition :
                    image.topic(id).map(TopicInfo::partitions).orElse(List.of())) {
                if (!fetched.getOrDefault(id, Set.of()).contains(partition.partition())) {
                    broker.replica(id, partition.partition())
                            .filter(replica -> replica.leadership().local())
                            .ifPresent(replica -> reports.add(withoutSource(id, replica)));
                }
            }
        }
        return reports;
    }

    private static PartitionReport withoutSource(UUID topicId, PartitionReplica replica) {
        return new PartitionReport(
                topicId,
                replica.partition(),
                replica.leadership().epoch(),
                replica.currentHighWatermark().orElse(UNKNOWN),
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                null);
    }
}
