package io.barnabas.net.feature.copy.link.reverse.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.log.TruncationPoint;
import io.barnabas.log.TruncationPoint.Found;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The order of the steps of a reverse, and the conditions for each. The command that creates the link has closed the topics.
 *
 * <pre>
 *   +--> are the ends of all logs final? --no--> abort open transactions, and wait
 *   |      |
 *   |    compare with the new primary; save and verify each tail; lower the offsets of groups
 *   |      |
 *   |    does any log have a tail? --no--> follow
 *   |      |
 *   +--- truncate
 * </pre>
 *
 * <p>An attempt is a function of the metadata and of the results of its {@link ReverseSteps}, and stores no state of its own. It
 * may end after any step, and the next one begins at the top, on any node, even while an earlier one still runs.
 *
 * <p>The invariant: every acknowledged, committed record of the old cluster is still in its log, or has reached the new primary at
 * the same offset, or is in the lost topic exactly once.
 */
public final class ReverseMachine {

    private final ReverseSteps steps;
    private final Map<TopicPartition, Fork> forks;
    private final long batchBytes;

    /** @param batchBytes the size above which a batch of saved records has only one record */
    public ReverseMachine(ReverseSteps steps, Map<TopicPartition, Fork> forks, long batchBytes) {
        this.steps = steps;
        this.forks = forks;
        this.batchBytes = batchBytes;
    }

    /** Returns the tail that a partition has now, without open transactions, and changes nothing. */
    public DivergentTail preview(TopicPartition partition) throws IOException {
        long end = steps.old(partition).read(Long.MAX_VALUE).end();
        return new TailSaver(steps, partition, fork(partition), end).preview();
    }

    /** Returns where the two logs of a partition begin. */
    public LogStarts starts(TopicPartition partition) throws IOException {
        return new LogStarts(
                steps.old(partition).read(Long.MAX_VALUE).start(),
                steps.primary(partition).read(Long.MAX_VALUE).start(),
                fork(partition).offset());
    }

    /**
     * Makes one attempt.
     *
     * @return whether the link follows now; if not, a truncation was proposed, and another attempt has to check it
     * @throws IOException with the reason why the reverse has to wait
     */
    public boolean attempt() throws IOException {
        Map<TopicPartition, Long> ends = finalEnds();
        Map<TopicPartition, Found> points =
                steps.forEach(forks.keySet(), partition -> save(partition, requireNonNull(ends.get(partition))));
        // Before a truncation, because a queue loads its offsets as soon as the truncated log has a leader. After it
        // again,
        // because consumers that are still connected can read the tail, and commit its offsets, until it is gone.
        Map<TopicPartition, Long> limits = new HashMap<>();
        points.forEach((partition, point) -> limits.put(partition, point.offset()));
        steps.lowerOffsets(limits);
        if (points.values().stream().anyMatch(Found::removesRecords)) {
            steps.truncate(points);
            return false;
        }
        steps.follow();
        return true;
    }

    private Map<TopicPartition, Long> finalEnds() throws IOException {
        try {
            return steps.forEach(
                    forks.keySet(),
                    partition -> point(partition, Long.MAX_VALUE).endOffset());
        } catch (Blocked e) {
            steps.abortTransactions();
            throw e;
        }
    }

    /** Returns the point at which a partition may be truncated, after its lost records were saved and read back. */
    private Found save(TopicPartition partition, long end) throws IOException {
        Fork fork = fork(partition);
        DivergentTail tail = new TailSaver(steps, partition, fork, end).save(batchBytes);
        return tail.isEmpty() ? new Found(fork.generation(), end, end) : point(partition, tail.from());
    }

    private Found point(TopicPartition partition, long offset) throws IOException {
        return switch (steps.truncationPoint(partition, offset)) {
            case TruncationPoint.NotReady(String reason) ->
                throw new Blocked(name(partition) + " is not ready (" + reason
                        + "); if this persists, run 'barnabas status' on the old cluster");
            // A leader with other metadata may still accept records, or may not have truncated its log yet.
            case Found found
            when found.generation() != fork(partition).generation() ->
                throw new Blocked("the leader of " + name(partition) + " has not applied the latest metadata yet");
            case Found found -> found;
        };
    }

    private Fork fork(TopicPartition partition) {
        return requireNonNull(forks.get(partition));
    }

    /** Returns the name of a partition as commands write it. */
    public static String name(TopicPartition partition) {
        return partition.topic() + ":" + partition.partition();
    }
}
