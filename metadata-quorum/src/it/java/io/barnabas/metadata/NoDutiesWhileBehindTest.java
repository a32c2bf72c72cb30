package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node gets the metadata before it registers, and is not unfenced while it lacks any. */
@Tag("cluster")
class NoDutiesWhileBehindTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ConfigResource NODES = new ConfigResource.AllNodes();

    @Test
    void aNodeHasTheMetadataBeforeItRegistersOrReturns(@TempDir Path directory) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, 1_000)) {
            MetadataQuorum leader = quorum.node(quorum.leader());
            set(leader, "early");
            quorum.start(2);
            RatisMetadataQuorum node = quorum.node(2);
            node.fetchMetadata().get(1, TimeUnit.MINUTES);
            assertThat(node.image().configs().get(NODES)).containsKey("early");
            assertThat(leader.image().nodes()).isEmpty();

            quorum.register(2);
            long epoch = leader.image().node(2).orElseThrow().epoch();
            CompletableFuture<?> fetched;
            // Each sync of the node's log needs this monitor.
            Field names = MetadataStateMachine.class.getDeclaredField("segmentNames");
            names.setAccessible(true);
            synchronized (names.get(node.division().getStateMachine())) {
                set(leader, "late");
                await().atMost(TIMEOUT)
                        .until(() -> isRefused(node, epoch) && !leader.image().isLive(2));
                fetched = node.fetchMetadata();
                await().atMost(TIMEOUT)
                        .during(Duration.ofSeconds(1))
                        .until(() -> isRefused(node, epoch) && !leader.image().isLive(2) && node.isFetching());
                assertThat(fetched).isNotDone();
            }
            fetched.get(1, TimeUnit.MINUTES);
            assertThat(node.image().configs().get(NODES)).containsKey("late");
            await().atMost(TIMEOUT)
                    .until(() -> !isRefused(node, epoch) && leader.image().isLive(2));
        }
    }

    private static void set(MetadataQuorum node, String key) throws Exception {
        node.propose(new MetadataCommand.AlterConfigs(NODES, Map.of(key, ""), List.of()))
                .get(1, TimeUnit.MINUTES);
    }

    private static boolean isRefused(MetadataQuorum node, long epoch) {
        return node.heartbeat(epoch)
                .handle((_, error) -> error != null && error.getCause() instanceof NodeBehindException)
                .join();
    }
}
