package io.barnabas.net.broker.admin;

import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Carries out one kind of admin request. The dispatcher has checked the row's permission, and has chosen this node. */
@FunctionalInterface
public interface AdminHandler<Q, A> {

    /** Must not block. To refuse the request, throw an {@link AdminException} or fail with one. */
    CompletionStage<A> handle(RequestContext context, Q request);

    /** Returns a handler that runs a function on a virtual thread, where it may block. */
    static <Q, A> AdminHandler<Q, A> blocking(Function<Q, A> function) {
        return (_, request) -> CompletableFuture.supplyAsync(() -> function.apply(request), Thread::startVirtualThread);
    }
}
