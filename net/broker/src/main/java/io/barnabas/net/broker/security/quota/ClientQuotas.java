package io.barnabas.net.broker.security.quota;

import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.Quotas;
import io.barnabas.net.common.security.QuotaKey;
import io.barnabas.net.common.text.HostText;
import io.barnabas.net.common.text.Words;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts each client's use of this node, and says for how long a client over its quota is to be throttled. */
public final class ClientQuotas {

    /** No quotas. */
    public static final ClientQuotas NONE = new ClientQuotas(() -> Quotas.NONE, 1);

    private static final String USER = "User:";
    private static final int MANY = 10_000;

    private final Supplier<Quotas> quotas;
    private final long mutationWindowSeconds;
    private final Map<Account, Allowance> accounts = new ConcurrentHashMap<>();

    private final ConnectionQuotas connections = new ConnectionQuotas();
    private final Map<String, Integer> openConnections = new ConcurrentHashMap<>();

    private record Account(QuotaKey key, QuotaEntity payer) {}

    /** @param mutationWindowSeconds for how long unused mutations are saved up; for other quotas it is one second */
    public ClientQuotas(Supplier<Quotas> quotas, long mutationWindowSeconds) {
        this.mutationWindowSeconds = mutationWindowSeconds;
        this.quotas = quotas;
    }

    /** The limits of connections that the node's settings give. */
    public ConnectionQuotas connections() {
        return connections;
    }

    /** Whether the cluster has any quotas. */
    public boolean areSet() {
        return !quotas.get().limits().isEmpty();
    }

    /**
     * Counts a client's use of a quota.
     *
     * @param principal such as {@code User:anna}
     * @return for how many milliseconds the client is to be throttled
     */
    public long use(QuotaKey key, String principal, @Nullable String clientId, double amount) {
        return use(key, limit(key, principal, clientId), amount);
    }

    Optional<Quotas.Limit> limit(QuotaKey key, String principal, @Nullable String clientId) {
        String user = principal.startsWith(USER) ? principal.substring(USER.length()) : principal;
        return quotas.get().of(key.kafkaName(), user, clientId == null ? "" : clientId);
    }

    /** Counts the connection of a user until it ends, or returns why the user may not have another. */
    public Optional<String> admitConnection(String principal, Channel connection) {
        int open = openConnections.merge(principal, 1, Integer::sum);
        connection
                .closeFuture()
                .addListener(
                        _ -> openConnections.computeIfPresent(principal, (_, left) -> left == 1 ? null : left - 1));
        return limit(QuotaKey.OPEN_CONNECTIONS, principal, null)
                .filter(limit -> open > limit.value())
                .map(limit -> "the quota " + QuotaKey.OPEN_CONNECTIONS.kafkaName() + " allows " + principal + " "
                        + Words.count((long) limit.value(), "connection") + " to each node");
    }

    /**
     * Counts a new connection, or returns for how many milliseconds its client should have waited. A refused one is not counted, or
     * clients that try again would keep their address locked out.
     */
    public long connect(InetAddress address) {
        long nowNs = System.nanoTime();
        return quotas.get()
                .of(QuotaKey.CONNECTIONS.kafkaName(), HostText.spellings(address))
                .map(limit -> allowance(QuotaKey.CONNECTIONS, limit, nowNs).useUnlessInDebt(1, limit.value(), nowNs))
                .map(TimeUnit.NANOSECONDS::toMillis)
                .orElse(0L);
    }

    private long use(QuotaKey key, Optional<Quotas.Limit> limit, double amount) {
        if (limit.isEmpty()) {
            return 0;
        }
        long nowNs = System.nanoTime();
        long waitNs = allowance(key, limit.get(), nowNs).use(amount, limit.get().value(), nowNs);
        return TimeUnit.NANOSECONDS.toMillis(waitNs);
    }

    Allowance allowance(QuotaKey key, Quotas.Limit limit, long nowNs) {
        if (accounts.size() > MANY) {
            accounts.values().removeIf(allowance -> allowance.isWhole(nowNs));
        }
        long windowSeconds = key == QuotaKey.MUTATIONS ? mutationWindowSeconds : 1;
        return accounts.computeIfAbsent(
                new Account(key, limit.payer()), account -> new Allowance(windowSeconds, nowNs));
    }
}
