package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.chaos.run.load.facts.LogReader;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** A running cluster with the operator's means to act on it. */
public class Site {
    private final ChaosCluster cluster;
    private final ClientProfile profile;
    private final Machines machines;
    private final Nemesis nemesis;
    private final Terminal terminal;

    /** @param directory gets the output of commands */
    protected Site(
            ChaosCluster cluster, ClientProfile profile, Path directory, LongSupplier clockMs, Commentary commentary) {
        this.cluster = cluster;
        this.profile = profile;
        this.machines = new Machines(cluster, clockMs, commentary);
        this.nemesis = new Nemesis(machines, commentary);
        this.terminal = new Terminal(cluster, directory, commentary);
    }

    public final ChaosCluster cluster() {
        return cluster;
    }

    public final Machines machines() {
        return machines;
    }

    public final Nemesis nemesis() {
        return nemesis;
    }

    public final Terminal terminal() {
        return terminal;
    }

    /** Returns the factory of the administrator's clients. */
    public final KafkaClients kafka() {
        return new KafkaClients(cluster.endpoint(), profile);
    }

    /** Returns a new reader, which the caller closes. */
    public final LogReader reader(FactRecorder recorder, boolean isCommitted) {
        return new LogReader(recorder, kafka(), isCommitted);
    }
}
