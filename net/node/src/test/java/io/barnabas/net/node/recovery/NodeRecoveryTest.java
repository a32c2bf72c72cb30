package io.barnabas.net.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.metadata.rules.identity.IdentityRule;
import io.barnabas.metadata.rules.identity.IdentityRule.Decision;
import io.barnabas.metadata.rules.identity.IdentityRule.Others;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The start of node 1, which has two disks, on the files that a recovery or its interruption leaves. */
class NodeRecoveryTest {

    private static final RecoveryEpoch WITH_IT = RecoveryEpoch.NONE.next(1_000, new Random(1), List.of(1), List.of(2));
    private static final RecoveryEpoch WITHOUT_IT =
            RecoveryEpoch.NONE.next(1_000, new Random(2), List.of(2), List.of(1));

    @TempDir
    Path home;

    private NodeConfig config;
    private Path storage;
    private RecoveryFiles files;

    @BeforeEach
    void format() throws Exception {
        config = NodeConfig.of(
                home,
                Map.of(
                        "node.id", "1",
                        "listeners", "PLAINTEXT://127.0.0.1:1",
                        "quorum.voters", "1@127.0.0.1:2",
                        "log.dirs", "first,second"));
        DataDirectories.format(config, "cluster");
        storage = Files.createDirectories(home.resolve("first/metadata"));
        files = new RecoveryFiles(storage, config.logDirs());
    }

    private RecoveryEpoch start() throws Exception {
        try (DataDirectories directories = DataDirectories.open(config)) {
            return NodeRecovery.settle(directories);
        }
    }

    private void addReplica() throws IOException {
        Files.createDirectories(home.resolve("second/partitions/" + new UUID(1, 1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void anInterruptedReplacementOfTheMetadataIsUndoneOrFinished(int renamings) throws Exception {
        addReplica();
        Files.writeString(storage.resolve("content"), "old");
        Path draft = Files.createDirectory(files.newDraft());
        Files.writeString(draft.resolve("content"), "new");
        Files.writeString(draft.resolve("recovery-epoch"), WITH_IT.text());
        Path recovered = storage.resolveSibling("metadata-recovered");
        List<List<Path>> steps = List.of(
                List.of(draft, recovered), List.of(storage, files.keptStorage(WITH_IT)), List.of(recovered, storage));
        for (List<Path> step : steps.subList(0, renamings)) {
            Files.move(step.getFirst(), step.getLast());
        }

        assertThat(start()).isEqualTo(renamings == 0 ? RecoveryEpoch.NONE : WITH_IT);

        assertThat(storage.resolve("content")).hasContent(renamings == 0 ? "old" : "new");
        if (renamings > 0) {
            assertThat(files.keptStorage(WITH_IT).resolve("content")).hasContent("old");
            assertThat(files.pending())
                    .as("its replicas are still to be compared")
                    .contains(WITH_IT);
        }
    }

    @Test
    void aNodeWithReplicasStaysShutOutUntilAllItsDisksAreEmpty() throws Exception {
        addReplica();
        files.setPending(WITHOUT_IT);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(this::start).hasMessageContaining("node 1 was excluded");
        }
        Utils.delete(home.resolve("second/partitions").toFile());
        assertThat(start()).isEqualTo(WITHOUT_IT);
    }

    @Test
    void aNodeThatAnEarlierReleaseStoppedForARivalStartsAgain() throws Exception {
        addReplica();
        RecoveryEpoch own = RecoveryEpoch.parse("1/3000/0/1").orElseThrow();
        files.adopt(own);
        files.setPending(RecoveryEpoch.parse("2/2000/1000/2").orElseThrow());
        assertThat(start()).isEqualTo(own);
    }

    @Test
    void aSurvivorKeepsItsEpochWhenItLosesItsFirstDisk() throws Exception {
        assertThat(start()).isEqualTo(RecoveryEpoch.BLANK);
        addReplica();
        files.setPending(WITH_IT);
        assertThat(start()).isEqualTo(WITH_IT);

        Utils.delete(home.resolve("first").toFile());
        DataDirectories.format(config, "cluster");

        assertThat(start()).isEqualTo(WITH_IT);
    }

    @Test
    void aReplicaOnADiskThatIsNotMountedOrWasReplacedDoesNotSurvive() throws Exception {
        UUID onSecond = new UUID(1, 2);
        try (DataDirectories directories = DataDirectories.open(config)) {
            List<LogDirectoryConfig> disks = directories.logDirectories();
            Files.writeString(
                    directories.metadata().replicaPlaces(),
                    place(new UUID(1, 1), disks.getFirst()) + place(onSecond, disks.getLast()));
        }
        assertThat(unreachable()).isEmpty();

        Utils.delete(home.resolve("second").toFile());
        assertThat(unreachable()).containsExactly(onSecond);

        DataDirectories.format(config, "cluster");
        assertThat(unreachable()).containsExactly(onSecond);
    }

    private static String place(UUID partition, LogDirectoryConfig directory) {
        String words = "at " + partition + " " + directory.id() + " orders 0 1";
        CRC32C crc = new CRC32C();
        crc.update(words.getBytes(StandardCharsets.ISO_8859_1));
        return words + " " + Long.toHexString(crc.getValue()) + "\n";
    }

    private Set<UUID> unreachable() throws Exception {
        try (DataDirectories directories = DataDirectories.open(config)) {
            return WrittenReplica.unreachableIn(directories);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "JOIN, '', WAIT_FOR_FOUNDER",
        "PEERS, member 2@two:1, WAIT_FOR_LEADER",
        "MEMBERSHIP, MEMBER, WAIT_FOR_LEADER",
        "REJOINED_FROM, 0/0/0/, WAIT_FOR_LEADER",
        "GIVEN_UP, 1/3000/0/1, WAIT_FOR_LEADER",
        "RECOVERY_PENDING, 1/3000/0/1, WAIT_FOR_LEADER",
        "RECOVERY_EPOCH, 1/3000/0/1, WAIT_FOR_LEADER"
    })
    void oneFileKeepsTheOnlyVoterFromFoundingACluster(IdentityFile file, String content, Decision expected)
            throws Exception {
        Others nobody = new Others(Set.of(1), Map.of(), Set.of(), false, false);
        try (DataDirectories directories = DataDirectories.open(config)) {
            assertThat(IdentityRule.decide(StoredIdentity.open(directories), nobody))
                    .isEqualTo(Decision.FOUND);
            Files.writeString(storage.resolveSibling(file.fileName()), content);
            assertThat(IdentityRule.decide(StoredIdentity.open(directories), nobody))
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaOrARaisedFeatureLevelKeepsTheOnlyVoterFromFoundingACluster(boolean hasReplica) throws Exception {
        if (hasReplica) {
            addReplica();
        } else {
            Path meta = home.resolve("first/meta.properties");
            Files.writeString(meta, Files.readString(meta).replace("version=1", "version=9"));
        }
        Others nobody = new Others(Set.of(1), Map.of(), Set.of(), false, false);
        try (DataDirectories directories = DataDirectories.open(config)) {
            assertThat(IdentityRule.decide(StoredIdentity.open(directories), nobody))
                    .isEqualTo(Decision.WAIT_FOR_LEADER);
        }
    }

    @Test
    void aDamagedEpochIsNotTakenForNone() throws Exception {
        Files.writeString(home.resolve("second/recovery-epoch"), "");
        assertThatThrownBy(this::start).hasMessageContaining("recovery-epoch is damaged");
    }
}
