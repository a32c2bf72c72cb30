package io.barnabas.chaos.rules.everything;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The action of a step. Each is allowed in nearly any state, so that a plan stays valid when steps are removed. */
public enum Action {
    KILL(Kind.FAULT, Need.NODES),
    STOP(Kind.FAULT, Need.NODES),
    /** Stops the nodes one after the other, with as many seconds in between as the value says. */
    STOP_IN_TURN(Kind.FAULT, Need.NODES),
    FREEZE(Kind.FAULT, Need.NODES),
    CUT_POWER(Kind.FAULT, Need.NODES),
    FILL_DISK(Kind.FAULT, Need.NODES),
    STALL_DISK(Kind.FAULT, Need.NODES),
    ISOLATE(Kind.FAULT, Need.NODES),
    /** Cuts the link between a node and the next one. */
    CUT_LINK(Kind.FAULT, Need.NODES),
    WRONG_MTU(Kind.FAULT, Need.NODES),
    /** The machine that leads the topic's first partition sends to each other node only as many kbit/s as the value says. */
    SLOW_LEADER(Kind.FAULT, Need.TOPIC),
    WRONG_CLOCK(Kind.FAULT, Need.NODES),
    UNMOUNT_BUCKET(Kind.FAULT, Need.TIERING),
    ISOLATE_STANDBY(Kind.FAULT, Need.STANDBY),
    /** Cuts the power of the second cluster, and starts it again. */
    CRASH_STANDBY(Kind.FAULT, Need.STANDBY),
    /** A producer dies in a transaction. It has written to each topic, or to the output of the topic's application. */
    HANG_TRANSACTION(Kind.FAULT),
    KILL_CONVERTERS(Kind.FAULT, Need.TABLE),
    /** A frozen converter outlives a node that is killed, and may continue its round when it is thawed. */
    FREEZE_CONVERTERS(Kind.FAULT, Need.TABLE),
    UNMOUNT_TABLES(Kind.FAULT, Need.TABLE),

    HANG_DISK(Kind.LASTING_FAULT, Need.NODES),
    SLOW_DISK(Kind.LASTING_FAULT, Need.NODES),
    READ_ONLY_DISK(Kind.LASTING_FAULT, Need.NODES),

    /** Restarts a node on an empty disk, and keeps the real one. */
    EMPTY_MOUNT(Kind.MISTAKE, Need.NODES),
    /** Takes the snapshot for {@link #RESTORE_COPY}. */
    COPY_DISK(Kind.MISTAKE, Need.NODES),
    /** Cuts the power of a node, which then starts without a directory. */
    LOSE_DIRECTORY(Kind.MISTAKE, Need.NODES),
    /** Restarts a node with a retention of one second in its file, which the other nodes do not have. */
    DIFFERING_FILE(Kind.MISTAKE, Need.NODES),
    RECOVER_PARTITIONS(Kind.MISTAKE, Need.TOPIC),
    RECOVER_QUORUM(Kind.MISTAKE, Need.NODES),
    /** A new client writes to the standby, before it writes to the right cluster. */
    WRITE_TO_STANDBY(Kind.MISTAKE, Need.STANDBY),

    /** Recovers a snapshot of node 1 as a cluster that can reach only the bucket, and shortens its retention. */
    START_CLONE(Kind.MISTAKE, Need.TIERING),

    /** A staging cluster with the same cluster id and topic names uploads to the bucket. */
    SHARE_BUCKET(Kind.SIDE_TASK, Need.TIERING),
    /** Restores the backup into a new cluster. */
    RESTORE_CLUSTER(Kind.SIDE_TASK, Need.TIERING),
    /** Writes jobs to a queue, whose worker turns them into dead letters. */
    REJECT_JOBS(Kind.SIDE_TASK),
    REDRIVE(Kind.SIDE_TASK),
    /** Creates more topics and groups at once than a space allows. */
    FLOOD_SPACE(Kind.SIDE_TASK),
    /** Writes to a team's topic, commits positions in it, and deletes it. */
    DELETE_TEAM_TOPIC(Kind.SIDE_TASK),
    UNDELETE_TEAM_TOPIC(Kind.SIDE_TASK),

    JOIN(Kind.OPERATION),
    DECOMMISSION(Kind.OPERATION, Need.NODES),
    MOVE(Kind.OPERATION, Need.TOPIC, Need.NODES),
    SET_REPLICAS(Kind.OPERATION, Need.TOPIC),
    ADD_PARTITIONS(Kind.OPERATION, Need.TOPIC),
    RECREATE_TOPIC(Kind.OPERATION, Need.TOPIC),
    /** Lets a topic keep its records for good. */
    EXTEND_RETENTION(Kind.OPERATION, Need.TOPIC, Need.RETENTION),
    BALANCE(Kind.OPERATION),
    /** Writes the file for {@link #APPLY}. */
    EXPORT(Kind.OPERATION),
    /** Looks up the key of the topic's newest record. */
    GET(Kind.OPERATION, Need.TOPIC),
    /** Restores a topic from the bucket, under a new name. */
    RESTORE_TOPIC(Kind.OPERATION, Need.TOPIC, Need.TIERING),
    BURST(Kind.OPERATION),

    /** Locks out a user who has followed the topic since the start, over Kafka and HTTP. */
    REVOKE(Kind.SECURITY, Need.TOPIC),
    /** Replaces the CA and the certificates up to a stage. The other stages follow when the cluster is healthy at the end. */
    REPLACE_CA(Kind.SECURITY),

    FAIL_OVER(Kind.FAILOVER, Need.STANDBY),
    /** A failover that drains the link first. */
    SWITCH_OVER(Kind.FAILOVER, Need.STANDBY),

    /** Throttles the copying of replicas, so that a small log stands for a large one. */
    SLOW_COPIES(Kind.PREPARATION),
    /** The clients stay stopped until the cluster is healthy at the end. */
    STOP_CLIENTS(Kind.PREPARATION),
    UPGRADE(Kind.PREPARATION, Need.NODES, Need.UPGRADE),
    /** Upgrades the remaining nodes, and raises the feature level. */
    FINISH_UPGRADE(Kind.PREPARATION, Need.UPGRADE),

    START(Kind.SEQUEL, Need.NODES),
    /** Empties the disk of a decommissioned node, and lets it join as a new one. */
    REUSE_NODE(Kind.SEQUEL, Need.NODES),
    FAST_COPIES(Kind.SEQUEL),
    THAW(Kind.SEQUEL, Need.NODES),
    FREE_DISK(Kind.SEQUEL, Need.NODES),
    RECONNECT(Kind.SEQUEL, Need.NODES),
    FAST_LEADER(Kind.SEQUEL),
    RESET_CLOCK(Kind.SEQUEL, Need.NODES),
    MOUNT_BUCKET(Kind.SEQUEL, Need.TIERING),
    THAW_CONVERTERS(Kind.SEQUEL, Need.TABLE),
    MOUNT_TABLES(Kind.SEQUEL, Need.TABLE),
    RECONNECT_STANDBY(Kind.SEQUEL, Need.STANDBY),
    RETURN_DISK(Kind.SEQUEL, Need.NODES),
    RESTORE_COPY(Kind.SEQUEL, Need.NODES),
    STOP_CLONE(Kind.SEQUEL, Need.TIERING),
    /** Gives the clone its own directory, in which its short retention then applies. */
    FORK_CLONE(Kind.SEQUEL, Need.TIERING),
    /** Takes the directory in the bucket over, after all nodes have started on old copies of their disks. */
    KEEP_UPLOADS(Kind.SEQUEL, Need.TIERING),
    APPLY(Kind.SEQUEL),
    REVERSE(Kind.SEQUEL, Need.STANDBY);

    public enum Kind {
        FAULT,
        /** Stays to the end of the plan, while new clients must be served. */
        LASTING_FAULT,
        MISTAKE,
        OPERATION,
        /** Uses its own cluster or topic, and is drawn only with the steps that give it a meaning. */
        SIDE_TASK,
        /** Needs a secure cluster. */
        SECURITY,
        /** Has an effect only once in a plan. */
        FAILOVER,
        /** Is drawn only before other actions. */
        PREPARATION,
        /** Is drawn only as the sequel of another action. */
        SEQUEL
    }

    /** An argument of the step, or a feature of the plan. */
    enum Need {
        NODES,
        TOPIC,
        TIERING,
        RETENTION,
        TABLE,
        STANDBY,
        UPGRADE
    }

    private final Kind kind;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<Need> needs;

    Action(Kind kind, Need... needs) {
        this.kind = kind;
        this.needs = Set.of(needs);
    }

    public Kind kind() {
        return kind;
    }

    boolean needs(Need need) {
        return needs.contains(need);
    }

    /** Whether a topic has the features that the action needs. */
    boolean suits(PlanTopic topic) {
        return topicFeature().map(topic::has).orElse(true);
    }

    /** Returns the feature that the action needs in a topic. */
    Optional<PlanTopic.Feature> topicFeature() {
        if (needs(Need.TIERING)) {
            return Optional.of(PlanTopic.Feature.TIERING);
        } else if (needs(Need.RETENTION)) {
            return Optional.of(PlanTopic.Feature.RETENTION);
        }
        return needs(Need.TABLE) ? Optional.of(PlanTopic.Feature.TABLE) : Optional.empty();
    }

    /** Whether the manual promises that clients can write while the action is carried out, if there is no fault. */
    public boolean keepsTopicsAvailable() {
        return kind == Kind.OPERATION
                || kind == Kind.SECURITY
                || needs(Need.TABLE)
                || this == SLOW_COPIES
                || this == FAST_COPIES
                || this == APPLY;
    }

    /** Whether the action touches no node and no disk. A process that waits for a hung disk cannot even be killed. */
    boolean canFollowLastingFault() {
        return keepsTopicsAvailable() && this != DECOMMISSION && this != RESTORE_TOPIC;
    }

    /** Returns the actions of which one usually follows a few steps later, on the same node. */
    List<Action> sequels() {
        return switch (this) {
            case DECOMMISSION -> List.of(START, REUSE_NODE);
            case START_CLONE -> List.of(STOP_CLONE, FORK_CLONE);
            default -> sequel().stream().toList();
        };
    }

    private Optional<Action> sequel() {
        return Optional.ofNullable(
                switch (this) {
                    case KILL, STOP, STOP_IN_TURN, CUT_POWER -> START;
                    case SLOW_LEADER -> FAST_LEADER;
                    case SLOW_COPIES -> FAST_COPIES;
                    case FREEZE -> THAW;
                    case FILL_DISK -> FREE_DISK;
                    case ISOLATE, CUT_LINK, WRONG_MTU -> RECONNECT;
                    case WRONG_CLOCK -> RESET_CLOCK;
                    case UNMOUNT_BUCKET -> MOUNT_BUCKET;
                    case FREEZE_CONVERTERS -> THAW_CONVERTERS;
                    case UNMOUNT_TABLES -> MOUNT_TABLES;
                    case ISOLATE_STANDBY -> RECONNECT_STANDBY;
                    case EMPTY_MOUNT -> RETURN_DISK;
                    case COPY_DISK -> RESTORE_COPY;
                    case EXPORT -> APPLY;
                    case FAIL_OVER, SWITCH_OVER -> REVERSE;
                    default -> null;
                });
    }

    /** Returns the values of which the action needs one; empty if it takes none. */
    List<String> choices() {
        return switch (this) {
            case SET_REPLICAS -> List.of("1", "2", "3");
            case ADD_PARTITIONS -> List.of("4", "16");
            case STOP_IN_TURN -> List.of("1", "5", "17");
            case SLOW_LEADER -> List.of("64", "512");
            case LOSE_DIRECTORY -> List.of("replicas", "journal", "index", "metadata", "partitions");
            case WRONG_CLOCK -> List.of("ahead", "behind");
            case REJECT_JOBS -> List.of("many", "large");
            case REVOKE -> List.of("deny-acl", "remove-acl", "remove-user");
            case REPLACE_CA -> List.of("trust", "switch", "finish");
            case BURST -> List.of("topics", "groups", "producers");
            case FAIL_OVER -> List.of("restart-producers", "forget-producers");
            default -> List.of();
        };
    }

    /** Whether the action runs a command that an operator may interrupt. */
    boolean isInterruptible() {
        return canRunInBackground()
                || kind == Kind.FAILOVER
                || EnumSet.of(
                                RECOVER_PARTITIONS,
                                RECOVER_QUORUM,
                                DECOMMISSION,
                                RECREATE_TOPIC,
                                RESTORE_TOPIC,
                                UNDELETE_TEAM_TOPIC,
                                RESTORE_CLUSTER,
                                REVERSE,
                                FINISH_UPGRADE)
                        .contains(this);
    }

    /** Whether an operator can go on without waiting for the command. */
    boolean canRunInBackground() {
        return EnumSet.of(MOVE, SET_REPLICAS, ADD_PARTITIONS, BALANCE, APPLY, REDRIVE)
                .contains(this);
    }
}
