package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.history.Fact;
import java.io.IOException;
import java.util.SplittableRandom;

/** Registers new schemas at irregular intervals. */
final class SchemaWriter implements Clients.Client {

    static final String NAME = "the client of the schema registry";

    private static final int LONGEST_PAUSE_MS = 2_000;

    private final Registry registry;
    private final PlanLedger ledger;
    private final SplittableRandom random;

    SchemaWriter(ChaosCluster cluster, PlanLedger ledger, SplittableRandom random) {
        this.registry = new Registry(cluster);
        this.ledger = ledger;
        this.random = random;
    }

    @Override
    public void step() throws InterruptedException {
        long sentMs = ledger.nowMs();
        String name = "Schema" + sentMs;
        try {
            ledger.note(new Fact.Registration(name, registry.register(name), sentMs));
            ledger.progressMs.put(NAME, sentMs);
        } catch (IOException e) {
            // No answer is no wrong answer.
        }
        Thread.sleep(1L + random.nextInt(LONGEST_PAUSE_MS));
    }

    @Override
    public void close() {
        registry.close();
    }
}
