package io.barnabas.cli.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Times {@code barnabas restore} of a topic under a new name, from the start of its JVM until it has read the records back.
 *
 * @param program the command line of {@code barnabas}
 * @param topic a topic with the workload's records
 */
record RestoreRun(KeptCluster cluster, List<String> program, Workload workload, String topic) {

    private static final double NANOS = 1e9;
    private static final double MEGA = 1e6;

    /** Uploads the topic. It is complete by now, so the number of its objects does not depend on how fast it was written. */
    void backUp() {
        try {
            Files.createDirectories(KeptCluster.bucketIn(cluster.directory()));
        } catch (IOException e) {
            throw new CommandFailedException("cannot create the bucket: " + Failures.line(e), e);
        }
        cluster.set("storage.url", url());
        ClusterClient client = cluster.nodes().client();
        try (Admin admin = client.admin()) {
            ConfigEntry tiered = new ConfigEntry(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, "true");
            client.get(admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, topic),
                            List.of(new AlterConfigOp(tiered, AlterConfigOp.OpType.SET))))
                    .all());
        }
        new ProgressWait(workload.seconds("timeout"), _ -> {})
                .require("the backup of " + topic, () -> restoresAll(List.of("--dry-run", "--quick")));
    }

    Measurement run() {
        ClusterClient client = cluster.nodes().client();
        String copy = "bench-" + UUID.randomUUID();
        long begun = System.nanoTime();
        if (!restoresAll(List.of("--as", copy, "--bootstrap-server", client.bootstrap()))) {
            throw new CommandFailedException("not all records were restored: " + lastError());
        }
        double seconds = (System.nanoTime() - begun) / NANOS;
        try (Admin admin = client.admin()) {
            BenchTopic.erase(client, admin, copy);
        }
        double megabytes = workload.number("records") * workload.integer("size") / MEGA;
        return new Measurement(
                workload.name(),
                Workloads.shown(workload),
                List.of(Figure.low("restored", "s", seconds), Figure.high("throughput", "MB/s", megabytes / seconds)),
                List.of(),
                List.of());
    }

    /** Runs the command, and returns whether it has succeeded and reported all records. */
    private boolean restoresAll(List<String> options) {
        List<String> line = new ArrayList<>(program);
        line.addAll(List.of("restore", url(), "--topic", topic));
        line.addAll(List.of("--output", "json"));
        line.addAll(options);
        Path report = cluster.directory().resolve("restore.json");
        ProcessBuilder command = new ProcessBuilder(cluster.hosts().withStorage(line))
                .redirectOutput(report.toFile())
                .redirectError(errors().toFile());
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            Process process = command.start();
            try {
                if (!process.waitFor(workload.seconds("timeout").toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new CommandFailedException(
                            "the restore did not end within " + workload.integer("timeout") + " s; raise timeout");
                }
                return process.exitValue() == 0 && records(report) == (long) workload.number("records");
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot run the restore: " + Failures.line(e), e);
        } catch (InterruptedException e) {
            throw Pause.WAITS.interrupted(e);
        }
    }

    private static long records(Path report) throws IOException {
        return new ObjectMapper()
                .readTree(report.toFile())
                .path("partitions")
                .valueStream()
                .mapToLong(partition -> partition.path("end").asLong())
                .sum();
    }

    private String url() {
        return "file://" + KeptCluster.bucketIn(cluster.directory());
    }

    private Path errors() {
        return cluster.directory().resolve("restore.log");
    }

    private String lastError() {
        try {
            return Files.readAllLines(errors()).stream()
                    .reduce((_, last) -> last)
                    .orElse("the command gave no reason");
        } catch (IOException e) {
            return Failures.line(e);
        }
    }
}
