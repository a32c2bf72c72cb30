package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.netty.channel.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Listens in place of a stopped node, and notes which nodes of its cluster try to connect. It accepts none of them. */
public final class CallerWatch implements AutoCloseable {

    /** A node dials a member of its quorum at least twice a second, or after a connection attempt has timed out. */
    private static final Duration LISTENING = Duration.ofSeconds(3);

    private final Map<Integer, Optional<String>> callers = new ConcurrentHashMap<>();
    private final RaftTransport transport;
    private final Acceptor acceptor;
    private final long sinceNs;

    /** @throws IOException when the node's address cannot be bound */
    public CallerWatch(RaftTransportConfig config) throws IOException {
        transport = new RaftTransport(config, RaftTransport.NO_HOOK, new Refusing()).guardedBy(new AnyEpoch());
        acceptor = new Acceptor(transport, transport.acquire(), (_, _) -> {
            throw new IllegalStateException("no connection is accepted");
        });
        try {
            acceptor.bind();
        } catch (IOException e) {
            transport.release();
            throw e;
        }
        sinceNs = System.nanoTime();
    }

    /** Waits until every node has had time to call, and returns the callers with the addresses that they have announced. */
    public Map<Integer, Optional<String>> callers() throws InterruptedException {
        Thread.sleep(LISTENING.minusNanos(System.nanoTime() - sinceNs));
        return Map.copyOf(callers);
    }

    /** Lets callers of all histories through to {@link Refusing}, so that none learns of a recovery. */
    private static final class AnyEpoch implements RecoveryGate {
        @Override
        public RecoveryEpoch own() {
            return RecoveryEpoch.BLANK;
        }

        @Override
        public boolean admits(RecoveryEpoch other) {
            return true;
        }

        @Override
        public void met(int node, RecoveryEpoch other) {}
    }

    private final class Refusing extends PeerPolicy {

        @Override
        CompletableFuture<Optional<HelloRefusal>> greeted(Hello hello, Channel channel, Probe probe) {
            if (hello.from().matches("\\d{1,9}") && !hello.from().equals(hello.to())) {
                callers.merge(
                        Integer.valueOf(hello.from()),
                        Optional.ofNullable(hello.fields().get(Hello.ADDRESS)),
                        (earlier, now) -> now.or(() -> earlier));
            }
            // The same command on another machine must not take this node for lost.
            return CompletableFuture.completedFuture(
                    Optional.of(HelloRefusal.unavailable("'barnabas quorum recover' is running there")));
        }
    }

    @Override
    public void close() {
        acceptor.close();
        transport.release();
    }
}
