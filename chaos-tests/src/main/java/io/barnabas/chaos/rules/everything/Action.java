package io.barnabas.chaos.rules.everything;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/** The action of a step. Each is allowed in any state, so that a plan stays valid when steps are removed. */
public enum Action {
    KILL(Kind.FAULT),
    STOP(Kind.FAULT),
    FREEZE(Kind.FAULT),
    CUT_POWER(Kind.FAULT),
    FILL_DISK(Kind.FAULT),
    STALL_DISK(Kind.FAULT),
    ISOLATE(Kind.FAULT),
    /** Cuts the link between a node and the next one. */
    CUT_LINK(Kind.FAULT),
    WRONG_MTU(Kind.FAULT),

    /** Restarts a node on an empty disk, and keeps the real one. */
    EMPTY_MOUNT(Kind.MISTAKE),
    /** Takes the snapshot for {@link #RESTORE_COPY}. */
    COPY_DISK(Kind.MISTAKE),
    LOSE_DIRECTORY(Kind.MISTAKE),
    RECOVER_PARTITIONS(Kind.MISTAKE),
    RECOVER_QUORUM(Kind.MISTAKE),

    JOIN(Kind.OPERATION),
    DECOMMISSION(Kind.OPERATION),
    MOVE(Kind.OPERATION),
    SET_REPLICAS(Kind.OPERATION),
    ADD_PARTITIONS(Kind.OPERATION),
    RECREATE_TOPIC(Kind.OPERATION),
    BALANCE(Kind.OPERATION),

    START(Kind.SEQUEL),
    THAW(Kind.SEQUEL),
    FREE_DISK(Kind.SEQUEL),
    RECONNECT(Kind.SEQUEL),
    RETURN_DISK(Kind.SEQUEL),
    RESTORE_COPY(Kind.SEQUEL);

    public enum Kind {
        FAULT,
        MISTAKE,
        OPERATION,
        /** Is drawn only as the sequel of another action. */
        SEQUEL
    }

    private final Kind kind;

    Action(Kind kind) {
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the action that usually follows on the same node, a few steps later. */
    Optional<Action> sequel() {
        return Optional.ofNullable(
                switch (this) {
                    case KILL, STOP, CUT_POWER, DECOMMISSION -> START;
                    case FREEZE -> THAW;
                    case FILL_DISK -> FREE_DISK;
                    case ISOLATE, CUT_LINK, WRONG_MTU -> RECONNECT;
                    case EMPTY_MOUNT -> RETURN_DISK;
                    case COPY_DISK -> RESTORE_COPY;
                    default -> null;
                });
    }

    boolean needsTopic() {
        return EnumSet.of(MOVE, SET_REPLICAS, ADD_PARTITIONS, RECREATE_TOPIC, RECOVER_PARTITIONS)
                .contains(this);
    }

    boolean needsNodes() {
        return this == MOVE || !(needsTopic() || this == JOIN || this == BALANCE);
    }

    /** Returns the values of which the action needs one; empty if it takes none. */
    List<String> choices() {
        return switch (this) {
            case SET_REPLICAS -> List.of("1", "2", "3");
            case ADD_PARTITIONS -> List.of("4", "5");
            case LOSE_DIRECTORY -> List.of("replicas", "journal", "index", "metadata", "partitions");
            default -> List.of();
        };
    }

    boolean isCommand() {
        return (kind == Kind.OPERATION && this != JOIN) || this == RECOVER_PARTITIONS || this == RECOVER_QUORUM;
    }

    /** Whether an operator can go on without waiting for the command. */
    boolean canRunInBackground() {
        return EnumSet.of(MOVE, SET_REPLICAS, ADD_PARTITIONS, BALANCE).contains(this);
    }
}
