package io.barnabas.net.broker.security.access;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;

/** The permissions of one client. */
public interface Access {

    /** Permits everything to every client, for clusters without access rules. */
    Access OPEN = new Access() {
        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return true;
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return true;
        }

        @Override
        public Access quietly() {
            return this;
        }
    };

    /** Whether the client may perform the operation on a resource. A refusal is written to the audit log. */
    boolean allows(Operation operation, ResourceKind kind, String name);

    /** Whether the client may perform the operation on at least one resource of the kind, whatever the resource's name. */
    boolean allowsAny(Operation operation, ResourceKind kind);

    /**
     * Returns the same permissions without the audit log, for checks in which a "no" is no refusal: what to leave out of a
     * list, and whether another permission is needed.
     */
    Access quietly();

    /** Returns the client's permissions by the present rules. A request that has waited uses them for the records that it returns. */
    default Access now() {
        return this;
    }

    /** Whether these permissions are known to give the same answers as others, so that earlier answers still hold. */
    default boolean isSameAs(Access other) {
        return equals(other);
    }

    /** Whether the client may perform the operation on the cluster. */
    default boolean allowsCluster(Operation operation) {
        return allows(operation, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
    }

    /** Whether the client may perform the operation on a topic. */
    default boolean allowsTopic(Operation operation, String name) {
        return allows(operation, ResourceKind.TOPIC, name);
    }

    /** Whether the client may perform the operation on a group. */
    default boolean allowsGroup(Operation operation, String name) {
        return allows(operation, ResourceKind.GROUP, name);
    }

    /** Whether the client may perform the operation on a transactional id. */
    default boolean allowsTransaction(Operation operation, String id) {
        return allows(operation, ResourceKind.TRANSACTIONAL_ID, id);
    }
}
