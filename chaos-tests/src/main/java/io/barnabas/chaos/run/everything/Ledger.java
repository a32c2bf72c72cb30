package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Answers;
import io.barnabas.chaos.rules.everything.EndOffset;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.Write;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Collects the observations of the clients and the operator. For any thread. */
final class Ledger {

    /** Users' keys begin with such characters, to which shells and parsers give a meaning. */
    private static final List<String> KEY_PREFIXES = List.of("", "-", "--", "@", "@@", "#", "%", "^");

    private static final Duration POLL = Duration.ofMillis(100);

    final Collection<Write> writes = new ConcurrentLinkedQueue<>();
    final Collection<EndOffset> endOffsets = new ConcurrentLinkedQueue<>();
    final Collection<Answers.Registration> registrations = new ConcurrentLinkedQueue<>();
    final Collection<Answers.Lookup> lookups = new ConcurrentLinkedQueue<>();
    final Collection<Answers.Success> successes = new ConcurrentLinkedQueue<>();
    final Collection<Excuse> excuses = new ConcurrentLinkedQueue<>();
    final Collection<String> unresolved = new ConcurrentLinkedQueue<>();

    /** The topics that a restore has reported as restored, by their new names. */
    final Map<String, String> restored = new ConcurrentHashMap<>();

    private final Map<String, Set<String>> taken = new ConcurrentHashMap<>();
    private final long beginNs = System.nanoTime();
    private final AtomicLong keys = new AtomicLong();

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
    }

    /** Returns whether a condition has held within the timeout. */
    boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long deadlineMs = nowMs() + timeout.toMillis();
        while (!condition.getAsBoolean()) {
            if (nowMs() > deadlineMs) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    String newKey() {
        long number = keys.incrementAndGet();
        return KEY_PREFIXES.get((int) (number % KEY_PREFIXES.size())) + "r" + number;
    }

    /** Returns the keys that the topic's share group has received, to which the caller may add. */
    Set<String> taken(String topic) {
        return taken.computeIfAbsent(topic, _ -> ConcurrentHashMap.newKeySet());
    }

    Stream<Write> acknowledged(String topic) {
        return writes.stream().filter(write -> write.topic().equals(topic) && !write.isAborted());
    }

    /** Whether a log may have lost its end. Transactions may then be incomplete, or stay open. */
    boolean hasDamage() {
        return excuses.stream().anyMatch(excuse -> excuse.kind().isDamage());
    }

    /** Notes that all clients use the new primary from now on. */
    void endFailover() {
        if (excuses.removeIf(excuse -> excuse.kind() == Excuse.Kind.FAILOVER)) {
            excuses.add(new Excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, nowMs()));
        }
    }

    Answers answers() {
        return new Answers(
                List.copyOf(endOffsets),
                List.copyOf(registrations),
                List.copyOf(lookups),
                List.copyOf(successes),
                taken);
    }
}
