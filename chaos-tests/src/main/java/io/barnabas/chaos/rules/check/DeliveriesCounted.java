package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.QueueRecords.Holding;
import io.barnabas.chaos.rules.check.QueueRecords.Item;
import java.util.List;

/**
 * Checks that the delivery count of a record only grows: a member that gets a record after another has released it sees
 * a higher count.
 */
public final class DeliveriesCounted implements Checker {

    @Override
    public String promise() {
        return "a queue counts the deliveries of each record";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        log.queues().holdings().forEach((item, holdings) -> judge(item, holdings, findings));
        return findings.judgement();
    }

    private static void judge(Item item, List<Holding> holdings, Findings findings) {
        for (Holding holding : holdings) {
            findings.checked();
            int known = holdings.stream()
                    .filter(before -> before.finishedNs() < holding.askedNs())
                    .mapToInt(Holding::deliveries)
                    .max()
                    .orElse(0);
            if (holding.deliveries() <= known) {
                findings.broken(
                        item + " had delivery count " + holding.deliveries() + " after delivery count " + known,
                        item.place());
            }
        }
    }
}
