package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the source's metadata with topic ids and leader epochs, which Kafka's {@code Admin} does not show. It asks the brokers in
 * turn, since one that is cut off from its cluster names old leaders. For one thread.
 */
final class SourceMetadata {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long TURN_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long TURN_IN_DOUBT_NS = TimeUnit.SECONDS.toNanos(3);

    /** The result of a request. */
    sealed interface Answer {
        record Found(MetadataResponse response) implements Answer {}

        record Failed(MirrorProblem problem) implements Answer {}
    }

    private final Mirror.Source source;
    private final List<Node> bootstrap = new ArrayList<>();
    private List<Node> brokers = List.of();
    private int turn;
    private long connectedNs;
    private @Nullable KafkaConnection connection;

    SourceMetadata(Mirror.Source source) {
        this.source = source;
        for (String address : source.addresses()) {
            bootstrap.add(new Node(-1 - bootstrap.size(), Utils.getHost(address), Utils.getPort(address)));
        }
    }

    /**
     * Asks one broker after the other, until one of the right cluster answers.
     *
     * @param isInDoubt whether the last answer may have been wrong
     */
    Answer ask(Collection<String> topics, boolean isInDoubt) {
        if (connection != null && System.nanoTime() - connectedNs > (isInDoubt ? TURN_IN_DOUBT_NS : TURN_NS)) {
            nextBroker();
        }
        List<Node> all = new ArrayList<>(bootstrap);
        all.addAll(brokers);
        Answer answer = ask(all.get(Math.floorMod(turn, all.size())), topics);
        for (int asked = 1; answer instanceof Answer.Failed; asked++) {
            nextBroker();
            if (asked == all.size() || Thread.currentThread().isInterrupted()) {
                break;
            }
            answer = ask(all.get(Math.floorMod(turn, all.size())), topics);
        }
        return answer;
    }

    private Answer ask(Node broker, Collection<String> topics) {
        try {
            if (connection == null) {
                connection = source.connector().connect(broker, TIMEOUT);
                connectedNs = System.nanoTime();
            }
            connection.send(new MetadataRequest.Builder(List.copyOf(topics), false));
            MetadataResponse response = (MetadataResponse) connection.receive().responseBody();
            if (!source.clusterId().equals(response.clusterId())) {
                return new Answer.Failed(new MirrorProblem(
                        MirrorProblem.Kind.WRONG_CLUSTER,
                        broker.host() + ":" + broker.port() + " belongs to cluster " + response.clusterId()
                                + ", not to " + source.clusterId()));
            }
            brokers = List.copyOf(response.brokers());
            return new Answer.Found(response);
        } catch (IOException | RuntimeException e) {
            return new Answer.Failed(Mirror.unreachable(broker, e));
        }
    }

    private void nextBroker() {
        close();
        turn++;
    }

    void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
