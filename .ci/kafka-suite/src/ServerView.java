import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.mockito.MockMakers;
import org.mockito.Mockito;
import org.mockito.invocation.InvocationOnMock;
import org.mockito.stubbing.Answer;

/**
 * A stand-in for the objects of a broker in the test's own JVM. Kafka's helpers ask those for ports, settings and whether a
 * topic has arrived; this asks the node by a Metadata request. Any other call fails the test.
 */
record ServerView(Nodes nodes, int id) implements Answer<Object> {

    <T> T as(Class<T> type) {
        return Mockito.mock(
                type,
                Mockito.withSettings().mockMaker(MockMakers.SUBCLASS).stubOnly().defaultAnswer(this));
    }

    @Override
    public Object answer(InvocationOnMock call) throws IOException {
        return switch (call.getMethod().getName()) {
            case "socketServer",
                    "metadataCache",
                    "groupCoordinator",
                    "controller",
                    "raftManager",
                    "raftLog",
                    "sharedServer",
                    "loader" -> as(call.getMethod().getReturnType());
            case "config" -> KafkaConfig.fromProps(nodes.settings(id), false);
            case "boundPort" -> nodes.port(id);
            case "isShutdown" -> false;
            case "numPartitions" -> partitions(call.getArgument(0)).map(Map::size);
            case "getLeaderAndIsr" -> partitions(call.getArgument(0)).map(all -> all.get(call.<Integer>getArgument(1)));
            case "findAllTopicIds" ->
                CompletableFuture.completedFuture(nodes.metadata(id).topics().stream()
                        .collect(Collectors.toMap(topic -> topic.name(), topic -> topic.topicId())));
            case "groupMetadataTopicConfigs" -> Map.of("cleanup.policy", "compact");
            // Offsets in the metadata log, which helpers compare after they have waited for a topic.
            case "endOffset" -> new LogOffsetMetadata(0);
            case "lastAppliedOffset" -> 0L;
            case "toString" -> "node " + id;
            default -> throw new UnsupportedOperationException("needs a broker in this JVM: " + call.getMethod());
        };
    }

    /** Returns the partitions of a topic, once the node knows a leader of each. */
    private Optional<Map<Integer, LeaderAndIsr>> partitions(String name) throws IOException {
        if (nodes.product() == Nodes.Product.BARNABAS && Topic.isInternal(name)) {
            return Optional.of(Map.of(0, new LeaderAndIsr(id, List.of(id))));
        }
        return Optional.ofNullable(nodes.metadata(id).topics().find(name))
                .filter(topic -> topic.partitions().stream().allMatch(one -> one.leaderId() >= 0))
                .map(topic -> topic.partitions().stream()
                        .collect(Collectors.toMap(
                                one -> one.partitionIndex(), one -> new LeaderAndIsr(one.leaderId(), one.isrNodes()))));
    }
}
