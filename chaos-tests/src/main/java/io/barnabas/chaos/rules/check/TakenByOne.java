package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.QueueRecords.Holding;
import io.barnabas.chaos.rules.check.QueueRecords.Item;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that no two members of a share group hold a record at the same time, and that an accepted record is not
 * delivered again.
 *
 * <p>A member certainly held a record if the cluster confirmed its acknowledgement, from the response that delivered
 * the record until that acknowledgement was sent. A delivery without a confirmed acknowledgement does not count as
 * holding.
 */
public final class TakenByOne implements Checker {

    @Override
    public String promise() {
        return "a queue's record is held by one member at a time";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        log.queues().holdings().forEach((item, holdings) -> judge(item, holdings, findings));
        return findings.judgement();
    }

    private static void judge(Item item, List<Holding> holdings, Findings findings) {
        findings.checked();
        List<Holding> certain = holdings.stream()
                .filter(Holding::isFinished)
                .sorted(Comparator.comparingLong(Holding::takenNs))
                .toList();
        for (int i = 1; i < certain.size(); i++) {
            Holding before = certain.get(i - 1);
            if (certain.get(i).takenNs() < before.finishingNs()) {
                findings.broken(
                        "clients " + before.client() + " and " + certain.get(i).client() + " had " + item
                                + " at the same time",
                        item.place());
            }
        }
        certain.stream()
                .filter(Holding::isAccepted)
                .findFirst()
                .ifPresent(done -> holdings.stream()
                        .filter(later -> later.askedNs() > done.finishedNs())
                        .findFirst()
                        .ifPresent(later -> findings.broken(
                                "client " + later.client() + " got " + item + ", which client " + done.client()
                                        + " had already acknowledged",
                                item.place())));
    }
}
