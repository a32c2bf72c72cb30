package io.barnabas.metadata.rules.access;

/** An operation on a resource. Names are those of Kafka's ACL operations. */
public enum Operation {
    /** Stands for every operation; used in rules only. */
    ALL,
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    CLUSTER_ACTION,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    IDEMPOTENT_WRITE,
    CREATE_TOKENS,
    DESCRIBE_TOKENS,
    TWO_PHASE_COMMIT;

    /** Whether a rule that allows this operation allows {@code asked} too. Rules that deny imply nothing. */
    public boolean allows(Operation asked) {
        return this == ALL
                || this == asked
                || switch (asked) {
                    case DESCRIBE -> this == READ || this == WRITE || this == DELETE || this == ALTER;
                    case DESCRIBE_CONFIGS -> this == ALTER_CONFIGS;
                    default -> false;
                };
    }
}
