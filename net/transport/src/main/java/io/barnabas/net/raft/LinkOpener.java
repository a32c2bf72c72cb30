package io.barnabas.net.raft;

import io.barnabas.metadata.NodeAbsentException;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a link, and tries again for as long as that fails. Each round tries all addresses that the {@link PeerPolicy} has for
 * the node. A link for clients makes one round for a call, and does not wait for the node. Used on the link's event loop only.
 *
 * <pre>
 *   idle -> connecting -> greeting -> open
 *     ^         |             |        |
 *     +--wait---+-------------+--------+    20 ms, doubled up to 500 ms; at once after an open one broke
 * </pre>
 */
final class LinkOpener {

    private static final Logger LOG = LoggerFactory.getLogger(LinkOpener.class);
    private static final long FIRST_PAUSE_MS = 20;
    private static final long LONGEST_PAUSE_MS = 500;
    /** The failed rounds of about five seconds. */
    private static final int MANY_FAILURES = 12;

    private final PeerLink link;
    private final RaftTransport transport;
    private final EventLoops loops;
    private final EventLoop loop;
    private final String peer;
    private final ChannelKind kind;
    private final PeerLink.Events events;
    private final PeerDialer dialer;

    /** The addresses that have failed in this round. */
    private final Set<String> tried = new HashSet<>();
    /** The last problem that was logged for each address, since the link was last open. */
    private final Map<String, String> logged = new HashMap<>();

    /** The address that the link's user has for the node. */
    private String given;
    /** The address of the last attempt. */
    private String address;

    private boolean connecting;
    private boolean closed;
    private boolean mourned = true;
    private int failures;
    private String problem = "";
    private boolean isAbsent;
    private long failedNs;
    private @Nullable ScheduledFuture<?> retry;

    /** @param address host:port */
    LinkOpener(
            PeerLink link,
            RaftTransport transport,
            EventLoops loops,
            String peer,
            String address,
            ChannelKind kind,
            PeerLink.Events events) {
        this.link = link;
        this.transport = transport;
        this.loops = loops;
        this.loop = link.loop();
        this.peer = peer;
        this.given = address;
        this.address = address;
        this.kind = kind;
        this.events = events;
        this.dialer = new PeerDialer(transport, loops, loop);
    }

    /** Takes another address for the node; returns whether the link has to connect again for it. */
    boolean readdress(String newAddress) {
        if (newAddress.equals(given)) {
            return false;
        }
        given = newAddress;
        failures = 0;
        return !transport.peers().addresses(peer, given).contains(address);
    }

    /** Connects, unless the link waits for its next attempt. */
    void openInTurn() {
        if (retry == null) {
            open();
        }
    }

    /** Connects now, unless the link needs no connection or is being opened. */
    void open() {
        if (closed || connecting || !link.needsConnection()) {
            return;
        }
        if (retry != null) {
            retry.cancel(false);
            retry = null;
        }
        tried.clear();
        dialNext();
    }

    /** Dials the next address of this round; returns false when none is left. */
    private boolean dialNext() {
        Optional<String> next = transport.peers().addresses(peer, given).stream()
                .filter(candidate -> !tried.contains(candidate))
                .findFirst();
        connecting = next.isPresent();
        next.ifPresent(candidate -> {
            address = candidate;
            dialer.dial(candidate, new Opening());
        });
        return next.isPresent();
    }

    /** Stops opening the link. */
    void close() {
        closed = true;
        dialer.close();
        if (retry != null) {
            retry.cancel(false);
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Whether the last attempt failed so shortly ago that the next need not be made yet. */
    boolean hasJustFailed() {
        return !connecting && failedNs != 0 && System.nanoTime() - failedNs < FIRST_PAUSE_MS * 1_000_000;
    }

    /** Returns the reason why the link is not open. */
    ConnectException failure() {
        return isAbsent ? new NodeAbsentException(problem) : new ConnectException(problem);
    }

    /** Logs why the link is not open, once until the reason changes. */
    void report(String reason) {
        report(reason, false);
    }

    private void report(String reason, boolean foundNoNode) {
        // The most likely address is tried first, and its failure is the one that calls report.
        if (tried.isEmpty()) {
            problem = reason;
            isAbsent = foundNoNode;
        }
        if (!closed && !reason.equals(logged.put(address, reason))) {
            // The control connection warns for the others too.
            if (kind == ChannelKind.CONTROL && link.lane() == Hello.NO_LANE) {
                LOG.warn("{} ({})", reason, transport.config().kind());
            } else {
                LOG.debug("{} ({} {})", reason, transport.config().kind(), kind);
            }
        }
    }

    /** Logs an error on a connection, which is being closed for it. */
    void report(Throwable cause) {
        if (GarbageException.arrived(cause)) {
            report("node " + peer + " at " + address + ": " + cause.getMessage());
        } else if (!(cause instanceof IOException)
                && !InternalErrors.reportIfUnexpected("the connection to node " + peer, cause)) {
            LOG.warn("connection to node {} at {} is closed", peer, address, cause);
        }
    }

    /** Handles the outcome of one attempt to connect. */
    private final class Opening implements PeerDialer.Outcome, Greeting.Outcome {

        private final Hello hello = transport.hello(
                peer, kind, link.lane(), link.helloFields(transport.peers().announcement()));
        /** Why this node does not use the connection, though the other node has accepted it. */
        private @Nullable String rejected;

        @Override
        public ChannelHandler connecting() {
            return new Greeting(hello, transport, this);
        }

        @Override
        public void welcomed(ChannelHandlerContext greeting, Welcome welcome) {
            // A probe completes on the event loop that it is given.
            transport
                    .peers()
                    .welcomed(hello, address, welcome, greeting.channel(), ProcessProbe.on(loop, transport, loops))
                    .thenAccept(refusal -> {
                        rejected = refusal.map(HelloRefusal::reason).orElse(null);
                        if (refusal.isEmpty() && greeting.channel().isActive()) {
                            use(greeting);
                        } else {
                            greeting.close();
                        }
                    })
                    .exceptionally(error -> {
                        report(Causes.of(error));
                        greeting.channel().close();
                        return null;
                    });
        }

        @Override
        public void refused(HelloRefusal refusal) {
            transport.peers().refusedBy(peer, refusal);
        }

        private void use(ChannelHandlerContext greeting) {
            if (closed) {
                greeting.close();
                return;
            }
            connecting = false;
            mourned = false;
            failures = 0;
            tried.clear();
            logged.clear();
            transport.hook().connected(greeting.pipeline(), transport.config().nodeId(), peer, kind);
            if (!problem.isEmpty()) {
                LOG.debug(
                        "connected to node {} ({} {})", peer, transport.config().kind(), kind);
                problem = "";
                isAbsent = false;
            }
            transport.watch(greeting.channel(), peer);
            link.opened(greeting);
        }

        @Override
        public void broke(Throwable cause) {
            report(cause);
        }

        @Override
        public void failed(Throwable cause) {
            boolean nobodyListens = isRefused(cause);
            String reason = rejected == null ? String.valueOf(cause.getMessage()) : rejected;
            report(
                    "cannot reach node " + peer + " at " + address + ": "
                            + (nobodyListens ? "connection refused" : reason),
                    rejected != null || !(cause instanceof UnansweredException));
            // A refusal at one of the other addresses says nothing about the process.
            if (nobodyListens && !mourned && tried.isEmpty()) {
                mourned = true;
                events.died();
            }
            tried.add(address);
            if (!closed && dialNext()) {
                return;
            }
            connecting = false;
            failedNs = System.nanoTime();
            link.failed(failure());
            retryLater();
        }
    }

    private static boolean isRefused(Throwable cause) {
        // Other failures have types of their own: no route, no such host, no answer in time.
        return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
    }

    private void retryLater() {
        if (closed || retry != null || (kind == ChannelKind.CLIENT && !link.isOpen())) {
            return;
        }
        long pauseMs = Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS << Math.min(failures, 10));
        failures++;
        if (failures % MANY_FAILURES == 0) {
            events.unreachable();
        }
        if (closed) {
            return;
        }
        retry = loop.schedule(
                () -> {
                    retry = null;
                    open();
                },
                pauseMs,
                TimeUnit.MILLISECONDS);
    }
}
