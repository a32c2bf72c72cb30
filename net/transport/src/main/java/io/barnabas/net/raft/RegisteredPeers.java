package io.barnabas.net.raft;

import io.netty.channel.Channel;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/**
 * The policy of the partition port, on which the metadata decides where a node is. A node that announces another address
 * than it is registered with is refused. It has just moved, and is accepted as soon as this node has applied its
 * registration; or it belongs to a copy of the cluster, which still has the addresses of the original in its metadata.
 */
public final class RegisteredPeers extends PeerPolicy {

    private final String ownAddress;
    private final IntFunction<Optional<String>> registered;
    private final IntSupplier nodes;

    /**
     * @param registered returns the partition address of a node in the newest metadata; empty when it is not registered
     * @param nodes returns the number of registered nodes
     */
    public RegisteredPeers(String ownAddress, IntFunction<Optional<String>> registered, IntSupplier nodes) {
        this.nodes = nodes;
        this.ownAddress = ownAddress;
        this.registered = registered;
    }

    @Override
    int nodes() {
        return nodes.getAsInt();
    }

    @Override
    Map<Byte, String> announcement() {
        return Map.of(Hello.ADDRESS, ownAddress);
    }

    @Override
    CompletableFuture<Optional<HelloRefusal>> greeted(Hello hello, Channel channel, Probe probe) {
        String announced = hello.fields().get(Hello.ADDRESS);
        return CompletableFuture.completedFuture(addressOf(hello.from())
                .filter(address -> announced != null && !announced.equals(address))
                .map(address -> "it is at " + announced + ", but node " + hello.from() + " is registered at " + address
                        + "; either it has just moved, or it belongs to a clone of this cluster")
                .map(HelloRefusal::mismatch));
    }

    @Override
    boolean hasLeft(String node) {
        return addressOf(node).isEmpty();
    }

    private Optional<String> addressOf(String node) {
        return AddressBook.isNodeId(node) ? registered.apply(Integer.parseInt(node)) : Optional.empty();
    }
}
