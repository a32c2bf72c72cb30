package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaderReportsTest {

    private static final UUID TOPIC = new UUID(2, 2);
    private static final UUID FIRST = PartitionIds.of(TOPIC, 0);

    private final FakeQuorum quorum = new FakeQuorum();
    private final CountingHost host = new CountingHost(quorum);
    private final ScheduledExecutorService control = Executors.newSingleThreadScheduledExecutor();
    private final LeaderReports reports = new LeaderReports(1, quorum, host, control);

    @AfterEach
    void stop() {
        control.shutdownNow();
    }

    private void create(int partitions) {
        quorum.apply(new MetadataCommand.CreateTopic(
                TOPIC, "orders", -1, -1, Collections.nCopies(partitions, List.of(1, 2, 3)), Map.of()));
    }

    private void awaitShown(int partitions, int epoch) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> quorum.image()
                                .partitionIds(partition -> partition.leader() == 1 && partition.leaderEpoch() == epoch)
                                .size()
                        == partitions);
    }

    @Test
    void manyElectionsGoInAFewEntries() {
        int partitions = LeaderReports.MAX_REPORTED_AT_ONCE + 500;
        create(partitions);
        long index = quorum.image().index();
        reports.start();

        control.execute(() -> {
            for (int number = 0; number < partitions; number++) {
                host.elect(PartitionIds.of(TOPIC, number), 1);
            }
        });

        awaitShown(partitions, 1);
        assertThat(quorum.image().index() - index).isEqualTo(2);

        host.lookups.set(0);
        host.elect(FIRST, 2);
        awaitShown(1, 2);
        assertThat(host.lookups).hasValue(1);
    }

    @Test
    void theSweepFindsAnElectionFromBeforeTheStart() {
        create(1);
        host.elect(FIRST, 1);

        assertThatCode(reports.start().step()::run).doesNotThrowAnyException();

        awaitShown(1, 1);
    }

    @Test
    void aReportIsRepeatedUntilTheQuorumAnswersWithTheNewestEpoch() {
        create(1);
        reports.start();
        quorum.available(false);
        host.elect(FIRST, 1);
        await().atMost(Duration.ofMinutes(1)).until(() -> host.lookups.get() >= 2);

        host.elect(FIRST, 2);
        quorum.available(true);

        awaitShown(1, 2);
    }
}
