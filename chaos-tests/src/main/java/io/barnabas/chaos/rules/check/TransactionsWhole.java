package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.TransactionRecords.Ended;
import io.barnabas.chaos.rules.check.TransactionRecords.LastReading;
import java.util.List;
import java.util.Set;

/**
 * Checks that the final reading of each {@code read_committed} consumer has all records of a transaction or none, and
 * that the consumers agree. If the commit was confirmed, it must have all. Takes time linear in records and readers.
 */
public final class TransactionsWhole implements Checker {

    @Override
    public String promise() {
        return "a transaction is read whole or not at all";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        TransactionRecords transactions = log.transactions();
        long unread = 0;
        for (Ended transaction : transactions.ended()) {
            if (transaction.call().commits() && !transaction.call().values().isEmpty()) {
                findings.checked();
                List<LastReading> readings = transactions.lastReadingsOf(transaction);
                if (readings.isEmpty() || !readings.stream().allMatch(LastReading::isWhole)) {
                    unread++;
                } else {
                    readings.stream()
                            .mapToInt(LastReading::client)
                            .distinct()
                            .forEach(client -> judge(transactions, transaction, client, findings));
                }
            }
        }
        if (unread > 0) {
            findings.undecided("cannot check " + unread + " transactions, whose partitions nobody read to their ends");
        }
        return findings.judgement();
    }

    private static void judge(TransactionRecords transactions, Ended transaction, int client, Findings findings) {
        List<Long> values = transaction.call().values();
        Set<Long> seen = transaction.seenBy(client);
        if (transaction.isCommitted() && seen.size() < values.size()) {
            long missing = values.stream()
                    .filter(value -> !seen.contains(value))
                    .findFirst()
                    .orElseThrow();
            findings.broken(
                    "client " + client + " was shown " + seen.size() + " of " + values.size()
                            + " records of a transaction of "
                            + transaction.call().id() + " that "
                            + (transaction.isConfirmed() ? "was confirmed" : "somebody was shown")
                            + "; value " + missing + " is missing",
                    Place.ofValue(transactions.partitionOf(missing), missing));
        }
    }
}
