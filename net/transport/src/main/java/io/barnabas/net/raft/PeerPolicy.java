package io.barnabas.net.raft;

import io.netty.channel.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides where a transport looks for other nodes, and which of their connections it accepts. This base class dials the
 * address that it is given, and accepts every node of the cluster. Its methods are called on event loops.
 */
class PeerPolicy {

    static final CompletableFuture<Optional<HelloRefusal>> ACCEPTED =
            CompletableFuture.completedFuture(Optional.empty());

    /** Asks which process answers as a node at an address. */
    @FunctionalInterface
    interface Probe {

        /** Completes with the id of the process, which is "" for an earlier release; empty when none answers. */
        CompletableFuture<Optional<String>> process(String node, String address);
    }

    /** Returns the number of nodes that are expected to connect. */
    int nodes() {
        return 0;
    }

    /** Returns the fields that this node adds to its hellos. */
    Map<Byte, String> announcement() {
        return Map.of();
    }

    /** Returns this node's answer to a hello that it accepts. */
    Welcome welcome() {
        return Welcome.EMPTY;
    }

    /**
     * Returns the addresses at which to look for a node, the most likely first.
     *
     * @param given the address that the user of the link has for the node
     */
    List<String> addresses(String node, String given) {
        return List.of(given);
    }

    /** Judges a valid hello of a node of this cluster; completes with the reason if the connection is refused. */
    CompletableFuture<Optional<HelloRefusal>> greeted(Hello hello, Channel channel, Probe probe) {
        return ACCEPTED;
    }

    /** Judges the answer to this node's hello at an address; completes with the reason if the connection is not used. */
    CompletableFuture<Optional<HelloRefusal>> welcomed(
            Hello sent, String address, Welcome welcome, Channel channel, Probe probe) {
        return ACCEPTED;
    }

    /** Notes a hello that was meant for another cluster, server or node. */
    void misdirected(Hello hello) {}

    /** Notes that another node has refused this one. */
    void refusedBy(String node, HelloRefusal refusal) {}

    /** Whether a node has left the cluster, so that it is no longer dialed. */
    boolean hasLeft(String node) {
        return false;
    }

    /** Whether a Raft server goes on dialing a node that is not in its configuration. */
    boolean isAwaited(String node) {
        return false;
    }

    /** Drops what is known of a node that a Raft server no longer dials. */
    void forget(String node) {}
}
