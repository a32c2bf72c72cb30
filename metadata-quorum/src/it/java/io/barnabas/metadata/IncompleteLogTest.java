package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.FileUtils;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The founder of a cluster that fetches the log again, and has got only as far as the entries in which it votes alone. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class IncompleteLogTest {

    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";

    @TempDir
    Path directory;

    @Test
    void itDoesNotElectItselfNorAfterARestart() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, 1000)) {
            quorum.register(1);
            RaftProperties oneByOne = new RaftProperties();
            RaftServerConfigKeys.Log.Appender.setBufferElementLimit(oneByOne, 1);
            quorum.start(2, new RaftProperties(oneByOne), KnownPeers.NONE);
            quorum.start(3, new RaftProperties(oneByOne), KnownPeers.NONE);
            for (int id : List.of(2, 3)) {
                eventually().until(() -> {
                    // Only a live node gets a vote, and none sends heartbeats here.
                    quorum.register(id);
                    quorum.node(1).addVoter(id).get();
                    return quorum.node(id).status().voters().size() == id;
                });
            }
            quorum.stop(1);
            FileUtils.deleteFully(quorum.storage(1));
            quorum.leader();

            AtomicBoolean hasFirstEntry = new AtomicBoolean();
            CodeInjectionForTesting.put(APPEND_ENTRIES, (self, sender, args) -> {
                AppendEntriesRequestProto request = (AppendEntriesRequestProto) args[1];
                if (self.equals(RaftPeers.peerId(1))
                        && (hasFirstEntry.get()
                                || request.getEntriesList().stream().anyMatch(entry -> entry.getIndex() == 0)
                                        && hasFirstEntry.getAndSet(true))) {
                    throw new IllegalStateException("lost on the way");
                }
                return true;
            });
            try {
                quorum.start(1, new RaftProperties(), knows(2, quorum.address(2)));
                eventually()
                        .untilAsserted(() -> assertThat(quorum.node(1).status().voters())
                                .extracting(QuorumStatus.Member::nodeId)
                                .containsExactly(1));
                // More than two election timeouts.
                eventually()
                        .during(Duration.ofMillis(1_500))
                        .until(() -> quorum.node(1).status().leader() != 1);

                quorum.stop(quorum.ids());
                quorum.start(1);
                assertThat(quorum.node(1).isMember()).isFalse();
                assertThat(quorum.storage(1)).isEmptyDirectory();
            } finally {
                CodeInjectionForTesting.remove(APPEND_ENTRIES);
            }
        }
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3)).ignoreExceptions();
    }

    private static KnownPeers knows(int id, String address) {
        return new KnownPeers() {
            @Override
            public Map<Integer, String> members() {
                return Map.of(id, address);
            }

            @Override
            public Optional<String> obstacleToFounding() {
                return Optional.empty();
            }
        };
    }
}
