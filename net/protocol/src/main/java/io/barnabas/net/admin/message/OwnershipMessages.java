package io.barnabas.net.admin.message;

import java.util.List;

/** The admin requests of {@code barnabas storage}. */
public final class OwnershipMessages {

    private OwnershipMessages() {}

    /** The state of the cluster's claim to the remote storage, by the names that the metadata has. */
    public enum State {
        OWNER,
        OVERTAKEN,
        TAKING,
        SETTLING,
        FORKING
    }

    public enum Action {
        /** Refused if there is a choice between keeping and discarding the other cluster's uploads. */
        TAKE_OVER,
        TAKE_OVER_AND_KEEP,
        TAKE_OVER_AND_DISCARD,
        FORK
    }

    /** @param storageId the present directory, so that a repeated order does not fork twice */
    public record Order(Action action, String storageId, boolean dryRun) {}

    /** @param effects sentences for the operator; none if there is nothing to do */
    public record Effects(List<String> effects) {}

    /**
     * The state of the ownership.
     *
     * @param owns whether the cluster has just found its own record in the store
     * @param failure why the work is held up; empty if it is not
     */
    public record Status(String storageId, State state, boolean owns, String failure) {}
}
