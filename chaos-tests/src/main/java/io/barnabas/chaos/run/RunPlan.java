package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.run.load.Recorder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The clusters, the clients and the steps of a run, which {@link ChaosRun} executes.
 *
 * @param <E> the plan on its running clusters
 */
public interface RunPlan<E extends Execution<?>> {
    /**
     * The identity and the clusters of a run.
     *
     * @param name the name of the run in the journal
     * @param nodes the number of nodes in the journal
     * @param directory the directory for the journal, which is created
     * @param second a second cluster, which a line connects with the first
     * @param delay the delay of that line in each direction
     */
    record Setup(
            String name,
            long seed,
            int nodes,
            Path directory,
            ChaosCluster.Options first,
            Optional<ChaosCluster.Options> second,
            Duration delay) {}

    /**
     * The running clusters, and the means to report on them.
     *
     * @param pair present if the setup has a second cluster
     * @param troubles the list to which the commentary adds
     */
    record Stage(
            ChaosCluster first,
            Optional<ClusterPair> pair,
            Recorder recorder,
            Commentary commentary,
            List<String> troubles) {}

    Setup setup();

    /** Starts the servers that must run before the nodes start, and until they have ended. */
    default Closeable startServices() throws IOException {
        return () -> {};
    }

    /** Receives each event when it is written to the journal, from one thread at a time. */
    default void observe(Event event) {}

    /** Prepares the execution, without starting a client. */
    E prepare(Stage stage) throws IOException, InterruptedException;
}
