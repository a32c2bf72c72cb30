package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.barnabas.cli.ClusterFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;
import org.slf4j.LoggerFactory;

/** Loses the new primary just as a reverse empties a compacted and a tiered topic of the old cluster. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
class LostPrimaryTest {

    private static final TopicPartition COMPACTED = new TopicPartition("stock", 0);
    private static final TopicPartition TIERED = new TopicPartition("clicks", 0);

    @TempDir
    static Path bucket;

    @RegisterExtension
    static final ClusterFixture OLD = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture PRIMARY = ClusterFixture.withLogins(1);

    @Test
    void theOldClusterStillHasEveryRecord() throws Exception {
        for (ClusterFixture cluster : List.of(OLD, PRIMARY)) {
            cluster.succeed("config set nodes storage.url=" + bucket
                    + " storage.backup.interval.ms=1000 storage.backup.retention.ms=0");
        }
        createTiered("clicks");
        OLD.succeed("topic create stock --partitions 1 --config cleanup.policy=compact");
        write(0, 5);
        PRIMARY.succeed("link create doomed --from " + OLD.bootstrap());
        soon().until(() ->
                PRIMARY.read(COMPACTED).size() == 5 && PRIMARY.read(TIERED).size() == 5);
        PRIMARY.succeed("link failover doomed --yes");
        write(5, 7);
        List<String> all = OLD.read(COMPACTED);
        Uuid id = OLD.admin()
                .describeTopics(List.of("clicks"))
                .allTopicNames()
                .get()
                .get("clicks")
                .topicId();
        String oldClicks = "clicks/" + new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        assertThat(PRIMARY.succeed("link reverse doomed --dry-run")).contains("barnabas set-aside list");

        reverseAndLoseThePrimary();
        assertThat(OLD.read(COMPACTED)).isEmpty();
        assertThat(OLD.read(TIERED)).isEmpty();
        if (becomesActive()) {
            assertThat(OLD.succeed("link failover doomed --yes"))
                    .contains("removed records of clicks, stock", oldClicks);
        } else {
            OLD.succeed("link delete doomed");
            OLD.succeed("config unset topic:stock follows");
            OLD.succeed("config unset topic:clicks follows");
        }

        // Neither new records at the same offsets nor the deletion of the emptied topics releases the old ones.
        write(100, 110);
        OLD.succeed("topic delete stock clicks --erase");
        // After the restart, nothing is purged for an hour.
        awaitSweep();
        OLD.nodes().stopAll();
        OLD.nodes().startAll();

        assertThat(OLD.run("status").out()).contains("has set aside 2 logs");
        OLD.succeed("set-aside restore stock --as stock");
        OLD.succeed("restore " + bucket + " --topic " + oldClicks);
        assertThat(OLD.read(COMPACTED)).hasSize(7).isEqualTo(all);
        assertThat(OLD.read(TIERED)).isEqualTo(all);
    }

    /** The reverse logs a truncation before it proposes it, and after it has last read from the primary. */
    private static void reverseAndLoseThePrimary() throws Exception {
        CompletableFuture<Void> commandEnded = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> trap = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().startsWith("link doomed: truncating")) {
                    commandEnded.join();
                    PRIMARY.nodes().stopAll();
                }
            }
        };
        Logger steps = (Logger) LoggerFactory.getLogger("io.barnabas.net.feature.copy.link.reverse.NodeSteps");
        trap.start();
        steps.setLevel(Level.INFO);
        steps.addAppender(trap);
        try {
            PRIMARY.run("link reverse doomed --timeout 1ms");
            commandEnded.complete(null);
            soon().until(() -> OLD.setAside().stream()
                            .filter(log -> !log.toString().contains(".unconfirmed."))
                            .count()
                    == 2);
        } finally {
            steps.detachAppender(trap);
            steps.setLevel(null);
        }
    }

    /** The reverse takes its last step without the primary, unless its description of that cluster has expired. */
    private static boolean becomesActive() {
        try {
            await().atMost(Duration.ofSeconds(10))
                    .until(() -> OLD.succeed("link list").contains("active"));
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    /** Waits until the directory of another topic, which is deleted now, has been purged. */
    private static void awaitSweep() throws Exception {
        createTiered("witness");
        OLD.write(new TopicPartition("witness", 0), 0, 1);
        soon().until(LostPrimaryTest::hasWitness);
        OLD.succeed("topic delete witness --erase");
        soon().until(() -> !hasWitness());
    }

    private static boolean hasWitness() throws IOException {
        try (Stream<Path> clusters = Files.list(bucket)) {
            return clusters.anyMatch(cluster -> Files.exists(cluster.resolve("topics/witness")));
        }
    }

    private static void createTiered(String topic) {
        OLD.succeed("topic create " + topic + " --partitions 1 --config remote.storage.enable=true");
    }

    private static void write(int from, int to) throws Exception {
        OLD.write(COMPACTED, from, to);
        OLD.write(TIERED, from, to);
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(1));
    }
}
