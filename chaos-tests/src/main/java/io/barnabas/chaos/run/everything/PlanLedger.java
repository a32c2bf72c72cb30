package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Adds to the recorded facts the state of a plan that may still change. For any thread. */
final class PlanLedger extends FactRecorder {

    private static final Duration POLL = Duration.ofMillis(100);

    final Collection<Excuse> excuses = new ConcurrentLinkedQueue<>();
    final Collection<String> unresolved = new ConcurrentLinkedQueue<>();

    final Collection<Restored> restored = new ConcurrentLinkedQueue<>();

    /** Whether copies were ever throttled. A recovery can bring that setting back. */
    final AtomicBoolean hasSlowCopies = new AtomicBoolean();

    /**
     * A topic that a restore has reported as restored.
     *
     * @param site the cluster that has the topic
     * @param ends the end offsets in its report, by the partitions of the original
     * @param uploaded the keys that were only in the bucket before the restore, and that it must therefore include
     */
    record Restored(PlanSite site, String name, String original, Map<TopicPartition, Long> ends, Set<String> uploaded) {
        static Restored of(PlanSite site, String name, String original, String report, Set<String> uploaded) {
            Map<TopicPartition, Long> ends = Pattern.compile("(?m)^" + name + " +(\\d+) +\\d+ +(\\d+)")
                    .matcher(report)
                    .results()
                    .collect(Collectors.toMap(
                            row -> new TopicPartition(original, Integer.parseInt(row.group(1))),
                            row -> Long.parseLong(row.group(2))));
            return new Restored(site, name, original, ends, uploaded);
        }
    }

    PlanLedger(Recorder recorder) {
        super(recorder);
    }

    /** Returns whether a condition has held within the timeout. */
    boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        return Waits.INTERRUPTIBLE.until(timeout, POLL, condition::getAsBoolean);
    }

    /** Returns the committed records that have keys of their own, and offsets. */
    Stream<Write> placed() {
        return facts().writes().stream().filter(write -> write.isCommitted() && !write.isRow() && write.hasOffset());
    }

    /** Notes that the operator is about to do something that may lose records. */
    void expectLoss() {
        note(new Fact.LossExpected(nowMs()));
    }

    /** Notes that the operator is about to do something that may bring back earlier users and ACLs. */
    void expectMetadataLoss() {
        note(new Fact.MetadataAtRisk(nowMs()));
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
}
