package io.barnabas.net.broker.http;

import java.io.IOException;

/** Answers requests of one kind, on a thread that may block. */
@FunctionalInterface
public interface Page {
    Reply answer(PageRequest request) throws RefusedException, IOException, InterruptedException;

    /** Answers a request that another node has forwarded with its method and body. */
    default Reply answerForwarded(PageRequest request) throws RefusedException, InterruptedException {
        throw new RefusedException(405, "only GET requests are forwarded to other nodes");
    }

    /** Whether the page is served before a user has signed in. It is never forwarded to another node. */
    default boolean isPublic() {
        return false;
    }

    /** Whether the page uses the parameter {@code node} itself. Otherwise the request is forwarded to that node. */
    default boolean choosesNode() {
        return false;
    }
}
