package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.NoPeers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallestHeapTest {

    private static final long GB = 1L << 30;

    private final Map<Integer, Long> heaps = new HashMap<>();
    private final List<Integer> asked = new ArrayList<>();

    @Test
    void theLimitsFollowTheSmallestHeapThatIsKnown(@TempDir Path directory) {
        try (FakeBroker broker = new FakeBroker(directory)) {
            broker.peers(new NoPeers() {
                @Override
                public CompletableFuture<ApiMessage> ask(
                        NodeInfo node, short version, ApiMessage request, Duration timeout) {
                    asked.add(node.id());
                    Long heap = heaps.get(node.id());
                    return heap == null
                            ? CompletableFuture.failedFuture(new IOException("silent"))
                            : CompletableFuture.completedFuture(AdminApis.HEAP_FOR_ENTRIES.withAnswer(
                                    AdminApis.HEAP_FOR_ENTRIES.emptyResponse(), heap));
                }
            });
            StateBudget budget = new StateBudget(4 * GB, broker.quorum()::image);
            SmallestHeap smallest = new SmallestHeap(broker, budget);

            heaps.put(2, 8 * GB);
            smallest.compare().join();
            assertThat(limit(budget)).isEqualTo(2 * GB);

            heaps.put(3, GB);
            smallest.compare().join();
            assertThat(limit(budget)).isEqualTo(GB / 2);
            assertThat(budget.heapBytes()).isEqualTo(4 * GB);

            smallest.compare().join();
            assertThat(asked).containsExactly(2, 3, 3);

            heaps.put(3, 2 * GB);
            broker.quorum()
                    .apply(new MetadataCommand.FenceNode(
                            3, broker.quorum().image().node(3).orElseThrow().epoch()));
            smallest.compare().join();
            assertThat(limit(budget)).as("while the node is down").isEqualTo(GB / 2);
            broker.register(3, 9093);
            smallest.compare().join();
            assertThat(limit(budget)).isEqualTo(GB);
        }
    }

    private static long limit(StateBudget budget) {
        return budget.usages().get(StateLimit.ALL.ordinal()).limitBytes();
    }
}
