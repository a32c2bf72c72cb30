package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.history.Fact;
import java.io.IOException;
import java.util.SplittableRandom;

/** Registers new schemas at irregular intervals. */
public final class SchemaWriter implements Client {

    public static final String NAME = "the client of the schema registry";

    private static final int LONGEST_PAUSE_MS = 2_000;

    private final Registry registry;
    private final FactRecorder recorder;
    private final SplittableRandom random;

    /** @param registry is closed with this client */
    public SchemaWriter(Registry registry, FactRecorder recorder, SplittableRandom random) {
        this.registry = registry;
        this.recorder = recorder;
        this.random = random;
    }

    @Override
    public void step() throws InterruptedException {
        long sentMs = recorder.nowMs();
        String name = "Schema" + sentMs;
        try {
            recorder.note(new Fact.Registration(name, registry.register(name), sentMs));
            recorder.noteProgress(NAME, sentMs);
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
