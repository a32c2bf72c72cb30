package io.barnabas.cli.bench;

import io.barnabas.cli.bench.compare.Copier;
import io.barnabas.cli.bench.compare.KafkaJars;
import io.barnabas.cli.bench.compare.LinkRun;
import io.barnabas.cli.bench.compare.MirrorMakerCopier;
import io.barnabas.cli.bench.rules.Comparison;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares a link with MirrorMaker 2. */
@Command(
        name = "link",
        description = {
            "Compare a link with MirrorMaker 2 by copying the same topic between two local clusters with each.",
            "The first third of each copy is the warm-up. Every copy is read back and compared with the"
                    + " source. MirrorMaker is downloaded from Maven Central, which requires mvn. By default it runs"
                    + " for about three minutes, and needs 5 GB of disk."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench link --json link.json",
            "  barnabas bench link --compression zstd --standby-nodes 3"
        })
final class BenchLinkCommand implements Runnable {

    private static final int MOST_NODES = 5;
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    @Spec
    private CommandSpec spec;

    @Mixin
    private BenchReport report;

    @Mixin
    private WorkDirectory work;

    @Option(
            names = "--rounds",
            defaultValue = "2",
            description = "The number of rounds for each system (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--records",
            defaultValue = "2000000",
            description = "The number of records in the topic (default: ${DEFAULT-VALUE}).")
    private long records;

    @Option(
            names = "--record-size",
            defaultValue = "1000",
            description = "The size of each value, in bytes (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    @Option(
            names = "--partitions",
            defaultValue = "6",
            description = "The number of partitions (default: ${DEFAULT-VALUE}).")
    private int partitions;

    @Option(
            names = "--compression",
            defaultValue = "none",
            description = "The compression codec of the source's batches and of MirrorMaker's producer: none,"
                    + " gzip, snappy, lz4 or zstd (default: ${DEFAULT-VALUE}).")
    private String compression;

    @Option(
            names = "--standby-nodes",
            paramLabel = "N",
            defaultValue = "1",
            description = "The number of nodes in the standby cluster; the source has one node (default:"
                    + " ${DEFAULT-VALUE}).")
    private int standbyNodes;

    @Option(
            names = "--port",
            defaultValue = "23092",
            description = "The port of the source; if it is in use, the next free port is used (default:"
                    + " ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = "--mirrormaker-version",
            paramLabel = "VERSION",
            defaultValue = "4.3.2",
            description = "The version of MirrorMaker (default: ${DEFAULT-VALUE}).")
    private String version;

    @Option(
            names = "--mirrormaker-config",
            paramLabel = "KEY=VALUE",
            description = "A setting of MirrorMaker, such as standby.producer.batch.size=16384.")
    private Map<String, String> config = new LinkedHashMap<>();

    @Override
    public void run() {
        if (rounds < 1 || records < 1 || recordSize < 1 || partitions < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--rounds, --records, --record-size and --partitions must be at least 1");
        }
        if (standbyNodes < 1 || standbyNodes > MOST_NODES) {
            throw new ParameterException(spec.commandLine(), "--standby-nodes must be from 1 to " + MOST_NODES);
        }
        if (!CODECS.contains(compression)) {
            throw new ParameterException(
                    spec.commandLine(), "--compression must be one of " + String.join(", ", CODECS));
        }
        config.putIfAbsent("standby.producer.compression.type", compression);
        Copier mirrorMaker = new MirrorMakerCopier(version, KafkaJars.fetchMirrorMaker(work.path(), version), config);
        LinkRun.Load load = new LinkRun.Load(records, recordSize, partitions, compression);
        Comparison comparison = new LinkRun(
                        List.of(mirrorMaker, Copier.LINK),
                        new LinkRun.Settings(rounds, load, standbyNodes, work.forRun(), port, shown()),
                        spec.commandLine().getErr())
                .run();
        report.tell(
                spec.commandLine().getOut(),
                ComparisonPage.rows(comparison),
                ComparisonPage.tree(comparison),
                ComparisonPage.of(comparison));
    }

    private Map<String, String> shown() {
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("topic", records + " records of " + recordSize + " B in " + partitions + " partitions");
        shown.put("compression", compression);
        shown.put("nodes of the standby", Integer.toString(standbyNodes));
        shown.put("rounds", Integer.toString(rounds));
        shown.put("MirrorMaker's settings", config.toString());
        shown.put("Java", Runtime.version().toString());
        shown.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
        return shown;
    }
}
