package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterSecurity;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.chaos.run.Site;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.facts.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** A cluster of a plan, which also has its own disks, and directories for remote storage and tables. */
final class PlanSite extends Site {
    private static final int ADMIN_TIMEOUT_MS = 10_000;

    private final Disks disks;
    private final Bucket bucket;
    private final Bucket tables;
    private final Recoveries recoveries;

    private PlanSite(ChaosCluster cluster, Path directory, PlanLedger ledger, Commentary commentary)
            throws IOException {
        super(cluster, ClientProfile.PLAN, directory, ledger::nowMs, commentary);
        this.disks = new Disks(cluster);
        this.bucket = new Bucket(
                Files.createDirectories(directory.resolve(Bucket.NAME)).toAbsolutePath());
        this.tables =
                new Bucket(Files.createDirectories(directory.resolve("tables")).toAbsolutePath());
        this.recoveries = new Recoveries(cluster, machines(), disks, bucket, terminal(), ledger);
    }

    /** @throws IllegalStateException when the host cannot give the cluster its own network and disks */
    static PlanSite of(ChaosCluster cluster, Path directory, PlanLedger ledger, Commentary commentary)
            throws IOException {
        if (!cluster.hasLinks() || !cluster.hasBlockDisks()) {
            throw new IllegalStateException(
                    "the scenario needs root, network namespaces and loop devices, but has " + cluster.description());
        }
        return new PlanSite(cluster, directory, ledger, commentary);
    }

    Disks disks() {
        return disks;
    }

    Bucket bucket() {
        return bucket;
    }

    Bucket tables() {
        return tables;
    }

    Recoveries recoveries() {
        return recoveries;
    }

    /** Returns the security of a cluster in a secure plan. */
    ClusterSecurity security() {
        return cluster().security().orElseThrow();
    }

    /** Returns the factory of the plan's producers and consumers. */
    KafkaClients application() {
        return new KafkaClients(cluster().endpoint(Users.APPLICATION), ClientProfile.PLAN);
    }

    /** Returns a client of the schema registry, which the caller closes. */
    Registry registry() {
        return new Registry(cluster(), Users.APPLICATION);
    }

    /** Returns a client that gives up soon, which the caller closes. */
    Admin admin() {
        return kafka().admin(Map.of("default.api.timeout.ms", ADMIN_TIMEOUT_MS));
    }
}
