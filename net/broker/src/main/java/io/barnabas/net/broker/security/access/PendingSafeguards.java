package io.barnabas.net.broker.security.access;

import io.barnabas.net.RefusalLog;
import io.barnabas.net.admin.health.rules.NodeSafeguards.OpenUse;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** What a node does not enforce yet ({@code security.pending}), and the requests that it has served only for that reason. For any thread. */
public final class PendingSafeguards {

    public static final PendingSafeguards NONE = new PendingSafeguards(Set.of());

    static final int MAX_USES = 1_000;
    private static final int MAX_CHARS = 500;
    private static final long LOG_EVERY_MS = 60_000;
    private static final RefusalLog AUDIT = new RefusalLog(LoggerFactory.getLogger("io.barnabas.audit"), Level.INFO);

    private final Set<Safeguard> pending;
    /** By the hash of the use, because clients choose the names in it. */
    private final Map<Integer, Use> uses = new ConcurrentHashMap<>();

    private static final class Use {
        final String text;
        volatile long lastMs = elapsedMs();
        volatile long loggedMs = lastMs - LOG_EVERY_MS;

        Use(String text) {
            this.text = Controls.line(Words.shortened(text, MAX_CHARS));
        }
    }

    public PendingSafeguards(Set<Safeguard> pending) {
        this.pending = pending;
    }

    public boolean has(Safeguard safeguard) {
        return pending.contains(safeguard);
    }

    /**
     * Notes a request that a secure node would refuse, and logs it once a minute.
     *
     * @param kind equal for the requests that have the same text
     */
    public void note(List<?> kind, InetSocketAddress remote, Supplier<String> text) {
        int key = Objects.hash(kind, remote.getAddress());
        Use use = uses.get(key);
        if (use == null) {
            if (uses.size() >= MAX_USES) {
                // The newest use stays, so the last step is still refused for as long as it has to be.
                uses.clear();
            }
            use = uses.computeIfAbsent(key, _ -> new Use(text.get()));
        }
        long nowMs = elapsedMs();
        use.lastMs = nowMs;
        if (nowMs - use.loggedMs >= LOG_EVERY_MS) {
            use.loggedMs = nowMs;
            AUDIT.refused(use.text, remote, "allowed until the cluster is secure: " + use.text);
        }
    }

    private static long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    public Stream<OpenUse> uses() {
        long nowMs = elapsedMs();
        return uses.values().stream().map(use -> new OpenUse(use.text, Math.max(0, nowMs - use.lastMs)));
    }
}
