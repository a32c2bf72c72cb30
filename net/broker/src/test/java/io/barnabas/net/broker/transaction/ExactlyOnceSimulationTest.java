package io.barnabas.net.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Transactions by the real rules of coordinator and partitions, over a network that loses, delays and repeats. */
class ExactlyOnceSimulationTest {

    /** {@code -Dsimulations=N} runs more. */
    private static final int RUNS = Integer.getInteger("simulations", 3_000);

    @Test
    void noTransactionIsTornLostOrLeftOpen() {
        simulate(true);
    }

    /** Those of the protocol before KIP-890 share an epoch, so that an EndTxn must not arrive twice. */
    @Test
    void producersOfTheOlderProtocolAreSafeToo() {
        simulate(false);
    }

    private static void simulate(boolean takesNewEpochs) {
        long first = Seeds.draw();
        for (long seed = first; seed < first + RUNS; seed++) {
            try {
                TransactionWorld world = new TransactionWorld(new SplittableRandom(seed), takesNewEpochs);
                world.run();
                world.check();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("run it again with -Dsimulations=1 -Dseed=" + seed, e);
            }
        }
    }

    /** So that a simulation that finds nothing says something. */
    @Test
    void aRuleThatIsSwitchedOffIsNoticed() {
        boolean isNoticed = false;
        for (long seed = 0; seed < RUNS && !isNoticed; seed++) {
            TransactionWorld world = new TransactionWorld(new SplittableRandom(seed), seed % 2 == 0);
            world.takeRepeatedEnds();
            try {
                world.run();
                world.check();
            } catch (AssertionError e) {
                isNoticed = true;
            }
        }
        assertThat(isNoticed).isTrue();
    }
}
