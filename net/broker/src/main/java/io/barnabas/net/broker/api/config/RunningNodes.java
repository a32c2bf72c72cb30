package io.barnabas.net.broker.api.config;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.StoreToken;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.objectstore.SharedStoreCheck;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The nodes that must see a new store. One that is down erases no local record until it sees the uploads itself. */
record RunningNodes(PeerAccess broker) implements SharedStoreCheck.Nodes {

    private static final Duration TIMEOUT = SharedStoreCheck.DEADLINE.plusSeconds(2);

    @Override
    public SortedMap<Integer, CompletableFuture<Boolean>> ask(StoreToken token) {
        SortedMap<Integer, CompletableFuture<Boolean>> answers = new TreeMap<>();
        for (NodeInfo node : broker.image().nodes().values()) {
            if (!node.fenced() && node.id() != broker.nodeId()) {
                answers.put(node.id(), broker.peers().ask(node, AdminApis.FIND_STORE_TOKEN, token, TIMEOUT));
            }
        }
        return answers;
    }
}
