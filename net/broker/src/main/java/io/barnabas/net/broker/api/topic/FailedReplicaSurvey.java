package io.barnabas.net.broker.api.topic;

import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.broker.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;

/** Adds to a DescribeLogDirs response what can still be read of the failed replicas in it; see {@link ReplicaRemains}. */
final class FailedReplicaSurvey {

    private FailedReplicaSurvey() {}

    /** Completes with the response when the logs have been read. */
    static CompletableFuture<DescribeLogDirsResponseData> addTo(DescribeLogDirsResponseData response, Broker broker) {
        List<CompletableFuture<Void>> surveys = new ArrayList<>();
        response.results().stream()
                .flatMap(directory -> directory.topics().stream())
                .forEach(topic -> topic.partitions().stream()
                        .filter(described ->
                                ReplicaCondition.of(described).failure().isPresent())
                        .forEach(described -> surveys.add(survey(broker, topic.name(), described))));
        return CompletableFuture.allOf(surveys.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
    }

    private static CompletableFuture<Void> survey(Broker broker, String topic, DescribeLogDirsPartition described) {
        return broker.image()
                .topic(topic)
                .flatMap(known -> broker.replica(known.id(), described.partitionIndex()))
                .map(replica -> broker.partitions()
                        .remains(replica.partitionId())
                        .thenAccept(read -> read.ifPresent(log -> ReplicaRemains.addTo(
                                described,
                                new ReplicaCondition.End(log.lastEpoch(), log.endOffset()),
                                log.lostOffsets()))))
                .orElse(CompletableFuture.completedFuture(null));
    }
}
