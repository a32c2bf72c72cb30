package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.node.settings.NodeConfig;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class TakenPortTest {

    @TempDir
    Path directory;

    /** The other two voters do not run: a node that joined first would wait for ever. */
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aNodeThatClientsCannotReachDoesNotJoin() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 3)) {
            NodeConfig config = nodes.config(1);
            int port = config.listeners().getFirst().address().port();
            try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThatThrownBy(() -> Node.start(config))
                        .isInstanceOf(NodeStartException.class)
                        .hasMessageContaining("cannot listen on 127.0.0.1:" + taken.getLocalPort());
            }
        }
    }
}
