package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Success;
import io.barnabas.chaos.rules.everything.Answers;
import io.barnabas.chaos.rules.everything.Attempt;
import io.barnabas.chaos.rules.everything.EndOffset;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.RowChange;
import io.barnabas.chaos.rules.everything.Write;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Collects the observations of the clients and the operator. For any thread. */
final class Ledger {

    /** Users' keys begin with such characters, to which shells and parsers give a meaning. */
    private static final List<String> KEY_PREFIXES = List.of("", "-", "--", "@", "@@", "#", "%", "^");

    private static final Duration POLL = Duration.ofMillis(100);

    final Collection<Write> writes = new ConcurrentLinkedQueue<>();
    final Collection<AtomicReference<RowChange>> rowChanges = new ConcurrentLinkedQueue<>();
    final Collection<EndOffset> endOffsets = new ConcurrentLinkedQueue<>();
    final Collection<Answers.Registration> registrations = new ConcurrentLinkedQueue<>();
    final Collection<Answers.Lookup> lookups = new ConcurrentLinkedQueue<>();
    final Collection<Success> successes = new ConcurrentLinkedQueue<>();
    final Collection<Excuse> excuses = new ConcurrentLinkedQueue<>();
    final Collection<String> unresolved = new ConcurrentLinkedQueue<>();

    final Collection<Restored> restored = new ConcurrentLinkedQueue<>();

    /** The results of the checks that need a running cluster. */
    final Collection<Judgement> judgements = new ConcurrentLinkedQueue<>();

    /** The time at which each client has sent its last successful request. */
    final Map<String, Long> progressMs = new ConcurrentHashMap<>();

    /** Whether copies were ever throttled. A recovery can bring that setting back. */
    final AtomicBoolean hasSlowCopies = new AtomicBoolean();

    /** The hash of each value that is not trivial, by its key. */
    final Map<String, Integer> valueHashes = new ConcurrentHashMap<>();

    private final AtomicLong firstLossMs = new AtomicLong(Long.MAX_VALUE);

    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    private final Map<String, Long> acknowledgedMs = new ConcurrentHashMap<>();

    private final Map<String, Set<String>> taken = new ConcurrentHashMap<>();
    private final long beginNs = System.nanoTime();
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong producers = new AtomicLong();

    /**
     * A topic that a restore has reported as restored.
     *
     * @param ends the end offsets in its report, by the partitions of the original
     * @param uploaded the keys that were only in the bucket before the restore, and that it must therefore include
     */
    record Restored(String name, String original, Map<TopicPartition, Long> ends, Set<String> uploaded) {}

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

    /** Returns the key for a record that is about to be sent. */
    String newKey(Attempt.Origin origin, String topic) {
        long number = keys.incrementAndGet();
        String key = KEY_PREFIXES.get((int) (number % KEY_PREFIXES.size())) + "r" + number;
        attempts.put(key, new Attempt(key, number, topic, nowMs(), origin));
        return key;
    }

    String newRowKey() {
        return "row-r" + keys.incrementAndGet();
    }

    /** @param transactionalId empty for a producer without transactions */
    Attempt.Origin newSession(String transactionalId) {
        long session = producers.incrementAndGet();
        return new Attempt.Origin(transactionalId.isEmpty() ? "producer " + session : transactionalId, session, 0);
    }

    /** Notes a record that has just been acknowledged, or committed. */
    void acknowledge(Write write) {
        acknowledgedMs.put(write.key(), nowMs());
        writes.add(write);
    }

    Stream<Write> acknowledgedBefore(long ms) {
        return writes.stream().filter(write -> acknowledgedMs.getOrDefault(write.key(), Long.MAX_VALUE) < ms);
    }

    /** Returns the keys that the topic's share group has received, to which the caller may add. */
    Set<String> taken(String topic) {
        return taken.computeIfAbsent(topic, _ -> ConcurrentHashMap.newKeySet());
    }

    Stream<Write> acknowledged(String topic) {
        return writes.stream().filter(write -> write.topic().equals(topic) && !write.isAborted());
    }

    /** Notes that the operator is about to do something that may lose records. */
    void expectLoss() {
        firstLossMs.accumulateAndGet(nowMs(), Math::min);
    }

    /** Whether a log may have lost its end. Transactions may then be incomplete, or stay open. */
    boolean hasDamage() {
        return excuses.stream().anyMatch(excuse -> excuse.kind().isDamage());
    }

    /** Ends the open excuses of these kinds, since their causes are over. */
    void endExcuses(Excuse.Kind... kinds) {
        for (Excuse excuse : List.copyOf(excuses)) {
            if (List.of(kinds).contains(excuse.kind()) && excuse.untilMs() == Long.MAX_VALUE) {
                excuses.remove(excuse);
                excuses.add(new Excuse(excuse.kind(), excuse.topic(), nowMs(), excuse.kept()));
            }
        }
    }

    /** @param producerIds the producer ids with which each key is stored */
    Answers answers(Map<String, Set<Long>> producerIds) {
        Map<Long, Set<String>> clients = new TreeMap<>();
        // The scheduler writes a delayed record a second time.
        writes.stream()
                .filter(Write::hasOffset)
                .map(Write::key)
                .forEach(key -> producerIds
                        .getOrDefault(key, Set.of())
                        .forEach(id -> clients.computeIfAbsent(id, _ -> new HashSet<>())
                                .add(Objects.requireNonNull(attempts.get(key))
                                        .origin()
                                        .client())));
        return new Answers(
                List.copyOf(endOffsets),
                List.copyOf(registrations),
                List.copyOf(lookups),
                List.copyOf(successes),
                List.copyOf(attempts.values()),
                rowChanges.stream().map(AtomicReference::get).toList(),
                taken,
                clients,
                firstLossMs.get());
    }
}
