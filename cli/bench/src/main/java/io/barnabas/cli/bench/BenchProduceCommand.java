package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.net.schema.format.SchemaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the throughput and latency of producers. */
@Command(
        name = "produce",
        description = "Measure produce throughput and acknowledgement latency, at full speed or at a fixed rate.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench produce --partitions 6 --records 1000000 --html produce.html",
            "  barnabas bench produce --throughput 5000 --record-size 100 --linger 0",
            "  barnabas bench produce --keyed --partitions 100 --record-size 100 --seconds 60"
        })
final class BenchProduceCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--records",
            defaultValue = "500000",
            description = "The number of records to measure (default: ${DEFAULT-VALUE}).")
    private long records;

    @Option(names = "--seconds", description = "Measure for this many seconds instead of a number of --records.")
    private Optional<Integer> seconds = Optional.empty();

    @Option(
            names = "--record-size",
            defaultValue = "1000",
            description = "The size of each record, in bytes (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    @Option(
            names = "--throughput",
            paramLabel = "N",
            defaultValue = "-1",
            description = "The total number of records per second, or -1 for no limit (default: ${DEFAULT-VALUE}).")
    private double throughput;

    @Option(
            names = "--producers",
            defaultValue = "1",
            description = "The number of producers (default: ${DEFAULT-VALUE}).")
    private int producers;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "5",
            description = "The duration of the warm-up, in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--acks",
            defaultValue = "all",
            description = "The producer's acks setting: 0, 1 or all (default: ${DEFAULT-VALUE}).")
    private String acks;

    @Mixin
    private ProducerOptions producer;

    @Option(
            names = "--linger",
            defaultValue = "5",
            description = "The producer's linger.ms, in milliseconds (default: ${DEFAULT-VALUE}).")
    private int linger;

    @Option(
            names = "--compression",
            defaultValue = "none",
            description = "The compression codec: none, gzip, snappy, lz4 or zstd (default: ${DEFAULT-VALUE}).")
    private String compression;

    @Option(
            names = "--schema-id",
            paramLabel = "ID",
            description = "Start each value with this schema id, for a topic that validates schemas.")
    private Optional<Integer> schemaId = Optional.empty();

    @Override
    public void run() {
        bench.require(List.of("0", "1", "all").contains(acks), "--acks takes 0, 1 or all, not " + acks);
        bench.require(
                records > 0 && recordSize >= 0 && producers > 0 && warmUp >= 0,
                "the numbers of records and producers must be at least 1, and sizes and times cannot be negative");
        bench.require(seconds.orElse(1) > 0, "--seconds must be above 0");
        Map<String, Object> parameters = producer.parameters(bench, warmUp);
        parameters.putAll(Map.of(
                "records",
                seconds.isPresent() ? 0 : records,
                "seconds",
                seconds.orElse(0),
                "size",
                recordSize,
                "rate",
                throughput,
                "producers",
                producers,
                "warm-up",
                warmUp,
                "acks",
                acks,
                "linger",
                linger,
                "codec",
                compression));
        byte[] prefix = schemaId.map(id -> new SchemaId.Numeric(id).bytes()).orElse(new byte[0]);
        bench.tell(workloads -> workloads
                .produce(Workload.of(Workload.Kind.PRODUCE, parameters), prefix)
                .showing("schema id", schemaId.map(String::valueOf).orElse("none")));
    }
}
