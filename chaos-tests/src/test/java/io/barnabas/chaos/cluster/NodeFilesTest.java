package io.barnabas.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFilesTest {

    private static final String CONTENT = "round".repeat(50_000);

    @TempDir
    private Path data;

    private final SplittableRandom random = new SplittableRandom(1);

    private Path write(String name, String content, Duration age) throws IOException {
        Path file = data.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
        return Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age)));
    }

    private static boolean isIntact(Path file) throws IOException {
        return Files.exists(file) && Files.readString(file).equals(CONTENT);
    }

    @Test
    void aJournalInUseIsDamagedInEveryWay() throws IOException {
        Set<String> kinds = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            Path idle = write("journal/0.journal", CONTENT, Duration.ofHours(1));
            // In the future, so that it is recent however slow the test is.
            Path active = write("journal/1.journal", CONTENT, Duration.ofHours(-1));

            String damage = new NodeFiles(data, random).damageJournal().orElseThrow();

            assertThat(isIntact(idle) && isIntact(active)).as(damage).isFalse();
            kinds.add(damage.replaceAll("[01]\\.journal", "file"));
        }
        assertThat(kinds).hasSize(4);
    }

    @Test
    void aJournalThatIsMissingOrLeftOverIsNotDamaged() throws IOException {
        assertThat(new NodeFiles(data, random).damageJournal()).isEmpty();
        Path old = write("journal/0.journal", CONTENT, Duration.ofHours(1));

        assertThat(new NodeFiles(data, random).damageJournal()).isEmpty();
        assertThat(isIntact(old)).isTrue();
    }

    @Test
    void onlyReplicasWithoutAnySurvivingByteVanish() throws IOException {
        assertThat(new NodeFiles(data, random).deleteUnsyncedReplicas()).isEmpty();
        Path unsynced = write("partitions/a/log/0.log", "", Duration.ZERO);
        Path rolled = write("partitions/b/log/7.log", "", Duration.ZERO);
        Path expired = write("partitions/c/log/007.log", "", Duration.ZERO);
        Path synced = write("partitions/b/log/0.log", CONTENT, Duration.ZERO);

        for (int i = 0; i < 20; i++) {
            new NodeFiles(data, random).deleteUnsyncedReplicas();
        }

        assertThat(unsynced.getParent().getParent()).doesNotExist();
        assertThat(rolled).exists();
        assertThat(expired).exists();
        assertThat(isIntact(synced)).isTrue();
    }
}
