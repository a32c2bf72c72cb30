package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Kafka that syncs each batch, also those of its internal topics. The setting is dynamic, so this system takes its turns on the
 * brokers of the other Kafka, and needs no start and no warm-up of its own.
 */
public record SyncingKafka(ComparedSystem owner) implements ComparedSystem {

    public static final Map<String, String> SETTINGS = Map.of("log.flush.interval.messages", "1");

    @Override
    public String name() {
        return Comparison.SYNCING;
    }

    @Override
    public Map<String, String> turnSettings() {
        return SETTINGS;
    }

    /** Takes only the workloads that measure steady writes. */
    @Override
    public Optional<Workload> adapt(Workload workload) {
        return switch (workload.kind()) {
            case START, SCAN, RESTORE, FAILOVER, PARTITIONS, RESTART, CATCH_UP, JOIN -> Optional.empty();
            default -> owner.adapt(workload).filter(_ -> workload.text("kafka").equals("both"));
        };
    }

    @Override
    public Layout layOut(Path directory, List<Integer> ports, Hosts hosts) {
        return owner.layOut(directory, ports, hosts);
    }
}
