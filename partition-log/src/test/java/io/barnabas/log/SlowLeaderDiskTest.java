package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.Leadership;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The followers commit records that wait for the disk of their leader, node 1. */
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
    void leadersStayWhileTheQueueOfTheDiskMovesAndResignWhenItStops() throws Exception {
        try (LocalHosts hosts =
                new LocalHosts(directory, 3, FlushMode.SYNC, id -> id == 1 ? slow : SegmentFiles.direct())) {
            try {
                List<PartitionReplica> leaders = IntStream.range(0, 12)
                        .mapToObj(number -> hosts.leader(hosts.create("t" + number, LogConfig.DEFAULT)))
                        .toList();
                List<Leadership> elected = leaderships(leaders);
                assertThat(elected).allMatch(leadership -> leadership.leader() == 1);
                leaders.forEach(leader -> assertThat(leader.append(Batches.of("v"), Acks.MAJORITY))
                        .succeedsWithin(DEADLINE)
                        .isInstanceOf(AppendOutcome.Appended.class));

                // Together longer than the 3 s after which a disk counts as hung.
                for (int file = 0; file < 10; file++) {
                    creations.release();
                    Thread.sleep(400);
                }
                assertThat(leaderships(leaders)).isEqualTo(elected);

                await().atMost(DEADLINE)
                        .until(() -> !leaders.getLast().leadership().local());
            } finally {
                creations.release(1_000);
            }
        }
    }

    private static List<Leadership> leaderships(List<PartitionReplica> replicas) {
        return replicas.stream().map(PartitionReplica::leadership).toList();
    }
}
