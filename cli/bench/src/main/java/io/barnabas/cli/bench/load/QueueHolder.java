package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A member of a share group in a process of its own, which acquires records and does nothing with them until it is killed.
 */
public final class QueueHolder implements AutoCloseable {

    private static final String READY = "ready";
    private static final String HOLDING = "holding";

    private final Process process;
    private final BufferedReader said;

    private QueueHolder(Process process) {
        this.process = process;
        this.said = process.inputReader(StandardCharsets.UTF_8);
    }

    static QueueHolder start(ClusterClient cluster, String group, String topic) {
        try {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            QueueHolder.class.getName(),
                            topic)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            Properties settings = new Properties();
            cluster.shareConsumerSettings(Map.of(
                            ConsumerConfig.GROUP_ID_CONFIG,
                            group,
                            ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG,
                            "explicit"))
                    .forEach((name, value) -> settings.put(name, value.toString()));
            try (OutputStream out = process.getOutputStream()) {
                settings.store(out, null);
            }
            return new QueueHolder(process);
        } catch (IOException e) {
            throw new CommandFailedException("cannot start another consumer: " + e.getMessage(), e);
        }
    }

    /** Waits until the member polls. */
    void awaitReady() {
        await(READY);
    }

    /** Waits until the member has acquired records. */
    void awaitHolding() {
        await(HOLDING);
    }

    private void await(String word) {
        try {
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                if (line.equals(word)) {
                    return;
                }
            }
            throw new CommandFailedException("the other consumer ended");
        } catch (IOException e) {
            throw new CommandFailedException("the other consumer ended: " + e.getMessage(), e);
        }
    }

    /** Kills the process, as when its machine runs out of memory. */
    void kill() {
        process.destroyForcibly();
    }

    @Override
    public void close() {
        kill();
    }

    /** Reads the consumer's settings from the standard input, and reports when it holds records. */
    public static void main(String[] arguments) throws IOException {
        Properties settings = new Properties();
        settings.load(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (KafkaShareConsumer<byte[], byte[]> consumer =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(arguments[0]));
            // Members that have left may have released records, and a poll fails while earlier ones are unacknowledged.
            ConsumerRecords<byte[], byte[]> released;
            do {
                released = consumer.poll(Duration.ofSeconds(3));
                released.forEach(consumer::acknowledge);
            } while (!released.isEmpty());
            System.out.println(READY);
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                // The records are about to be sent.
            }
            System.out.println(HOLDING);
            while (true) {
                Thread.sleep(Duration.ofMinutes(1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
