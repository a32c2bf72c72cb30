package io.barnabas.net.feature.copy.link.status;

import static io.barnabas.net.admin.message.link.PartitionReport.UNKNOWN;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.link.NodeLinkReport;
import io.barnabas.net.admin.message.link.PartitionReport;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.feature.copy.link.report.LinkReporters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Makes this node's {@link NodeLinkReport}. */
public final class NodeLinkReports {

    private NodeLinkReports() {}

    /**
     * Returns the report; empty if this node does not know the link. It reads all mirror partitions, and must not run
     * on an event loop.
     */
    public static Optional<NodeLinkReport> of(ReplicaAccess broker, LinkReporters reporters, UUID linkId) {
        MetadataImage image = broker.image();
        return image.links()
                .withId(linkId)
                .map(link -> new NodeLinkReport(
                        partitions(broker, reporters, image, link),
                        reporters.sync(link.name()).orElse(null),
                        reporters.catchUp(link.name())));
    }

    /** Returns the fetchers' reports, and the ends of the led partitions that nothing fetches, as in a paused link. */
    private static List<PartitionReport> partitions(
            ReplicaAccess broker, LinkReporters reporters, MetadataImage image, Link link) {
        List<PartitionReport> reports = new ArrayList<>(reporters.partitions(link.name()));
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
