/**
 * The decisions of the balancer. {@link BalancePlanner} turns a {@link BalanceInput} of the cluster into a {@link BalancePlan}, and
 * {@link MoveBudget} chooses the steps that begin now.
 */
@NullMarked
package io.barnabas.net.feature.balance.rules;

import org.jspecify.annotations.NullMarked;
