/**
 * The decisions of the balancer. {@link io.barnabas.net.feature.balance.rules.Planner} turns a {@link
 * io.barnabas.net.feature.balance.rules.BalanceInput} of the cluster into a {@link io.barnabas.net.feature.balance.rules.Plan}, and {@link
 * io.barnabas.net.feature.balance.rules.MoveBudget} chooses the steps that begin now.
 */
@NullMarked
package io.barnabas.net.feature.balance.rules;

import org.jspecify.annotations.NullMarked;
