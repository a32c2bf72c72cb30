package io.barnabas.cli.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;

/** A team that tries to take the cluster's disks, groups, partitions and connections. Each abuse lasts until a time of {@link System#nanoTime}. */
final class RogueTeam {
    static final TopicPartition HOT = new TopicPartition("rogue.logs", 1);
    static final int MAX_CONNECTIONS = 8;

    /** The two quiet phases show how much the machine's noise changes a figure. */
    enum Phase {
        QUIET,
        FILLING_THE_DISKS,
        ASKING_FOR_TOO_MUCH,
        QUIET_AGAIN,
        LEAKING_CLIENTS
    }

    private final Properties login;
    private int groups;

    RogueTeam(Properties login) {
        this.login = login;
    }

    /** Takes the path of a login. Reads an abuse and its milliseconds from each line, and answers with the number of groups so far. */
    static void main(String[] arguments) throws IOException, InterruptedException {
        PrintStream answers = System.out;
        // The clients log there.
        System.setOut(System.err);
        RogueTeam team = new RogueTeam(PropertiesText.read(Path.of(arguments[0])));
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] words = line.split(" ");
            long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[1]));
            switch (Phase.valueOf(words[0])) {
                case QUIET, QUIET_AGAIN -> TimeUnit.NANOSECONDS.sleep(endNs - System.nanoTime());
                case FILLING_THE_DISKS -> team.fillDisks(endNs);
                case ASKING_FOR_TOO_MUCH -> team.askForTooMuch(endNs);
                case LEAKING_CLIENTS -> team.leakClients(endNs);
            }
            answers.println(team.groups);
        }
    }

    private Properties settings(String clientId) {
        Properties settings = new Properties();
        settings.putAll(login);
        settings.put("client.id", clientId);
        return settings;
    }

    KafkaProducer<String, String> producer(String clientId, Duration maxBlock) {
        Properties settings = settings(clientId);
        settings.putAll(
                Map.of("max.request.size", 3_000_000, "buffer.memory", 4_000_000, "max.block.ms", maxBlock.toMillis()));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes as fast as the nodes let it. */
    private void fillDisks(long endNs) {
        KafkaProducer<String, String> flood = producer("flood", Duration.ofMillis(500));
        try {
            String value = "x".repeat(10_000);
            while (System.nanoTime() < endNs) {
                var _ = flood.send(new ProducerRecord<>(HOT.topic(), Long.toString(System.nanoTime()), value));
            }
        } finally {
            flood.close(Duration.ZERO);
        }
    }

    /** Asks for unlimited retention, a huge topic and new groups, without a pause. */
    private void askForTooMuch(long endNs) throws InterruptedException {
        var forever = Map.<ConfigResource, Collection<AlterConfigOp>>of(
                new ConfigResource(ConfigResource.Type.TOPIC, HOT.topic()),
                List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET)));
        try (Admin admin = Admin.create(settings("script"))) {
            assertThatThrownBy(
                            () -> admin.incrementalAlterConfigs(forever).all().get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("rogue.wide", 20_000, (short) 3)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            while (System.nanoTime() < endNs) {
                try {
                    admin.alterConsumerGroupOffsets("rogue." + UUID.randomUUID(), Map.of(HOT, new OffsetAndMetadata(0)))
                            .partitionResult(HOT)
                            .get();
                    groups++;
                } catch (ExecutionException e) {
                    assertThat(e).hasCauseInstanceOf(PolicyViolationException.class);
                }
            }
        }
    }

    /** Starts ten clients a second, and closes none until the end. */
    private void leakClients(long endNs) throws InterruptedException {
        List<Admin> clients = new ArrayList<>();
        try {
            while (System.nanoTime() < endNs) {
                clients.add(Admin.create(settings("leak")));
                Thread.sleep(100);
            }
        } finally {
            clients.forEach(client -> client.close(Duration.ZERO));
        }
    }
}
