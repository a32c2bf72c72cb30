package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.run.Commentary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.function.Consumer;

/** A cluster with the operator's means to act on it. */
record Site(
        ChaosCluster cluster,
        Machines machines,
        Disks disks,
        Terminal terminal,
        Recoveries recoveries,
        Ledger ledger,
        Commentary commentary) {

    static Site of(ChaosCluster cluster, Path directory, Consumer<String> tell) throws IOException {
        Ledger ledger = new Ledger();
        Commentary commentary = new Commentary(tell, new ArrayList<>(), System.nanoTime());
        Machines machines = new Machines(cluster, ledger, commentary);
        Disks disks = new Disks(cluster);
        Terminal terminal = new Terminal(cluster, directory.resolve("commands"), commentary);
        return new Site(
                cluster,
                machines,
                disks,
                terminal,
                new Recoveries(cluster, machines, disks, terminal, ledger),
                ledger,
                commentary);
    }
}
