package io.barnabas.metadata.group;

import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import io.barnabas.tasks.TaskRunner;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Configures a node's group coordinator.
 *
 * @param nodeId the node's id
 * @param incarnation the incarnation with which the node's process registers; the process does not coordinate shards
 *     given to another one
 * @param settings settings of the groups, which may change
 * @param transactionSettings settings of the transactions, which may change
 * @param clockMs the cluster's time, in ms since 1970; when it jumps, the shards are loaded again
 * @param isTimeKnown whether that time can be compared with stored timestamps
 * @param trusted whether the metadata quorum has heard from this node within its session timeout; when it has not,
 *     another node may coordinate its groups already, and all requests are refused
 * @param budget limits new groups, members and transactional ids
 * @param connectionLoad the share that the node uses of its limit of client connections
 */
public record GroupCoordinatorConfig(
        int nodeId,
        UUID incarnation,
        Supplier<GroupSettings> settings,
        Supplier<TransactionSettings> transactionSettings,
        LongSupplier clockMs,
        BooleanSupplier isTimeKnown,
        BooleanSupplier trusted,
        StateBudget budget,
        DoubleSupplier connectionLoad,
        TaskRunner tasks) {}
