package io.barnabas.metadata;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the quorum's leader, on whichever node it is. All attempts of one request carry the same call id,
 * by which Raft's retry cache answers a repeat with the first result instead of applying it twice. Requests do not wait
 * for each other: Ratis' own ordered client would refuse every request after the first one that timed out.
 */
final class LeaderRequests {

    private static final long PAUSE_MS = 30;
    private static final long STEP_DOWN_MS = 1_000;

    private final RaftServer server;
    private final RaftClient client;
    /** The voters to ask while this node knows no configuration of the quorum. */
    private final List<RaftPeerId> firstVoters;

    private final Executor threads;
    private final AtomicLong callIds = new AtomicLong();
    private final RetryWindow window = new RetryWindow();
    private final Semaphore proposing = new Semaphore(RetryWindow.CONCURRENT, true);
    private volatile RaftServer.@Nullable Division lastDivision;

    /** @param threads for requests that have to be repeated */
    LeaderRequests(RaftServer server, RaftClient client, List<RaftPeerId> voters, Executor threads) {
        this.threads = threads;
        this.server = server;
        this.client = client;
        this.firstVoters = List.copyOf(voters);
    }

    /**
     * Sends a proposal to this node's own division, with a new call id; the reply says so when this node is not the
     * leader.
     */
    CompletableFuture<RaftClientReply> locally(Message message) {
        return locally(request(server.getId(), nextProposalId(), message, RaftClientRequest.writeRequestType()));
    }

    long nextProposalId() {
        return window.nextId();
    }

    /** Returns the id for a call that adds no command to the log. */
    long nextCallId() {
        return callIds.incrementAndGet();
    }

    /**
     * Sends a request to the leader and waits for the reply; to be called on a thread that may block.
     *
     * @param within how long to look for a leader that answers; the last attempt may overrun by one RPC timeout
     */
    RaftClientReply send(Message message, RaftClientRequest.Type type, Duration within)
            throws MetadataUnavailableException {
        long deadline = System.nanoTime() + within.toNanos();
        if (!type.is(TypeCase.WRITE)) {
            return send(firstTarget(), message, type, nextCallId(), deadline);
        }
        try {
            if (!proposing.tryAcquire(within.toNanos(), TimeUnit.NANOSECONDS)) {
                throw unavailable(null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MetadataUnavailableException("this node is stopping", e);
        }
        try {
            return send(firstTarget(), message, type, nextProposalId(), deadline);
        } finally {
            proposing.release();
        }
    }

    /**
     * Has the leader commit a message, as {@link #send} does. It takes a thread only if the first attempt could block, or has
     * failed. The future may complete on a thread of Raft, and fails with a {@link MetadataUnavailableException}.
     */
    CompletableFuture<RaftClientReply> write(
            Message message, long callId, Duration within, ScheduledExecutorService timer) {
        long deadline = System.nanoTime() + within.toNanos();
        RaftClientRequest.Type type = RaftClientRequest.writeRequestType();
        RaftClientRequest first = quickRequest(message, callId).orElse(null);
        if (first == null) {
            return onThread(threads, () -> send(firstTarget(), message, type, callId, deadline));
        }
        return attemptAsync(first, within, timer)
                .handle((reply, error) -> {
                    if (error == null && reply.isSuccess()) {
                        return CompletableFuture.completedFuture(reply);
                    }
                    Throwable failure = error == null ? reply.getException() : error;
                    return onThread(threads, () -> {
                        if (System.nanoTime() - deadline >= 0) {
                            throw unavailable(failure);
                        }
                        return send(next(first.getServerId(), failure, 1), message, type, callId, deadline);
                    });
                })
                .thenCompose(Function.identity());
    }

    /** Whether this node leads. It asks the division of the last request, since the server would wait for one that is being opened. */
    boolean isLeader() {
        RaftServer.Division division = lastDivision;
        return division != null
                && division.getInfo().getLifeCycleState().isRunning()
                && division.getInfo().isLeaderReady();
    }

    /** Returns the request to the known leader, unless sending it could block. */
    private Optional<RaftClientRequest> quickRequest(Message message, long callId) {
        // The server would wait for a division that is being opened.
        RaftServer.Division division = lastDivision;
        if (division == null || !division.getInfo().getLifeCycleState().isRunning()) {
            return Optional.empty();
        }
        return leaderOf(division)
                .map(leader -> request(leader, callId, message, RaftClientRequest.writeRequestType()))
                .filter(request ->
                        !request.getServerId().equals(server.getId()) || QuickWrites.isQuick(division, request));
    }

    private CompletableFuture<RaftClientReply> attemptAsync(
            RaftClientRequest request, Duration within, ScheduledExecutorService timer) {
        try {
            if (!request.getServerId().equals(server.getId())) {
                return client.getClientRpc().sendRequestAsyncUnordered(request);
            }
            CompletableFuture<RaftClientReply> reply = locally(request).copy();
            Future<?> timeout = timer.schedule(
                    () -> reply.completeExceptionally(new TimeoutException()), within.toNanos(), TimeUnit.NANOSECONDS);
            return reply.whenComplete((_, _) -> timeout.cancel(false));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Runs a blocking call on a thread of its own. The future fails with a {@link MetadataUnavailableException}. */
    static <T> CompletableFuture<T> onThread(Executor threads, Callable<T> call) {
        CompletableFuture<T> future = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                future.complete(call.call());
            } catch (MetadataUnavailableException e) {
                future.completeExceptionally(e);
            } catch (Exception e) {
                future.completeExceptionally(unavailable(e));
            }
        };
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            future.completeExceptionally(new MetadataUnavailableException("this node is stopping", e));
        }
        return future;
    }

    private RaftPeerId firstTarget() {
        return knownLeader().orElseGet(() -> voters().getFirst());
    }

    private RaftClientReply send(
            RaftPeerId first, Message message, RaftClientRequest.Type type, long callId, long deadline)
            throws MetadataUnavailableException {
        RaftPeerId target = first;
        for (int attempt = 1; ; attempt++) {
            if (type.is(TypeCase.WRITE) && !window.mayRepeat(callId)) {
                throw unavailable(null);
            }
            Throwable failure;
            try {
                RaftClientReply reply = attempt(request(target, callId, message, type), deadline);
                if (reply.isSuccess()) {
                    return reply;
                }
                failure = reply.getException();
            } catch (IOException | TimeoutException e) {
                failure = e;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new MetadataUnavailableException("this node is stopping", e);
            }
            if (failure instanceof StateMachineException) {
                throw new MetadataUnavailableException(
                        "the leader of the metadata quorum cannot accept the request: " + failure.getMessage(),
                        failure);
            }
            if (System.nanoTime() - deadline >= 0) {
                throw unavailable(failure);
            }
            target = next(target, failure, attempt);
            pause();
        }
    }

    /** Asks the given leader to commit a message, without looking for another leader. */
    RaftClientReply commit(RaftPeerId leader, Message message, long deadline)
            throws IOException, InterruptedException, TimeoutException {
        return attempt(request(leader, nextProposalId(), message, RaftClientRequest.writeRequestType()), deadline);
    }

    /** Asks a leader once to change the configuration; a leader that can no longer change it is asked to step down. */
    RaftClientReply setConfiguration(RaftPeerId leader, SetConfigurationRequest.Arguments arguments, long deadline)
            throws IOException, InterruptedException, TimeoutException {
        try {
            return attempt(
                    new SetConfigurationRequest(
                            client.getId(), leader, RatisMetadataQuorum.GROUP_ID, nextCallId(), arguments),
                    deadline);
        } catch (IOException e) {
            if (isStuck(e)) {
                transferLeadership(leader, null, STEP_DOWN_MS, deadline);
            }
            throw e;
        }
    }

    /**
     * Whether a leader can never change the configuration again. A leader that has finished a change begun by its
     * predecessor still sends entries to the nodes that left by it. It fails on that when such a node comes back, and
     * refuses every change from then on.
     */
    static boolean isStuck(Throwable failure) {
        return failure.toString().contains(IllegalStateException.class.getName());
    }

    /** Asks a leader once to hand over to the successor, or to step down for an election when {@code successor} is null. */
    RaftClientReply transferLeadership(RaftPeerId leader, @Nullable RaftPeerId successor, long timeoutMs, long deadline)
            throws IOException, InterruptedException, TimeoutException {
        return attempt(
                new TransferLeadershipRequest(
                        client.getId(), leader, RatisMetadataQuorum.GROUP_ID, nextCallId(), successor, timeoutMs),
                deadline);
    }

    static MetadataUnavailableException unavailable(@Nullable Throwable cause) {
        return new MetadataUnavailableException(
                "no majority of the metadata quorum responded in time"
                        + (cause == null || cause.getMessage() == null ? "" : ": " + cause.getMessage()),
                cause);
    }

    private RaftClientRequest request(RaftPeerId target, long callId, Message message, RaftClientRequest.Type type) {
        return RaftClientRequest.newBuilder()
                .setClientId(client.getId())
                .setServerId(target)
                .setGroupId(RatisMetadataQuorum.GROUP_ID)
                .setCallId(callId)
                .setMessage(message)
                .setType(type)
                .build();
    }

    private CompletableFuture<RaftClientReply> locally(RaftClientRequest request) {
        try {
            return switch (request) {
                case SetConfigurationRequest change -> server.setConfigurationAsync(change);
                case TransferLeadershipRequest transfer -> server.transferLeadershipAsync(transfer);
                // Asks the division itself, not the server, which would hop through an executor and wait there.
                default ->
                    ((RaftClientAsynchronousProtocol) server.getDivision(RatisMetadataQuorum.GROUP_ID))
                            .submitClientRequestAsync(request);
            };
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private RaftClientReply attempt(RaftClientRequest request, long deadline)
            throws IOException, InterruptedException, TimeoutException {
        RaftPeerId target = request.getServerId();
        if (target.equals(server.getId())) {
            try {
                return locally(request).get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
            }
        }
        try {
            return client.getClientRpc().sendRequest(request);
        } catch (IOException e) {
            if (!(e instanceof RaftException)) {
                // Reconnects at once after a broken connection, not after the transport's own growing pauses.
                client.getClientRpc().handleException(target, e, true);
            }
            throw e;
        }
    }

    /**
     * Returns the node to ask after a failure: the leader that the failure names, then the leader that this node
     * follows, then each voter in turn.
     */
    private RaftPeerId next(RaftPeerId failed, @Nullable Throwable failure, int attempt) {
        if (failure instanceof LeaderNotReadyException) {
            return failed;
        }
        Optional<RaftPeerId> suggested = failure instanceof NotLeaderException notLeader
                ? Optional.ofNullable(notLeader.getSuggestedLeader()).map(this::reachable)
                : Optional.empty();
        List<RaftPeerId> voters = voters();
        return suggested
                .or(this::knownLeader)
                .filter(leader -> !leader.equals(failed))
                .orElseGet(() -> voters.get(attempt % voters.size()));
    }

    /** Returns the members of the newest configuration that this node knows, or else the configured voters. */
    private List<RaftPeerId> voters() {
        try {
            List<RaftPeerId> voters =
                    server.getDivision(RatisMetadataQuorum.GROUP_ID).getRaftConf().getAllPeers().stream()
                            .map(this::reachable)
                            .toList();
            return voters.isEmpty() ? firstVoters : voters;
        } catch (IOException e) {
            return firstVoters;
        }
    }

    /** Tells the transport the peer's address, and returns the peer's id. */
    private RaftPeerId reachable(RaftPeer peer) {
        client.getClientRpc().addRaftPeers(List.of(peer));
        return peer.getId();
    }

    private Optional<RaftPeerId> knownLeader() {
        try {
            RaftServer.Division division = server.getDivision(RatisMetadataQuorum.GROUP_ID);
            lastDivision = division;
            return leaderOf(division);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<RaftPeerId> leaderOf(RaftServer.Division division) {
        return Optional.ofNullable(division.getInfo().getLeaderId())
                .map(id -> division.getRaftConf().getPeer(id))
                .map(this::reachable);
    }

    private static void pause() throws MetadataUnavailableException {
        MetadataUnavailableException.WAITS.pause(Duration.ofMillis(PAUSE_MS));
    }
}
