package io.barnabas.cli;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.LoggerFactory;

/**
 * The run from which Java makes a user's AOT cache of the nodes. Three nodes share this process, so that it loads the classes of
 * leaders and of followers. Their files are in the working directory, which {@code train-aot-cache} deletes.
 */
final class NodeTraining {

    private static final int NODES = 3;
    private static final String TOPIC = "training";

    /** Long, because the training runs at the lowest priority. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private NodeTraining() {}

    /** Exits the process, which stops the nodes. */
    static void runAndExit() {
        int exit = 1;
        try (ReservedPorts ports = ReservedPorts.forCluster(NODES)) {
            LocalCluster cluster = LocalCluster.create(Path.of("cluster"), NODES, ports.first());
            // Before the nodes: each would take the logging for ready while another one configures it.
            LoggerFactory.getILoggerFactory();
            for (LocalNode node : cluster.nodes()) {
                Files.writeString(node.settings(), "log.disk.reserve.bytes=0\n", StandardOpenOption.APPEND);
                String[] arguments = {
                    "node", "start", "--config", node.settings().toString()
                };
                Thread.ofPlatform().name("node-" + node.id()).start(() -> Barnabas.main(arguments));
            }
            use(new ClusterClient(cluster.bootstrap()));
            exit = 0;
        } catch (IOException | ExecutionException | InterruptedException | RuntimeException e) {
            LoggerFactory.getLogger(NodeTraining.class).error("the training failed", e);
        } finally {
            System.exit(exit);
        }
    }

    private static void use(ClusterClient cluster) throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.adminWithTimeout(TIMEOUT)) {
            if (!Waits.INTERRUPTIBLE.until(
                    TIMEOUT,
                    Duration.ofMillis(200),
                    () -> cluster.get(admin.describeCluster().nodes()).size() >= NODES)) {
                throw new IllegalStateException("not all nodes have registered");
            }
            admin.createTopics(List.of(new NewTopic(TOPIC, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
        }
        try (Producer<byte[], byte[]> producer = cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>(TOPIC, new byte[1], new byte[1])).get();
        }
        for (String protocol : List.of("classic", "consumer")) {
            try (Consumer<byte[], byte[]> consumer = cluster.consumer(Map.of(
                    ConsumerConfig.GROUP_ID_CONFIG, protocol,
                    ConsumerConfig.GROUP_PROTOCOL_CONFIG, protocol,
                    ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"))) {
                consumer.subscribe(List.of(TOPIC));
                if (consumer.poll(TIMEOUT).isEmpty()) {
                    throw new IllegalStateException("the record was not delivered");
                }
                consumer.commitSync();
            }
        }
    }
}
