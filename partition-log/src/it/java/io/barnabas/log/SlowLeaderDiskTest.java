package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The followers commit records that wait for the disk of their leader, node 1. */
@Tag("cluster")
class SlowLeaderDiskTest {

    private static final Duration DEADLINE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    /** One permit for each segment file that the leader's disk may create. */
    private final Semaphore creations = new Semaphore(0);

    private final SegmentFiles slow = new ForwardingFiles(SegmentFiles.direct()) {
        @Override
        public FileChannel open(Path file) throws IOException {
            if (file.toString().endsWith(".log")) {
                creations.acquireUninterruptibly();
            }
            return super.open(file);
        }
    };

    @Test
    void aLeaderResignsThoughItsDiskStillWritesOtherLogsSlowly() throws Exception {
        try (LocalHosts hosts =
                new LocalHosts(directory, 3, FlushMode.SYNC, id -> id == 1 ? slow : SegmentFiles.direct())) {
            try {
                List<PartitionReplica> leaders = IntStream.range(0, 16)
                        .mapToObj(number -> hosts.leader(hosts.create("t" + number, LogConfig.DEFAULT)))
                        .toList();
                assertThat(leaders).allMatch(leader -> leader.leadership().leader() == 1);
                // Too large to wait in a buffer, and small enough for the journal.
                String value = "v".repeat(70 << 10);
                leaders.forEach(leader -> assertThat(leader.append(Batches.of(value), Acks.MAJORITY))
                        .succeedsWithin(DEADLINE)
                        .isInstanceOf(AppendOutcome.Appended.class));

                // The last log's turn would come after 15 s.
                await().atMost(Duration.ofSeconds(12))
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> {
                            creations.release();
                            return !leaders.getLast().leadership().local();
                        });
            } finally {
                creations.release(1_000);
            }
        }
    }
}
