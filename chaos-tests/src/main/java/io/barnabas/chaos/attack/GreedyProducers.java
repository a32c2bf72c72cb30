package io.barnabas.chaos.attack;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.common.protocol.Errors;

/** An attack with more well-behaved producers than a node can serve. */
record GreedyProducers() implements Attack {

    private static final String TOPIC = "attack-greed";
    private static final int PARTITIONS = 20;
    private static final int PRODUCERS = 200;
    private static final int IN_FLIGHT = 5;
    private static final int BATCH_BYTES = 1_000_000;

    @Override
    public String does() {
        return "200 producers keep 5 requests of 1 MB each in flight to one node";
    }

    @Override
    public Effect run(Target target) throws IOException, InterruptedException {
        Taken taken = new Taken();
        try (Crowd crowd = new Crowd()) {
            begin(crowd, PRODUCERS, target, taken);
            Pause.of(target.pressure());
        }
        return taken.effect(target);
    }

    /** The number of acknowledged batches, and the acknowledged end offset of each partition. */
    static final class Taken {

        private final AtomicInteger batches = new AtomicInteger();
        private final AtomicLongArray ends = new AtomicLongArray(PARTITIONS);

        private void add(int partition, long offset) {
            batches.incrementAndGet();
            ends.accumulateAndGet(partition, offset + 1, Math::max);
        }

        /** Checks that each partition reaches its acknowledged end offset. */
        Effect effect(Target target) throws IOException, InterruptedException {
            for (int i = 0; i < PARTITIONS; i++) {
                long end = target.endOf(TOPIC, i);
                if (ends.get(i) > end) {
                    return new Effect(
                            "partition " + i + " ends at offset " + end + ", but records were acknowledged up to "
                                    + ends.get(i),
                            true);
                }
            }
            return Effect.seen(batches + " batches of 1 MB were acknowledged");
        }
    }

    /**
     * Starts producers that send until the crowd is closed.
     *
     * @return the node that they send to
     */
    static int begin(Crowd crowd, int producers, Target target, Taken taken) throws IOException, InterruptedException {
        List<Integer> leaders = target.makeTopic(TOPIC, PARTITIONS, Map.of());
        for (int i = 0; i < PARTITIONS; i++) {
            int partition = i;
            byte[] request = Produce.frame(TOPIC, i, SlowReaders.incompressible(BATCH_BYTES));
            crowd.add(producers / PARTITIONS, target.kafka(leaders.get(i)), wire -> {
                wire.repeat(request, IN_FLIGHT);
                while (!crowd.isOver()) {
                    Produce.Answer answer = Produce.answer(wire);
                    if (answer.error() == Errors.NONE) {
                        taken.add(partition, answer.offset());
                    }
                    wire.send(request);
                }
            });
        }
        return leaders.getFirst();
    }
}
