package io.barnabas.chaos.run.load;

import io.barnabas.chaos.cluster.Endpoint;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;

/** Finds group ids or transactional ids whose coordinators are all coordinating nodes in turn. Their shards differ, since shards move. */
final class CoordinatedIds {

    /** So many that a client has long ended when its id is used again. */
    private static final int CANDIDATES = 500;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private CoordinatedIds() {}

    /**
     * Returns ids that begin with a prefix.
     *
     * @throws IllegalStateException when one of them has no coordinator
     */
    static List<String> find(Endpoint cluster, List<String> nodes, CoordinatorType type, String prefix)
            throws InterruptedException {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData()
                .setKeyType(type.id())
                .setCoordinatorKeys(
                        IntStream.range(0, CANDIDATES).mapToObj(i -> prefix + i).toList());
        try {
            return Waits.INTERRUPTIBLE.retry(
                    Waits.Backoff.on(IOException.class, TIMEOUT, PAUSE),
                    () -> ask(cluster.at(nodes.getFirst()), request));
        } catch (IOException e) {
            throw new IllegalStateException("no coordinators are known for " + prefix + "*: " + Causes.message(e), e);
        }
    }

    /** @throws IOException also when an id has no coordinator */
    private static List<String> ask(Endpoint endpoint, FindCoordinatorRequestData request) throws IOException {
        try (NodeConnection node = new NodeConnection(endpoint)) {
            Map<Integer, List<String>> byNode = new TreeMap<>();
            node.ask(new FindCoordinatorRequest.Builder(request), FindCoordinatorResponse.class)
                    .coordinators()
                    .forEach(found -> byNode.computeIfAbsent(found.nodeId(), _ -> new ArrayList<>())
                            .add(found.key()));
            if (byNode.containsKey(-1)) {
                throw new IOException("the coordinators are " + byNode.keySet());
            }
            return interleave(List.copyOf(byNode.values()));
        }
    }

    private static List<String> interleave(List<List<String>> lists) {
        return IntStream.range(0, lists.stream().mapToInt(List::size).min().orElseThrow())
                .boxed()
                .flatMap(i -> lists.stream().map(list -> list.get(i)))
                .toList();
    }
}
