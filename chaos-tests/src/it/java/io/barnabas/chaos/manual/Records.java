package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.seeds.LiveFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** A partition with numbered records, each in a batch of its own, for tests that count what a recovery has saved. */
final class Records {

    private final Machines machines;
    private final ClusterClient cluster;
    private final TopicPartition partition;

    Records(Machines machines, String topic, int partition) {
        this.machines = machines;
        this.cluster = new ClusterClient(machines.bootstrap());
        this.partition = new TopicPartition(topic, partition);
    }

    /** Creates a topic with one partition on some nodes, and writes the records 0 to {@code count - 1} to all of them. */
    static Records create(Machines machines, String topic, int count, Integer... nodes) throws Exception {
        Records records = new Records(machines, topic, 0);
        try (Admin admin = records.cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(nodes)))))
                    .all()
                    .get();
        }
        records.write(0, count, 0);
        for (int node : nodes) {
            records.awaitInSegment(node, count - 1);
        }
        return records;
    }

    private static String value(int number) {
        return "record " + number + ".";
    }

    /** @param padding bytes in each record's key */
    void write(int from, int to, int padding) throws Exception {
        write(from, to, padding, System.currentTimeMillis());
    }

    void write(int from, int to, int padding, long timestamp) throws Exception {
        try (Producer<byte[], byte[]> producer = cluster.producer(Map.of("linger.ms", 0))) {
            for (int number = from; number < to; number++) {
                producer.send(new ProducerRecord<>(
                                partition.topic(),
                                partition.partition(),
                                timestamp,
                                new byte[padding],
                                value(number).getBytes(StandardCharsets.UTF_8)))
                        .get();
            }
        }
    }

    /** Returns the numbers of all records. */
    List<Integer> read() {
        List<Integer> numbers = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = cluster.consumer(Map.of("fetch.max.wait.ms", 10))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            await().atMost(Operator.TIMEOUT).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> numbers.add(Integer.valueOf(
                                new String(record.value(), StandardCharsets.UTF_8).replaceAll("\\D", ""))));
                return consumer.position(partition) >= end;
            });
        }
        return numbers;
    }

    /** Returns the nodes of the in-sync replicas. */
    List<Integer> isr() {
        try (Admin admin = cluster.admin()) {
            return cluster.topic(admin, partition.topic()).partitions().get(partition.partition()).isr().stream()
                    .map(Node::id)
                    .sorted()
                    .toList();
        }
    }

    /** Returns the first segment of a node's replica, in whichever of the machine's directories it is. */
    Path segment(int node) throws IOException {
        List<String> name = List.of("topic=" + partition.topic(), "partition=" + partition.partition());
        for (Path file : LiveFiles.in(machines.nodes().home(node)).stream()
                .filter(path -> path.endsWith("partition.properties"))
                .toList()) {
            if (Files.readAllLines(file).containsAll(name)) {
                return file.resolveSibling("log/00000000000000000000.log");
            }
        }
        throw new IOException("node " + node + " has no replica of " + partition);
    }

    /** Waits for records in a node's segment. A replica joins the ISR when its journal has them, and writes its segment later. */
    void awaitInSegment(int node, int... numbers) {
        List<String> values = IntStream.of(numbers).mapToObj(Records::value).toList();
        await().atMost(Operator.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(segmentText(node)).contains(values));
    }

    private String segmentText(int node) throws IOException {
        return Files.readString(segment(node), StandardCharsets.ISO_8859_1);
    }

    /** Changes a byte in each of some records on the disk of a stopped node, and marks the log as its scrubber would. */
    void damage(int node, int... numbers) throws IOException {
        String text = segmentText(node);
        for (int number : numbers) {
            text = text.replace(value(number), value(number).replace('r', 'x'));
        }
        Files.writeString(segment(node), text, StandardCharsets.ISO_8859_1);
        Files.writeString(segment(node).resolveSibling("needs-repair"), "a batch is damaged");
    }

    /** Changes a byte of a record on the disk of a running node, which does not notice it. */
    void overwrite(int node, int number) throws IOException {
        try (FileChannel file = FileChannel.open(segment(node), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'x'}), segmentText(node).indexOf(value(number)));
        }
    }

    /** Deletes all topics and the logs that a recovery has set aside, and waits until their files are gone. */
    static void deleteAll(Machines machines, Operator operator) throws Exception {
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            Set<String> topics = admin.listTopics().names().get();
            if (topics.contains("_schemas")) {
                operator.run("barnabas config set topic:_schemas schemas.delete.enable=true");
            }
            admin.deleteTopics(topics).all().get();
        }
        await().atMost(Operator.TIMEOUT).ignoreExceptions().until(() -> {
            for (int node = 1; node <= 3; node++) {
                operator.type(1, "barnabas set-aside delete --yes --node " + node);
            }
            return LiveFiles.in(machines.nodes().home(1).getParent()).stream()
                    .noneMatch(path -> path.endsWith("partition.properties"));
        });
    }
}
