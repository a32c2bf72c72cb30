package io.barnabas.net.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.config.StoredDefaults;
import io.barnabas.net.feature.backup.rules.BackupDifferences;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.BackupFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The survivor's metadata ends at index 10 of term 2. */
class BackupComparisonTest {

    private static final String DIFFERENCE = "group g: share.delivery.count.limit is 3 in the backup, and not set here";

    @TempDir
    private Path root;

    private MetadataImage image;

    @BeforeEach
    void createStore() throws IOException {
        image = MetadataImage.EMPTY
                .withIndex(10)
                .withConfigs(
                        new ConfigResource.AllNodes(), Map.of("storage.url", root.toString(), StorageLayout.ID, "id"));
        Files.createDirectories(root.resolve("id/metadata"));
        Files.writeString(root.resolve("id").resolve(ObjectStore.MARKER), "{}");
    }

    private Path backup(long timeMs, long term, long index) throws IOException {
        Path file = root.resolve("id").resolve(BackupDirectory.keyOf(new BackupName(timeMs, term, 0)));
        MetadataImage changed =
                image.withConfigs(new ConfigResource.Group("g"), Map.of("share.delivery.count.limit", "3"));
        try (BackupFormat.Writer writer = new BackupFormat.Writer(Files.newOutputStream(file), "c", timeMs)) {
            if (index >= 0) {
                writer.add(new BackupEntry.Origin(index));
            }
            for (BackupEntry entry : BackupWriter.entriesOf(changed, Map.of()).toList()) {
                writer.add(entry);
            }
        }
        return file;
    }

    @ParameterizedTest
    @CsvSource({
        "2, 11, is newer, 1",
        "3, 9, is newer, 1",
        "3, -1, is newer, 1",
        "2, -1, may be older or newer, 1",
        "2, 10, is not newer, 0",
        "1, -1, is not newer, 0"
    })
    void differencesAreListedUnlessTheBackupIsKnownToBeOlder(long term, long index, String note, int count)
            throws IOException {
        backup(1, term, index);
        BackupComparison comparison = BackupComparison.of(image, 2);
        assertThat(comparison.notes().getFirst()).contains(note);
        assertThat(comparison.differences()).hasSize(count);
    }

    @Test
    void aBackupHasTheRetentionOfTheNodesFilesIfItKeepsMore() {
        Map<String, String> file =
                Map.of("log.retention.hours", "-1", "log.retention.bytes", "5", "log.flush", "async");
        MetadataImage stored = image.withDefaults(
                ClusterDefaults.NONE.withValues(StoredDefaults.of(file).values()));

        assertThat(BackupWriter.entriesOf(stored, Map.of()))
                .containsExactly(new BackupEntry.Settings(
                        BackupEntry.Settings.NODES,
                        "",
                        Map.of("storage.url", root.toString(), "log.retention.ms", "-1")));
    }

    @Test
    void aRepeatedRecoveryListsTheSameDifferences() throws IOException {
        backup(1, 2, 11);
        MetadataImage recovered =
                QuorumRecoveryRules.recover(image, 1, Map.of(1, "a"), Map.of(), QuorumRecoveryRules.SKIPPED_INDEXES, 1);
        assertThat(BackupComparison.of(recovered, QuorumRecoveryRules.SKIPPED_TERMS)
                        .differences())
                .containsExactly(DIFFERENCE);
    }

    @Test
    void theBackupsOfAHistoryThatWasGivenUpDoNotHideThoseOfThisOne() throws IOException {
        backup(4, QuorumRecoveryRules.SKIPPED_TERMS, 11);
        backup(6_000, 3, 11);
        image = image.withRecovery(RecoveryState.of(image).withRejoin(5, Optional.empty()));

        assertThat(BackupComparison.of(image, 2).notes().getFirst()).contains("1970-01-01T00:00:06Z is newer");
    }

    @Test
    void missingAndDamagedBackupsAreStated() throws IOException {
        assertThat(BackupComparison.of(image, 2).notes().getFirst()).contains("no intact metadata backup");

        backup(9, 1, 5);
        backup(1, 2, 11);
        Files.writeString(backup(2, 2, 12), "damaged");
        assertThat(BackupComparison.of(image, 2).notes().getFirst()).contains("is damaged");
        assertThat(BackupComparison.of(image, 2).differences()).containsExactly(DIFFERENCE);

        Files.move(root.resolve("id"), root.resolve("unmounted"));
        assertThat(BackupComparison.of(image, 2).notes().getFirst()).contains("cannot be read");
    }

    @Test
    void eachKindOfDifferenceIsListedWithoutSecrets() {
        List<BackupEntry> saved = List.of(
                new BackupEntry.Topic("a", "orders", 2, 3, Map.of("retention.ms", "-1"), "", Map.of(0, 5L)),
                new BackupEntry.Topic("b", "late", 1, 3, Map.of(), "", Map.of()),
                new BackupEntry.Settings("nodes", "", Map.of("listener.name.a.ssl.key.password", "secret")),
                new BackupEntry.Credential("anna", "SCRAM-SHA-512", 1, "secret", "secret", "secret"));
        List<BackupEntry> own = List.of(
                new BackupEntry.Topic("a", "orders", 1, 3, Map.of("retention.ms", "5"), "", Map.of()),
                new BackupEntry.Credential("anna", "SCRAM-SHA-512", 1, "old", "old", "old"),
                new BackupEntry.Quota(Collections.singletonMap("user", null), Map.of("request_percentage", 5.0)),
                new BackupEntry.Acl("TOPIC", "LITERAL", "orders", "User:bob", "*", "READ", "ALLOW"));

        assertThat(BackupDifferences.between(own, own)).isEmpty();
        assertThat(BackupDifferences.between(saved, own))
                .containsExactly(
                        "ACL ALLOW User:bob from * to READ TOPIC orders (LITERAL): only here",
                        "nodes: listener.name.a.ssl.key.password differs",
                        "quota of user (default): request_percentage is not set in the backup, and 5.0 here",
                        "topic late: only in the backup",
                        "topic orders: retention.ms is -1 in the backup, and 5 here",
                        "topic orders: the number of partitions is 2 in the backup, and 1 here",
                        "user anna (SCRAM-SHA-512): the password was set again");
    }
}
