package io.barnabas.net.admin;

import java.util.Optional;

/**
 * The wire format of an admin request, its answer and its refusal. New requests use {@link JsonEnvelope}; the other
 * implementations keep formats that were released before it existed.
 */
interface Envelope<Q, A> {

    /** The name that distinguishes this request from others with the same tag. */
    default String action() {
        return "";
    }

    /** Returns the {@link #action} that a request names. */
    default String actionIn(Field request) {
        return "";
    }

    void writeRequest(Q request, Field to);

    /** Returns the request, or throws an {@link AdminException} when it is invalid. */
    Q readRequest(Field from);

    void writeAnswer(A answer, Field to);

    /** Throws the refusal if the format has no place for one, which fails the Kafka request. */
    default void writeRefusal(AdminException refusal, Field request, Field to) {
        throw refusal;
    }

    /**
     * Returns the answer; empty if the response has none.
     *
     * @throws AdminException when the response is a refusal, or cannot be parsed
     */
    Optional<A> readAnswer(Field from);

    /** Whether the answer is added to the carrier's ordinary response, and not to an empty one. */
    default boolean extendsResponse() {
        return false;
    }

    /** Returns the arguments of a request for the audit log, without secrets. */
    default String arguments(Q request) {
        return "";
    }

    default boolean isDryRun(Q request) {
        return false;
    }

    /** Whether the node has made a request a dry run, because it needs a confirmation. */
    default boolean wasDryRun(A answer) {
        return false;
    }
}
