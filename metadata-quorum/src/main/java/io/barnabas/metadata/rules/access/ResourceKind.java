package io.barnabas.metadata.rules.access;

import java.util.EnumSet;
import java.util.Set;

/** The kind of a resource that access rules protect. Names are those of Kafka's resource types. */
public enum ResourceKind {
    TOPIC,
    GROUP,
    CLUSTER,
    TRANSACTIONAL_ID,
    DELEGATION_TOKEN,
    USER;

    /** Returns the operations that Kafka defines for this kind. */
    public Set<Operation> operations() {
        return switch (this) {
            case TOPIC ->
                EnumSet.of(
                        Operation.READ,
                        Operation.WRITE,
                        Operation.CREATE,
                        Operation.DESCRIBE,
                        Operation.DELETE,
                        Operation.ALTER,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS);
            case GROUP ->
                EnumSet.of(
                        Operation.READ,
                        Operation.DESCRIBE,
                        Operation.DELETE,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS);
            case CLUSTER ->
                EnumSet.of(
                        Operation.CREATE,
                        Operation.CLUSTER_ACTION,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS,
                        Operation.IDEMPOTENT_WRITE,
                        Operation.ALTER,
                        Operation.DESCRIBE);
            case TRANSACTIONAL_ID -> EnumSet.of(Operation.WRITE, Operation.DESCRIBE, Operation.TWO_PHASE_COMMIT);
            case DELEGATION_TOKEN -> EnumSet.of(Operation.DESCRIBE);
            case USER -> EnumSet.of(Operation.CREATE_TOKENS, Operation.DESCRIBE_TOKENS);
        };
    }
}
