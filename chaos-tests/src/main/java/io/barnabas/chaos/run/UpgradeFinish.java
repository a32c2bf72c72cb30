package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Victim;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The end of the scenario {@code upgrade}, while the clients still work. It raises the feature level, lets the nodes write
 * the new formats, and crashes all of them, so that they must recover from files of both releases.
 */
final class UpgradeFinish {

    private static final Duration STOPPING = Duration.ofSeconds(30);
    private static final Duration RESTART = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);

    /** The number of writes that must be acknowledged at the new level, which takes a few seconds. */
    private static final int WRITES = 2_000;

    /** The number of the crash. The faults of a plan are counted from 1. */
    private static final long CRASH = 0;

    private final ChaosCluster cluster;
    private final Victims victims;
    private final ActiveFaults active;
    private final Commentary commentary;

    UpgradeFinish(ChaosCluster cluster, Victims victims, ActiveFaults active, Commentary commentary) {
        this.cluster = cluster;
        this.victims = victims;
        this.active = active;
        this.commentary = commentary;
    }

    /**
     * Restarts all nodes with this release, whichever they ran last, finishes the upgrade, and crashes the cluster.
     *
     * @param acknowledged returns the number of writes that were acknowledged so far
     * @param draw the seed of the power loss
     * @throws IllegalStateException when the cluster does not recover from a step
     */
    void run(LongSupplier acknowledged, int draw) throws InterruptedException {
        commentary.say("restarting all nodes with this release");
        for (int id : cluster.members()) {
            ChaosNode node = cluster.node(id);
            node.terminate();
            node.awaitEnd(STOPPING);
            cluster.start(node, false);
            awaitService();
        }
        commentary.say("finishing the upgrade: "
                + cluster.command(STOPPING, "upgrade", "finish")
                        .lines()
                        .findFirst()
                        .orElse(""));
        awaitService();
        long enough = acknowledged.getAsLong() + WRITES;
        await(() -> acknowledged.getAsLong() < enough ? Optional.of("too few writes succeed") : Optional.empty());

        Victim all = new Victim.Everyone();
        commentary.say("upgrade: "
                + active.begin(CRASH, cluster.hasBlockDisks() ? new Fault.PowerLoss(all, draw) : new Fault.Kill(all))
                        .description());
        await(() -> active.heal(CRASH));
        awaitService();
    }

    private void awaitService() throws InterruptedException {
        await(() -> victims.lacking(Set.of()));
    }

    /** Waits until there is no obstacle. */
    private static void await(Supplier<Optional<String>> obstacle) throws InterruptedException {
        Waits.INTERRUPTIBLE
                .poll(RESTART, POLL, obstacle::get, Optional::isEmpty)
                .ifPresent(found -> {
                    throw new IllegalStateException("the upgrade cannot continue: " + found);
                });
    }
}
