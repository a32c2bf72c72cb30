package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of the quorum that miss one of their files when they start. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class LostMetadataFilesTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @RunsConcurrently
    @ValueSource(
            strings = {
                "raft-meta",
                "raft-meta.conf",
                "log_inprogress_\\d+",
                "image",
                "CURRENT",
                "MANIFEST-\\d+",
            })
    void aMemberGetsFromTheOthersWhatIsMissing(String name) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 100)) {
            int leader = quorum.leader();
            int member = leader == 3 ? 2 : 3;
            fill(quorum, leader);
            quorum.kill(member);
            Path lost = regularFiles(quorum.storage(member)).stream()
                    .filter(file -> file.getFileName().toString().matches(name)
                            && !file.getParent().endsWith(RatisMetadataQuorum.GROUP_ID.getUuid() + "/groups"))
                    .reduce((first, last) -> last)
                    .orElseThrow();
            Files.delete(lost);
            assertComesBack(quorum, member);
        }
    }

    @Test
    @RunsConcurrently
    void theOnlyVoterHasEverythingOrSaysWhatIsMissing() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, 100)) {
            fill(quorum, quorum.leader());
            long ids = quorum.node(1).image().nextProducerId();
            quorum.kill(1);
            Path files = directory.resolve("files");
            LocalQuorum.copy(quorum.storage(1), files);
            int refused = 0;
            for (Path lost : regularFiles(files)) {
                if (lost.getFileName().toString().startsWith("log_inprogress_")) {
                    // Nothing else tells of the entries that are newer than the last snapshot.
                    continue;
                }
                LocalQuorum.copy(files, quorum.storage(1));
                Files.delete(quorum.storage(1).resolve(files.relativize(lost)));
                try {
                    quorum.start(1);
                } catch (DamagedMetadataException e) {
                    assertThat(e).hasMessageContaining(quorum.storage(1).toString());
                    refused++;
                    continue;
                }
                quorum.leader();
                quorum.node(1).propose(MetadataCommand.NOTHING).get(60, TimeUnit.SECONDS);
                assertThat(quorum.node(1).image().nextProducerId())
                        .as("without %s", lost)
                        .isEqualTo(ids);
                quorum.stop(1);
            }
            assertThat(refused).isPositive();
        }
    }

    @Test
    @RunsConcurrently
    void aSnapshotThatWasReceivedAndNotSyncedIsAskedForAnew() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 100)) {
            int leader = quorum.leader();
            int member = leader == 3 ? 2 : 3;
            fill(quorum, leader);
            quorum.kill(member);
            // As an earlier release left it after a power cut: digests were synced, files were not.
            for (Path file : regularFiles(quorum.storage(member))) {
                if (file.toString().contains("/sm/")) {
                    MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
                    if (!file.toString().contains("/image")) {
                        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                            channel.truncate(0);
                        }
                    }
                }
            }
            assertComesBack(quorum, member);
        }
    }

    private static void assertComesBack(LocalQuorum quorum, int member) throws Exception {
        quorum.start(member);
        int leader = quorum.leader();
        quorum.node(leader)
                .propose(new MetadataCommand.AllocateProducerIds(1, 1))
                .get(60, TimeUnit.SECONDS);
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(quorum.node(member).image().nextProducerId())
                        .isEqualTo(quorum.node(leader).image().nextProducerId()));
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> {
            // Only a live node gets its vote back, and none sends heartbeats here.
            quorum.register(member);
            assertThat(quorum.node(leader).status().voters())
                    .extracting(QuorumStatus.Member::nodeId)
                    .containsExactlyInAnyOrder(1, 2, 3);
        });
    }

    /** Until there are a snapshot and closed segments. */
    private static void fill(LocalQuorum quorum, int leader) throws Exception {
        for (int i = 0; i < 250; i++) {
            quorum.node(leader)
                    .propose(new MetadataCommand.AllocateProducerIds(1, 1))
                    .get(60, TimeUnit.SECONDS);
        }
    }

    private static List<Path> regularFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
