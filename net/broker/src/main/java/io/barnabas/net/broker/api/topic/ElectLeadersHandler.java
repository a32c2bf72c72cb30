package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.ReplicaChoice;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * ElectLeaders (KIP-460): transfers leadership to the preferred replicas, or recovers partitions that have lost the majority
 * of their replicas (unclean election).
 */
public final class ElectLeadersHandler implements ApiHandler<ElectLeadersRequestData, ElectLeadersResponseData> {

    /**
     * Orders partitions in sorted maps. {@link TopicPartition} has no order of its own, and hash maps are slow when many
     * names have one hash code.
     */
    static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private static final int FIRST_VERSION_WITH_TYPE = 1;

    private final Broker broker;
    private final PreferredElection preferred;
    private final UncleanElection unclean;

    public ElectLeadersHandler(Broker broker) {
        this.broker = broker;
        this.preferred = new PreferredElection(broker);
        this.unclean = new UncleanElection(broker);
    }

    @Override
    public CompletionStage<ElectLeadersResponseData> handle(RequestContext context, ElectLeadersRequestData request) {
        boolean all = request.topicPartitions() == null;
        Set<TopicPartition> wanted = all ? all() : named(request);
        byte type =
                context.apiVersion() < FIRST_VERSION_WITH_TYPE ? ElectionType.PREFERRED.value : request.electionType();
        CompletableFuture<Map<TopicPartition, ApiError>> results;
        if (type == ElectionType.PREFERRED.value) {
            results = preferred.elect(context, wanted, request.timeoutMs());
        } else if (type == ElectionType.UNCLEAN.value) {
            OptionalInt chosen = ReplicaChoice.of(request);
            if (chosen.isPresent() && wanted.size() > 1) {
                return refused();
            }
            results = unclean.elect(context, wanted, chosen, request.timeoutMs());
        } else {
            return refused();
        }
        return results.thenApply(outcomes -> response(outcomes, all));
    }

    private static CompletionStage<ElectLeadersResponseData> refused() {
        return CompletableFuture.completedFuture(
                new ElectLeadersResponseData().setErrorCode(Errors.INVALID_REQUEST.code()));
    }

    private static Set<TopicPartition> named(ElectLeadersRequestData request) {
        Set<TopicPartition> named = new TreeSet<>(BY_NAME);
        request.topicPartitions()
                .forEach(topic ->
                        topic.partitions().forEach(number -> named.add(new TopicPartition(topic.topic(), number))));
        return named;
    }

    private Set<TopicPartition> all() {
        Set<TopicPartition> all = new TreeSet<>(BY_NAME);
        Collection<TopicInfo> topics = broker.image().topics().values();
        topics.forEach(topic -> IntStream.range(0, topic.partitions().size())
                .forEach(number -> all.add(new TopicPartition(topic.name(), number))));
        return all;
    }

    /** Makes the response. A request for all partitions gets only those that needed an election. */
    private static ElectLeadersResponseData response(Map<TopicPartition, ApiError> outcomes, boolean all) {
        Map<String, ReplicaElectionResult> topics = new TreeMap<>();
        outcomes.forEach((partition, outcome) -> {
            if (!all || outcome.error() != Errors.ELECTION_NOT_NEEDED) {
                topics.computeIfAbsent(partition.topic(), name -> new ReplicaElectionResult().setTopic(name))
                        .partitionResult()
                        .add(new PartitionResult()
                                .setPartitionId(partition.partition())
                                .setErrorCode(outcome.error().code())
                                .setErrorMessage(outcome.isFailure() ? outcome.messageWithFallback() : null));
            }
        });
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        response.replicaElectionResults().addAll(topics.values());
        return response;
    }
}
