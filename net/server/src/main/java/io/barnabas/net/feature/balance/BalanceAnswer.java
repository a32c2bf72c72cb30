package io.barnabas.net.feature.balance;

import io.barnabas.net.feature.balance.rules.BalanceReport;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a request for the balancer: a report, or the reason why there is none.
 *
 * @param retriable whether the request may succeed when it is repeated; an order may have taken effect all the same
 */
public record BalanceAnswer(
        @Nullable BalanceReport report, @Nullable String error, boolean retriable) {

    static BalanceAnswer of(BalanceReport report) {
        return new BalanceAnswer(report, null, false);
    }

    static BalanceAnswer refused(String reason) {
        return new BalanceAnswer(null, reason, false);
    }

    static BalanceAnswer unavailable(String reason) {
        return new BalanceAnswer(null, reason, true);
    }
}
