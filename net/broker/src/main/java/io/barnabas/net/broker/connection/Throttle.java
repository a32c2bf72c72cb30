package io.barnabas.net.broker.connection;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.broker.security.quota.MutationQuota;
import io.barnabas.net.common.security.QuotaKey;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Counts one connection's use of its client's quotas. A client over its quota is answered at once and told its throttle
 * time, during which its requests are not read (KIP-219).
 */
final class Throttle {

    private static final double PERCENT_PER_NS = 100 / 1e9;

    /** Sets {@code throttleTimeMs} of a response, if it has the field. */
    private static final ClassValue<Optional<MethodHandle>> TELLING = new ClassValue<>() {
        @Override
        protected Optional<MethodHandle> computeValue(Class<?> message) {
            try {
                return Optional.of(MethodHandles.publicLookup()
                        .findVirtual(message, "setThrottleTimeMs", MethodType.methodType(message, int.class)));
            } catch (ReflectiveOperationException e) {
                return Optional.empty();
            }
        }
    };

    private static final Set<ApiKeys> MUTATING =
            EnumSet.of(ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_PARTITIONS, ApiKeys.DELETE_TOPICS);

    private final ClientQuotas quotas;
    private final MutationQuota mutations;
    private final Login login;
    private final AtomicLong workedNs = new AtomicLong();

    Throttle(ClientQuotas quotas, Login login) {
        this.quotas = quotas;
        this.login = login;
        this.mutations = new MutationQuota(quotas);
    }

    MutationQuota mutations() {
        return mutations;
    }

    /** Counts the time that a thread has worked for the client since {@code sinceNs}. */
    void worked(long sinceNs) {
        workedNs.addAndGet(System.nanoTime() - sinceNs);
    }

    /**
     * Counts a request that is answered; for a long request on the thread that encodes its response.
     *
     * @param body the response, in which the throttle time is set; null when there is none
     * @return for how many milliseconds the client is throttled
     */
    int answered(DecodedRequest request, @Nullable ApiMessage body) {
        long work = workedNs.getAndSet(0);
        if (!quotas.areSet() || !login.isKnown()) {
            return 0;
        }
        long silentMs = use(request, QuotaKey.WORK, work * PERCENT_PER_NS);
        if (request.api().key() == ApiKeys.PRODUCE || Tags.REDRIVEN_RECORDS.isIn(request.message())) {
            silentMs = Math.max(silentMs, use(request, QuotaKey.PRODUCED, request.sizeInBytes()));
        } else if (body != null
                && (request.api().key() == ApiKeys.FETCH || request.api().key() == ApiKeys.SHARE_FETCH)) {
            long consumed = SliceRecords.in(body)
                    .mapToLong(records -> records == null ? 0 : records.sizeInBytes())
                    .sum();
            silentMs = Math.max(silentMs, use(request, QuotaKey.CONSUMED, consumed));
        } else if (MUTATING.contains(request.api().key())) {
            silentMs = Math.max(silentMs, mutations.throttleMs());
        }
        int told = (int) Math.min(silentMs, Integer.MAX_VALUE);
        if (told > 0 && body != null) {
            TELLING.get(body.getClass()).ifPresent(telling -> tell(telling, body, told));
        }
        return told;
    }

    private long use(DecodedRequest request, QuotaKey key, double amount) {
        return quotas.use(key, login.principal(), request.clientId(), amount);
    }

    private static void tell(MethodHandle telling, ApiMessage body, int silentMs) {
        try {
            telling.invoke(body, silentMs);
        } catch (Throwable e) {
            throw new IllegalStateException(body.getClass() + " does not take a time", e);
        }
    }
}
