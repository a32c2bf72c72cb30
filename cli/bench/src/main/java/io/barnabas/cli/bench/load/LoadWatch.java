package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.WarmUp;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Runs a load beside a thread that looks at the nodes once a second, and decides when the load ends. */
final class LoadWatch {

    private LoadWatch() {}

    /**
     * Returns the result of the load.
     *
     * @param load sends until it is done, or until its argument returns false
     * @param proceedAfter is called with 1, 2, ... after each second, and returns whether the load should continue
     */
    static <T> T run(Function<BooleanSupplier, T> load, IntPredicate proceedAfter) {
        CountDownLatch over = new CountDownLatch(1);
        long begun = System.nanoTime();
        Callable<List<T>> loading = () -> {
            try {
                return List.of(load.apply(() -> over.getCount() > 0));
            } finally {
                over.countDown();
            }
        };
        Callable<List<T>> watching = () -> {
            try {
                int second = 1;
                while (!over.await(begun + TimeUnit.SECONDS.toNanos(second) - System.nanoTime(), TimeUnit.NANOSECONDS)
                        && proceedAfter.test(second)) {
                    second++;
                }
                return List.of();
            } finally {
                over.countDown();
            }
        };
        return Parallel.run(List.of(loading, watching)).getFirst().getFirst();
    }

    /** Runs a load until the nodes are warm; for the shortest time of the warm-up if their usage is not known. */
    static WarmUp.Outcome warmUp(WarmUp warmUp, BenchNodes nodes, Function<BooleanSupplier, ?> load) {
        if (warmUp.isNone()) {
            return WarmUp.Outcome.UNKNOWN;
        }
        List<NodeUsage> bySecond = new ArrayList<>(List.of(nodes.usage()));
        var _ = run(load, second -> {
            bySecond.add(nodes.usage());
            return !warmUp.isOver(bySecond) && nodes.hasDiskSpace();
        });
        return nodes.areKnown() ? warmUp.outcome(bySecond) : WarmUp.Outcome.UNKNOWN;
    }
}
