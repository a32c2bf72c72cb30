package io.barnabas.net.broker.http;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Session;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.gossip.Gossip;
import io.barnabas.net.broker.gossip.rules.SharedEntries;
import io.barnabas.net.broker.security.login.DelegationTokens;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.tasks.Task;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The sessions of the console. They are in the memory of all nodes, and not in the metadata, so that users can sign in and out during an
 * outage of the quorum.
 */
public final class ConsoleSessions {

    private static final int MOST_OF_A_USER = 100;
    private static final int SECRET_BYTES = 32;
    private static final Duration STEP = Duration.ofMillis(500);
    private static final Duration SHARE_WAIT = Duration.ofSeconds(2);

    private final SharedEntries<Session> entries = new SharedEntries<>(MOST_OF_A_USER);
    private final SecureRandom random = new SecureRandom();
    private final Gossip<Session> gossip;
    private final LongSupplier clockMs;

    public ConsoleSessions(PeerAccess broker) {
        this.clockMs = () -> broker.clock().loginMs();
        this.gossip = new Gossip<>(
                entries,
                broker::otherNodes,
                (node, sessions, timeout) -> broker.peers()
                        .ask(node, AdminApis.GOSSIP_CONSOLE_SESSIONS, new Session.Batch(sessions), timeout));
    }

    /** Adds the sessions that another node has sent, and returns their number. */
    public int receive(Session.Batch batch) {
        batch.sessions().stream()
                .filter(session -> session.expiresMs() > clockMs.getAsLong())
                .forEach(entries::add);
        return batch.sessions().size();
    }

    /** Returns the task that tells nodes what they have missed, and removes expired sessions. */
    public Task task() {
        return new Task("sharing sessions", STEP, () -> {
            entries.removeBefore(clockMs.getAsLong());
            gossip.spread();
        });
    }

    /** Begins a session that the live nodes know when this returns, and returns its secret. */
    String begin(Identity user, String password, Duration timeout) throws InterruptedException {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        String secret = HexFormat.of().formatHex(bytes);
        share(new Session(
                hash(secret),
                user.principal(),
                List.copyOf(user.groups()),
                password,
                clockMs.getAsLong() + timeout.toMillis(),
                false));
        return secret;
    }

    /** Also ends a session that this node has not heard of yet, as just after its start. */
    void end(String secret, Duration timeout) throws InterruptedException {
        share(entries.find(hash(secret))
                .orElseGet(() ->
                        new Session(hash(secret), "", List.of(), "", clockMs.getAsLong() + timeout.toMillis(), false))
                .signedOut());
    }

    private void share(Session session) throws InterruptedException {
        entries.add(session);
        gossip.spreadNow(SHARE_WAIT);
    }

    /** Returns the session of a secret, unless it has ended or expired. */
    Optional<Session> find(String secret) {
        return open(hash(secret));
    }

    boolean isOpen(Session session) {
        return open(session.id()).isPresent();
    }

    private Optional<Session> open(String id) {
        return entries.find(id).filter(session -> !session.ended() && session.expiresMs() > clockMs.getAsLong());
    }

    static String hash(String text) {
        return DelegationTokens.fingerprint(text.getBytes(StandardCharsets.UTF_8));
    }
}
