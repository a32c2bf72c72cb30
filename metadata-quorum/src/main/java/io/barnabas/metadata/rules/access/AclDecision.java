package io.barnabas.metadata.rules.access;

/** The decision of the access rules on an operation. */
public sealed interface AclDecision {

    /** A rule decides. */
    record ByRule(AccessRule rule) implements AclDecision {}

    /**
     * No rule is about that caller and operation.
     *
     * @param resourceHasRules whether there are rules about the resource, for other callers or operations
     */
    record NoRule(boolean resourceHasRules) implements AclDecision {}
}
