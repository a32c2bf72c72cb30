package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work of a start is limited in bytes, however few entries the log has. */
@Tag("cluster")
class LargeEntriesTest {

    private static final ConfigResource GROUP = new ConfigResource.Group("g");

    @Test
    void largeEntriesLeadToASnapshotAndOnlyEntriesBeforeItAreDropped(@TempDir Path directory) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, 10_000)) {
            quorum.kill(1);
            MetadataQuorum node = start(quorum);
            RaftFiles files = new RaftFiles(quorum.storage(1));
            for (int i = 0; i < 40; i++) {
                Map<String, String> values = Map.of("large", "x".repeat(1 << 20), "number" + i, "");
                node.propose(new MetadataCommand.AlterConfigs(GROUP, values, List.of()))
                        .get();
                if (i == 33) {
                    await().until(() -> files.snapshot().isPresent());
                }
            }
            quorum.kill(1);
            long snapshot = files.snapshot().orElseThrow().applied().getIndex();
            assertThat(files.firstIndex()).hasValue(0);

            files.dropOldSegments(1);

            assertThat(files.firstIndex().orElseThrow()).isBetween(snapshot - 2, snapshot);
            node = start(quorum);
            node.propose(MetadataCommand.NOTHING).get();
            assertThat(node.image().configs().get(GROUP)).hasSize(41);
        }
    }

    private static MetadataQuorum start(LocalQuorum quorum) throws IOException {
        RaftProperties raft = new RaftProperties();
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(raft, 5_000);
        return quorum.start(1, raft, KnownPeers.NONE);
    }
}
