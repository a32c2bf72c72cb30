package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.TransactionRecords.Ended;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Call.EndTransaction.Consumed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a group consumes each offset once in transactions: the consumed ranges of the committed transactions are
 * contiguous from offset 0, and the group's position is at their end.
 *
 * <p>The records of a transaction with an unknown result show whether it was committed; see
 * {@link TransactionRecords.Ended#isCommitted}.
 */
public final class ConsumedOnce implements Checker {

    @Override
    public String promise() {
        return "records consumed in transactions are processed exactly once";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        Map<Call.Committed, List<Consumed>> byPosition = new HashMap<>();
        for (Ended transaction : log.transactions().ended()) {
            for (Consumed consumed : transaction.call().consumed()) {
                List<Consumed> committed = byPosition.computeIfAbsent(
                        new Call.Committed(consumed.group(), consumed.partition()), p -> new ArrayList<>());
                if (transaction.call().commits() && transaction.isCommitted()) {
                    committed.add(consumed);
                }
            }
        }
        byPosition.forEach((position, committed) ->
                judge(position, committed, log.transactions().positions().get(position), findings));
        return findings.judgement();
    }

    private static void judge(
            Call.Committed position, List<Consumed> committed, @Nullable Long last, Findings findings) {
        long next = 0;
        for (Consumed consumed : committed.stream()
                .sorted(Comparator.comparingLong(Consumed::from))
                .toList()) {
            findings.checked();
            if (consumed.from() < next) {
                broken(position, "counted offsets from " + consumed.from() + " to " + next + " twice", next, findings);
            } else if (consumed.from() > next) {
                broken(position, "passed over offsets from " + next + " to " + consumed.from(), next, findings);
            }
            next = Math.max(next, consumed.to());
        }
        if (last == null) {
            findings.undecided(
                    "no client read the offset of group " + position.group() + " in " + position.partition());
        } else if (Math.max(0, last) != next) {
            broken(position, "is at " + last + ", its transactions end at " + next, last, findings);
        }
    }

    private static void broken(Call.Committed position, String what, long offset, Findings findings) {
        findings.broken(
                "group " + position.group() + " on " + position.partition() + " " + what,
                new Place(
                        "group " + position.group() + " on " + position.partition(),
                        OptionalLong.of(offset),
                        OptionalLong.empty()),
                List.of());
    }
}
