package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class RetryWindowTest {

    @Test
    void aBurstLargerThanTheWindowIsCommittedAndLeavesOneWindowOfResults(@TempDir Path directory) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, Long.MAX_VALUE, Duration.ofMinutes(3))) {
            RatisMetadataQuorum node = quorum.node(quorum.leader());
            MetadataCommand command = new MetadataCommand.AppendGroupRecords(List.of());
            List<CompletableFuture<CommandResult>> results = Stream.generate(() -> node.propose(command))
                    .limit(RetryWindow.KEPT + 1_000)
                    .toList();
            for (CompletableFuture<CommandResult> result : results) {
                assertThat(result.get(3, TimeUnit.MINUTES)).isInstanceOf(CommandResult.Accepted.class);
            }

            assertThat(RetryWindow.resultsOf(node.division().getRetryCache()).size())
                    .isEqualTo(RetryWindow.KEPT);
        }
    }

    @Test
    void aProposalIsNotRepeatedOnceItsResultMayBeGone() {
        RetryWindow window = new RetryWindow();
        long first = UnawaitedEntries.mark(window.nextId());
        for (int i = 1; i < RetryWindow.REPEATABLE; i++) {
            window.nextId();
        }
        assertThat(window.mayRepeat(first)).isTrue();

        window.nextId();
        assertThat(window.mayRepeat(first)).isFalse();
    }
}
