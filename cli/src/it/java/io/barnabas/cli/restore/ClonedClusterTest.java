package io.barnabas.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node and a copy of its disk share a bucket, which has the only copy of the first records. */
@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ClonedClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    @Test
    void theOriginalTakesItsDirectoryBackAndAnotherCloneForksIt() throws Exception {
        Path bucket = directory.resolve("bucket");
        try (OneNode original = new OneNode(directory.resolve("original"), false)) {
            TopicPartition orders = partlyRemote(original, bucket);
            List<String> shared = original.read(orders);
            original.close();
            copyDisk("winner");
            copyDisk("loser");

            try (OneNode winner = new OneNode(directory.resolve("winner"))) {
                winner.write(orders, System.currentTimeMillis(), "test", "test");
                succeed(winner.run(
                        "partition", "trim", "orders:0", "--before", Integer.toString(shared.size() + 1), "--yes"));
            }
            original.nodes().startAll();
            awaitStatus(original, "since this cluster last ran");
            assertThat(original.run("storage", "take-over", "--yes").err()).contains("--uploads discard");
            succeed(original.run("storage", "take-over", "--yes", "--uploads", "discard"));
            recover(original);
            assertThat(original.read(orders)).isEqualTo(shared);
            original.write(orders, System.currentTimeMillis(), "real");
            original.awaitUploaded(orders);
            List<String> all = original.read(orders);

            try (OneNode loser = new OneNode(directory.resolve("loser"))) {
                awaitStatus(original, "deletes nothing");
                assertThat(loser.run("storage", "take-over", "--yes").err()).contains("is still running");
                assertThat(original.run("storage", "fork", "--dry-run").out()).contains("probably the original");
                assertThat(loser.run("storage", "fork", "--dry-run").out())
                        .contains("copies the uploads")
                        .doesNotContain("probably the original");
                succeed(loser.run("storage", "fork", "--yes"));
                recover(loser);
                assertThat(loser.read(orders)).isEqualTo(shared);
                loser.write(orders, System.currentTimeMillis(), "rehearsal", "rehearsal");
                loser.awaitUploaded(orders);
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(original.status().out())
                                .contains("Remote storage")
                                .doesNotContain("Another copy"));
            }
            assertThat(original.refusedRestore(bucket, "--cluster", "unknown").err())
                    .contains(", last used from 127.0.0.1:");
            succeed(original.restore(bucket, "--topic", "orders", "--as", "again", "--cluster", storageIdOf(original)));
            assertThat(original.read(new TopicPartition("again", 0))).isEqualTo(all);
        }
    }

    @Test
    void aTrimByACloneThatCannotBeUndoneDoesNotMoveTheLogStartOfOtherCopies() throws Exception {
        Path bucket = directory.resolve("bucket");
        try (OneNode original = new OneNode(directory.resolve("original"), false)) {
            TopicPartition orders = partlyRemote(original, bucket);
            List<String> shared = original.read(orders);
            Path owner = bucket.resolve(storageIdOf(original)).resolve("owner");
            original.close();
            copyDisk("winner");
            copyDisk("forking");
            try (OneNode winner = new OneNode(directory.resolve("winner"))) {
                winner.awaitUploaded(orders);
                succeed(winner.run(
                        "partition", "trim", "orders:0", "--before", Integer.toString(shared.size()), "--yes"));
            }
            String beforeFork = Instant.now().toString();
            // The record of a clone that has run for an hour.
            Files.writeString(owner, Files.readString(owner).replaceFirst("\\[[0-9,]+]", "[]"));

            try (OneNode forking = new OneNode(directory.resolve("forking"))) {
                awaitStatus(forking, "since this cluster last ran");
                Run fork = forking.run("storage", "fork", "--yes");
                succeed(fork);
                assertThat(fork.out()).contains("set aside");
                recover(forking);
                assertThat(forking.read(orders)).isEqualTo(shared);
                assertThat(forking.refusedRestore(bucket, "--topic", "orders", "--as", "earlier", "--until", beforeFork)
                                .err())
                        .contains("several clusters", "(this cluster)");
            }

            original.nodes().startAll();
            awaitStatus(original, "since this cluster last ran");
            succeed(original.run("storage", "take-over", "--yes", "--uploads", "discard"));
            recover(original);
            assertThat(original.read(orders)).isEqualTo(shared);
        }
    }

    private static TopicPartition partlyRemote(OneNode original, Path bucket) throws Exception {
        original.backUpTo(bucket);
        TopicPartition orders = original.tiered(
                "orders", 1, Map.of("retention.ms", "-1", "segment.ms", "1", "local.retention.bytes", "1"));
        await().atMost(TIMEOUT).until(() -> {
            original.write(orders, System.currentTimeMillis(), "old");
            return original.offset(orders, OffsetSpec.earliestLocal()) > 0;
        });
        return orders;
    }

    private static String storageIdOf(OneNode owner) {
        return owner.run("storage", "take-over").out().replaceAll("(?s).*directory (\\S+) .*", "$1");
    }

    private void copyDisk(String name) throws IOException {
        Path from = directory.resolve("original");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(name).resolve(from.relativize(file)));
            }
        }
    }

    /** The only replica has stopped at its start, because the bucket was newer. */
    private static void recover(OneNode node) {
        succeed(node.run("partition", "recover", "orders:0", "--yes"));
    }

    private static void awaitStatus(OneNode node, String text) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(node.status().out()).contains(text));
    }

    private static void succeed(Run run) {
        assertThat(run.exit()).as(run.toString()).isZero();
    }
}
