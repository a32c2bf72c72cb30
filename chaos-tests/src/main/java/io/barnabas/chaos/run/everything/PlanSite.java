package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterSecurity;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.chaos.run.Machines;
import io.barnabas.chaos.run.Nemesis;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.facts.LogReader;
import io.barnabas.chaos.run.load.facts.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** A cluster with the operator's means to act on it. */
record PlanSite(
        ChaosCluster cluster,
        Machines machines,
        Nemesis nemesis,
        Disks disks,
        Bucket bucket,
        Bucket tables,
        Terminal terminal,
        Recoveries recoveries) {

    private static final int ADMIN_TIMEOUT_MS = 10_000;

    /** @throws IllegalStateException when the host cannot give the cluster its own network and disks */
    static PlanSite of(ChaosCluster cluster, Path directory, PlanLedger ledger, Commentary commentary)
            throws IOException {
        if (!cluster.hasLinks() || !cluster.hasBlockDisks()) {
            throw new IllegalStateException(
                    "the scenario needs root, network namespaces and loop devices, but has " + cluster.description());
        }
        Machines machines = new Machines(cluster, ledger::nowMs, commentary);
        Disks disks = new Disks(cluster);
        Terminal terminal = new Terminal(cluster, directory.resolve("commands"), commentary);
        Bucket bucket = new Bucket(
                Files.createDirectories(directory.resolve(Bucket.NAME)).toAbsolutePath());
        return new PlanSite(
                cluster,
                machines,
                new Nemesis(machines, commentary),
                disks,
                bucket,
                new Bucket(Files.createDirectories(directory.resolve("tables")).toAbsolutePath()),
                terminal,
                new Recoveries(cluster, machines, disks, bucket, terminal, ledger));
    }

    /** Returns the security of a cluster in a secure plan. */
    ClusterSecurity security() {
        return cluster.security().orElseThrow();
    }

    /** Returns the factory of the administrator's clients. */
    KafkaClients kafka() {
        return new KafkaClients(cluster.endpoint(), ClientProfile.PLAN);
    }

    /** Returns the factory of the plan's producers and consumers. */
    KafkaClients application() {
        return new KafkaClients(cluster.endpoint(Users.APPLICATION), ClientProfile.PLAN);
    }

    /** Returns a client of the schema registry, which the caller closes. */
    Registry registry() {
        return new Registry(cluster, Users.APPLICATION);
    }

    /** Returns a client that gives up soon, which the caller closes. */
    Admin admin() {
        return kafka().admin(Map.of("default.api.timeout.ms", ADMIN_TIMEOUT_MS));
    }

    /** Returns a new reader, which the caller closes. */
    LogReader reader(PlanLedger ledger, boolean isCommitted) {
        return new LogReader(ledger, kafka(), isCommitted);
    }
}
