package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Checks {@code share.order=key}. A confirmed acknowledgement proves that the lock was valid when it was sent, so no later record of
 * the key may have been received by then. Stale deliveries are never confirmed. The check ends when the operator does something
 * that takes a group's progress back.
 */
public final class KeysInOrder extends FactChecker {

    public KeysInOrder() {
        super("no worker of an ordered queue holds a record after a later one of its key was delivered");
    }

    @Override
    public void check(Facts facts) {
        long untilMs = LongStream.concat(
                        facts.all(Fact.LossExpected.class).stream().mapToLong(Fact.LossExpected::atMs),
                        facts.all(Fact.MetadataAtRisk.class).stream().mapToLong(Fact.MetadataAtRisk::atMs))
                .min()
                .orElse(Long.MAX_VALUE);
        facts.all(Fact.Held.class).stream()
                .filter(held -> held.acknowledgedMs() < untilMs)
                .sorted(Comparator.comparingLong(Fact.Held::receivedMs))
                .collect(Collectors.groupingBy(held -> List.of(held.partition(), held.key())))
                .values()
                .forEach(this::checkKey);
    }

    private void checkKey(List<Fact.Held> deliveries) {
        for (Fact.Held held : deliveries) {
            deliveries.stream()
                    .filter(later -> held.isConfirmed() && later.offset() > held.offset())
                    .findFirst()
                    .ifPresent(later -> require(
                            later.receivedMs() >= held.acknowledgedMs(),
                            () -> "offset " + held.offset() + " of " + held.partition() + " was still held "
                                    + (held.acknowledgedMs() - later.receivedMs()) + " ms after offset "
                                    + later.offset()
                                    + " with the same key " + held.key() + " was delivered"));
        }
    }
}
