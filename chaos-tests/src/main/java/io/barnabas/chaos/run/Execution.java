package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * A {@link RunPlan} on its running clusters. {@link ChaosRun} calls the methods in this order. After an exception, it calls only
 * {@link #close}. For one thread.
 *
 * @param <S> a step of the plan
 */
public interface Execution<S> extends Closeable {
    void startClients() throws IOException, InterruptedException;

    List<S> steps();

    /** Returns false if the remaining steps must be skipped. */
    boolean execute(S step) throws InterruptedException;

    /** Ends all faults, and waits until the clusters have recovered or the time for that is over. */
    void heal() throws InterruptedException;

    /** Stops the clients, and records the final state as far as the clusters have recovered. */
    void readBack() throws InterruptedException;

    /** Ends the remaining clients, and all that the execution has started itself. */
    @Override
    void close() throws IOException;

    /** Records the results of the plan's own checks. */
    void noteFindings();

    /** Returns the clusters that steps have started, whose logs are searched too. */
    default List<ChaosCluster> otherClusters() {
        return List.of();
    }

    /** Returns the reasons why the clusters have not recovered, if any. */
    Collection<String> unresolved();
}
