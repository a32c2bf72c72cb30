package io.barnabas.net.broker.network;

import static io.barnabas.net.broker.network.rules.RouteState.BAD;
import static io.barnabas.net.broker.network.rules.RouteState.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.Route;
import io.barnabas.net.broker.network.rules.RouteTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RelayedRpcTest {
    private static final Route FAILED = new Route(BAD, BAD, GOOD);

    private NetworkState network = NetworkState.UNKNOWN;
    private final RelayedRpc rpc = new RelayedRpc(new SilentPeers(), () -> MetadataImage.EMPTY, () -> network);

    private static final class SilentPeers implements PeerRpc {
        @Override
        public CompletableFuture<ByteBuffer> ask(int node, String address, ByteBuffer question, Duration timeout) {
            return new CompletableFuture<>();
        }

        @Override
        public void answer(Answerer answers) {}
    }

    private CompletableFuture<ByteBuffer> ask(int node) {
        return rpc.ask(node, "unused", ByteBuffer.allocate(0), Duration.ofSeconds(10));
    }

    private void measureRoutesToNode3(Route own, Route ofNode2) {
        RouteTable routes = new RouteTable(1, Set.of(1, 2, 3), Map.of(1, Map.of(3, own), 2, Map.of(3, ofNode2)));
        network = new NetworkState(routes, Map.of(), Set.of(), true);
        rpc.failRequestsOnFailedRoutes();
    }

    @Test
    void aRequestFailsWithItsRouteIfAThirdNodeCanRelay() {
        CompletableFuture<ByteBuffer> toNode2 = ask(2);
        CompletableFuture<ByteBuffer> toNode3 = ask(3);

        measureRoutesToNode3(Route.UNKNOWN, Route.GOOD);
        assertThat(toNode3).isNotDone();
        measureRoutesToNode3(FAILED, Route.GOOD);

        assertThat(toNode3.exceptionNow()).isInstanceOf(IOException.class).hasMessageContaining("node 3");
        assertThat(toNode2).isNotDone();
    }

    @Test
    void aRequestWaitsForANodeThatHasPaused() {
        CompletableFuture<ByteBuffer> answer = ask(3);

        measureRoutesToNode3(FAILED, Route.UNKNOWN);
        measureRoutesToNode3(FAILED, FAILED);

        assertThat(answer).isNotDone();
    }
}
