package io.barnabas.net.node.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeMemoryTest {

    private static final long HEAP = 8L << 30;

    /** What arrives takes memory outside the heap; a node that ran out of it would live on, half dead. */
    @Test
    void requestsGetNoMoreThanThereIsOutsideTheHeap() throws Exception {
        NodeConfig config = NodeConfig.of(
                Path.of("/nowhere"), Map.of("node.id", "1", "log.dirs", "data", "quorum.voters", "1@127.0.0.1:9192"));

        NodeMemory usual = NodeMemory.of(HEAP, HEAP, config);
        NodeMemory little = NodeMemory.of(HEAP, HEAP / 4, config);

        assertThat(little.clients().size()).isCloseTo(usual.clients().size() / 4, within(8L));
        assertThat(little.nodes().size()).isCloseTo(usual.nodes().size() / 4, within(8L));
        assertThat(little.decompression().size())
                .isEqualTo(usual.decompression().size());
    }

    @Test
    void aSmallHeapLeavesRoomForTheMetadataLog() throws Exception {
        NodeConfig config = NodeConfig.of(
                Path.of("/nowhere"), Map.of("node.id", "1", "log.dirs", "data", "quorum.voters", "1@127.0.0.1:9192"));

        assertThat(NodeMemory.of(456 << 20, HEAP, config).heapForEntries()).isEqualTo(456 << 20);
        assertThat(NodeMemory.of(126 << 20, HEAP, config).heapForEntries()).isEqualTo(40 << 20);
    }
}
