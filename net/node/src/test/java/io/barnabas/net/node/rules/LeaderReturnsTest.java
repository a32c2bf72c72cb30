package io.barnabas.net.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.ElectedLeader;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 leads 100 partitions that prefer node 2, and keeps them when their turn comes. */
class LeaderReturnsTest {

    private static final UUID TOPIC = new UUID(2, 2);
    private static final int PARTITIONS = 100;
    private static final Duration STEP = Duration.ofMillis(250);

    private final FakeQuorum quorum = new FakeQuorum();
    private LeaderReturns returns = new LeaderReturns(1, Duration.ofSeconds(300), 0);
    private long nowNs;

    @BeforeEach
    void lead() {
        quorum.apply(new MetadataCommand.InitClusterAtLevel("cluster", FeatureLevels.PREVIOUS));
        List.of(1, 2, 3).forEach(this::start);
        quorum.apply(new MetadataCommand.CreateTopic(
                TOPIC, "orders", -1, -1, Collections.nCopies(PARTITIONS, List.of(2, 1, 3)), Map.of()));
        quorum.apply(new MetadataCommand.LeadersElected(IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new ElectedLeader(TOPIC, number, 1, 0))
                .toList()));
    }

    private void start(int node) {
        long before = quorum.image().node(node).map(NodeInfo::epoch).orElse(-1L);
        quorum.apply(new MetadataCommand.RegisterNode(
                "cluster",
                node,
                new UUID(node, nowNs),
                List.of(new Endpoint("PLAINTEXT", "node" + node, 9092)),
                "node" + node + ":9093",
                "node" + node + ":9094",
                Optional.empty(),
                new UUID(0, 0)));
        assertThat(quorum.image().node(node).orElseThrow().epoch()).isGreaterThan(before);
    }

    private List<UUID> until(long second) {
        List<UUID> due = new ArrayList<>();
        while (nowNs < Duration.ofSeconds(second).toNanos()) {
            nowNs += STEP.toNanos();
            due.addAll(returns.due(quorum.image(), nowNs));
        }
        return due;
    }

    @Test
    void aFewPartitionsReturnFirst() {
        assertThat(until(299)).isEmpty();
        assertThat(until(300)).hasSize(1);
        assertThat(until(315)).hasSize(25);
        assertThat(until(330)).hasSize(74);
        assertThat(until(599)).isEmpty();
    }

    @Test
    void aNodeThatHasJustStartedWaitsForTheNextCheck() {
        until(300);
        start(2);
        assertThat(until(599)).isEmpty();
        assertThat(until(630)).hasSize(PARTITIONS);
    }

    @Test
    void theStartOfAnotherNodeDelaysNothing() {
        until(299);
        start(3);
        assertThat(until(330)).hasSize(PARTITIONS);
    }

    @Test
    void thePartitionsOfADeletedTopicAreLeftOut() {
        until(300);
        quorum.apply(new MetadataCommand.DeleteTopic(TOPIC));
        assertThat(until(330)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 300, 3_600})
    void eachPartitionHasOneTurnInAnInterval(int seconds) {
        returns = new LeaderReturns(1, Duration.ofSeconds(seconds), 0);
        until(2L * seconds - seconds / 2);
        assertThat(until(3L * seconds - seconds / 2)).hasSize(PARTITIONS).doesNotHaveDuplicates();
    }
}
