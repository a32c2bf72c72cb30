package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.QueueRecords.Holding;
import io.barnabas.chaos.rules.check.QueueRecords.Item;
import io.barnabas.chaos.rules.history.Call;
import java.util.List;

/**
 * Checks that a share group whose members consume until nothing is left receives every record that was acknowledged
 * with acks=all, repeatedly until a member accepts it.
 */
public final class TakenUntilDone implements Checker {

    @Override
    public String promise() {
        return "a queue delivers each record until it is acknowledged";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        for (QueueRecords.Queue queue : log.queues().queues()) {
            PartitionRecords partition = log.partition(queue.partition());
            partition.acknowledged().forEach((offset, entry) -> {
                boolean mayBeCompacted = partition.isCompacted() && log.sent().key(entry - 1) != Call.Send.NO_KEY;
                if (log.sent().acks(entry - 1) == Call.Acks.ALL && !mayBeCompacted) {
                    findings.checked();
                    Item item = new Item(queue.group(), queue.partition(), offset);
                    List<Holding> holdings = log.queues().holdings().getOrDefault(item, List.of());
                    if (!log.queues().isAccepted(item)) {
                        findings.broken(
                                item + " was forgotten: delivered " + holdings.size() + " times, and never accepted",
                                item.place());
                    }
                }
            });
        }
        return findings.judgement();
    }
}
