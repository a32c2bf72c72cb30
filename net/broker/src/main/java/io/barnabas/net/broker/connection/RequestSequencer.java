package io.barnabas.net.broker.connection;

import io.barnabas.tasks.Callbacks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the requests of one connection in their order, although some take long. Long requests are handled, and their
 * responses encoded, on threads of their own, so that the event loop can serve its other clients. Requests behind a long one
 * wait until its handler has returned; its response may still be outstanding then. Belongs to the connection's event loop.
 */
final class RequestSequencer {

    private static final Logger LOG = LoggerFactory.getLogger(RequestSequencer.class);

    private final Executor threads;
    private final ToIntBiFunction<DecodedRequest, ApiMessage> throttle;
    private final Deque<Turn> waiting = new ArrayDeque<>();
    private boolean busy;

    /**
     * @param threads the threads for long requests
     * @param throttle counts a long request, sets the throttle time in its response before that is encoded, and returns it
     */
    RequestSequencer(Executor threads, ToIntBiFunction<DecodedRequest, ApiMessage> throttle) {
        this.threads = threads;
        this.throttle = throttle;
    }

    /** Whether the request may be handled on the event loop, now. */
    boolean isFreeFor(DecodedRequest request) {
        return !busy && !request.takesLong();
    }

    /**
     * Handles a request as soon as its turn comes, on the event loop or on another thread.
     *
     * @param eventLoop the connection's event loop
     * @return the result of the handler's stage, or null when it has none; cancelling it cancels that stage
     */
    CompletableFuture<ApiMessage> take(
            DecodedRequest request, Executor eventLoop, Supplier<CompletionStage<? extends ApiMessage>> handler) {
        Turn turn = new Turn(request, handler, new CompletableFuture<>());
        if (busy) {
            waiting.add(turn);
        } else {
            begin(turn, eventLoop);
        }
        return turn.answer;
    }

    private void begin(Turn turn, Executor eventLoop) {
        if (!turn.request.takesLong()) {
            turn.handle(stage -> stage);
            return;
        }
        busy = true;
        try {
            threads.execute(() -> {
                turn.handle(stage ->
                        stage.thenApplyAsync(body -> body == null ? null : encode(turn.request, body), threads));
                goOn(eventLoop);
            });
        } catch (RejectedExecutionException e) {
            turn.answer.completeExceptionally(new DropConnectionException("the node is stopping"));
        }
    }

    private ApiMessage encode(DecodedRequest request, ApiMessage body) {
        int throttleMs = throttle.applyAsInt(request, body);
        return WrittenMessage.of(body, request.version(), throttleMs);
    }

    private void goOn(Executor eventLoop) {
        try {
            eventLoop.execute(() -> next(eventLoop));
        } catch (RejectedExecutionException e) {
            LOG.debug("the listener ended while a request was handled", e);
        }
    }

    private void next(Executor eventLoop) {
        busy = false;
        while (!busy && !waiting.isEmpty()) {
            begin(waiting.poll(), eventLoop);
        }
    }

    @FunctionalInterface
    private interface Finish {
        CompletionStage<? extends ApiMessage> of(CompletionStage<? extends ApiMessage> stage);
    }

    private record Turn(
            DecodedRequest request,
            Supplier<CompletionStage<? extends ApiMessage>> handler,
            CompletableFuture<ApiMessage> answer) {

        void handle(Finish finish) {
            if (answer.isDone()) {
                // The connection ended while the request waited.
                return;
            }
            CompletionStage<? extends ApiMessage> stage;
            try {
                stage = handler.get();
            } catch (RuntimeException | Error e) {
                // On a thread of the pool the exception would otherwise be lost.
                answer.completeExceptionally(e);
                return;
            }
            if (stage == null) {
                answer.complete(null);
                return;
            }
            Callbacks.whenComplete(answer, (body, error) -> {
                if (answer.isCancelled()) {
                    stage.toCompletableFuture().cancel(false);
                }
            });
            Callbacks.whenComplete(finish.of(stage), (body, error) -> {
                if (error != null) {
                    answer.completeExceptionally(error);
                } else if (!answer.complete(body)) {
                    SliceRecords.releaseAll(body);
                }
            });
        }
    }
}
