package io.barnabas.net.broker.security.quota;

import io.barnabas.metadata.rules.access.Quotas;
import io.barnabas.net.common.security.QuotaKey;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection's use of {@code controller_mutation_rate} (KIP-599). A topic of any size is admitted while the client is not
 * in debt; after that the client has to wait until the debt is worked off.
 */
public final class MutationQuota {

    private final ClientQuotas quotas;
    private long throttledAtNs;
    private long throttleNs;

    public MutationQuota(ClientQuotas quotas) {
        this.quotas = quotas;
    }

    /**
     * Counts partitions that a client is about to create or delete, and returns whether it may.
     *
     * @param refusable whether the client understands a refusal; other clients are always admitted, and throttled afterwards
     * @param partitions asked only when the client has a quota
     */
    public boolean admits(String principal, @Nullable String clientId, boolean refusable, IntSupplier partitions) {
        Optional<Quotas.Limit> limit = quotas.limit(QuotaKey.MUTATIONS, principal, clientId);
        if (limit.isEmpty()) {
            throttle(0, 0);
            return true;
        }
        int count = partitions.getAsInt();
        if (count <= 0) {
            return true;
        }
        long nowNs = System.nanoTime();
        Allowance allowance = quotas.allowance(QuotaKey.MUTATIONS, limit.get(), nowNs);
        double rate = limit.get().value();
        long waitNs = refusable ? allowance.useUnlessInDebt(count, rate, nowNs) : allowance.use(count, rate, nowNs);
        throttle(nowNs, waitNs);
        return !refusable || waitNs == 0;
    }

    private synchronized void throttle(long nowNs, long waitNs) {
        throttledAtNs = nowNs;
        throttleNs = waitNs;
    }

    /** Returns what is left of the throttle time of the last mutation, for the response. */
    public synchronized int throttleMs() {
        long leftNs = throttleNs == 0 ? 0 : Math.max(0, throttleNs - (System.nanoTime() - throttledAtNs));
        return (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(leftNs, TimeUnit.MILLISECONDS.toNanos(1)));
    }
}
