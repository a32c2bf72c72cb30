package io.barnabas.net.broker.clients;

import io.barnabas.net.admin.message.ClientMessages.Name;
import io.barnabas.net.broker.clients.ClientActivity.UserTotals;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The clients that have used this node in the last hour. Clients choose their ids, so those of each user are bounded, and further
 * ones are counted together. For any thread.
 */
public final class ClientRegistry {

    /** Stands for the users, and for the ids, addresses and software, that are not counted separately. */
    public static final String OTHERS = "(others)";

    /** The rates cover one to two of these. */
    public static final Duration SAMPLE_EVERY = Duration.ofSeconds(10);

    static final int MAX_USERS_WITH_METRICS = 200;

    private static final long KEPT_MS = TimeUnit.HOURS.toMillis(1);
    private static final int MAX_ID_CHARS = 200;
    private static final int CLIENT_BYTES = 1_500;
    private static final int PARTITION_BYTES = 200;

    private final int maxClients;
    private final AtomicInteger freeCounts;
    private final Map<Name, ClientActivity> clients = new HashMap<>();
    private final Map<String, Integer> clientsOfUsers = new HashMap<>();
    private final Map<String, UserTotals> users = new HashMap<>();

    /** Uses about a 32nd of the heap at most. */
    public ClientRegistry() {
        this(Runtime.getRuntime().maxMemory() / 32);
    }

    ClientRegistry(long bytes) {
        this.maxClients = Math.clamp(bytes / 2 / CLIENT_BYTES, 10, 50_000);
        this.freeCounts = new AtomicInteger(Math.clamp(bytes / 2 / PARTITION_BYTES, 10, 500_000));
    }

    /** Returns the client of a connection, which counts until {@link #leave}. */
    public synchronized ClientActivity join(Name wanted, long nowMs) {
        Name name = new Name(
                wanted.user(),
                Words.shortened(wanted.clientId(), MAX_ID_CHARS),
                wanted.address(),
                wanted.software(),
                wanted.listener());
        if (!clients.containsKey(name)
                && (clients.size() >= maxClients || clientsOfUsers.getOrDefault(name.user(), 0) >= maxClients / 4)) {
            name = new Name(name.user(), OTHERS, OTHERS, OTHERS, name.listener());
        }
        if (!clients.containsKey(name) && clients.size() >= 2 * maxClients) {
            name = new Name(OTHERS, OTHERS, OTHERS, OTHERS, name.listener());
        }
        ClientActivity client = clients.computeIfAbsent(name, added -> {
            clientsOfUsers.merge(added.user(), 1, Integer::sum);
            String user =
                    users.containsKey(added.user()) || users.size() < MAX_USERS_WITH_METRICS ? added.user() : OTHERS;
            return new ClientActivity(added, users.computeIfAbsent(user, _ -> new UserTotals()), freeCounts, nowMs);
        });
        client.connected(1);
        return client;
    }

    public void leave(ClientActivity client, long nowMs) {
        client.used(nowMs);
        client.connected(-1);
    }

    /** Notes a request. */
    public void use(ClientActivity client, long nowMs) {
        client.used(nowMs);
    }

    /** Moves the windows of the rates, and forgets old clients. While there are many, those that have left are kept for a minute. */
    public void sample(long nowMs) {
        for (ClientActivity client : all()) {
            client.sample(nowMs, KEPT_MS);
            forgetIfOld(client, nowMs);
        }
    }

    private synchronized void forgetIfOld(ClientActivity client, long nowMs) {
        String user = client.name().user();
        boolean isCrowded = 2 * clients.size() >= maxClients || clientsOfUsers.getOrDefault(user, 0) >= maxClients / 8;
        if (client.absentMs(nowMs) >= (isCrowded ? TimeUnit.MINUTES.toMillis(1) : KEPT_MS)) {
            clients.remove(client.name());
            client.forget();
            if (clientsOfUsers.computeIfPresent(user, (_, count) -> count == 1 ? null : count - 1) == null
                    && !user.equals(OTHERS)) {
                users.remove(user);
            }
        }
    }

    public synchronized List<ClientActivity> all() {
        return List.copyOf(clients.values());
    }

    /** Returns the counters of a bounded number of users. */
    public synchronized Map<String, UserTotals> users() {
        return Map.copyOf(users);
    }
}
