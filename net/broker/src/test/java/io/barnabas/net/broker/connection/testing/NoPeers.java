package io.barnabas.net.broker.connection.testing;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.Peers;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** Nobody else is there. */
public class NoPeers implements Peers {

    @Override
    public CompletableFuture<ApiMessage> ask(NodeInfo node, short version, ApiMessage request, Duration timeout) {
        return nobody(node);
    }

    @Override
    public CompletableFuture<ApiMessage> ask(
            NodeInfo node, ForwardedUser user, short version, ApiMessage request, Duration timeout) {
        return nobody(node);
    }

    @Override
    public CompletableFuture<PageAnswer> ask(NodeInfo node, PageQuestion page, Duration timeout) {
        return nobody(node);
    }

    private static <T> CompletableFuture<T> nobody(NodeInfo node) {
        return CompletableFuture.failedFuture(new IOException("node " + node.id() + " does not run"));
    }
}
