package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.seeds.RoundTrips;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table begins far behind, and its topic gets a segment in each round trip to the bucket. Reading one takes two. */
class TableCatchUpTest {

    private static final int BACKLOG = 150;

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void aTableGainsOnItsTopicWhileTheLoadContinues(int partitions) throws IOException {
        Rig rig = new Rig(partitions);
        int uploaded = 0;
        while (uploaded < BACKLOG) {
            upload(rig, uploaded++ % partitions);
        }
        try (RoundTrips latency = new RoundTrips()) {
            rig.log.beforeRead = latency::await;
            long rows = 0;
            for (int rounds = 0; uploaded - rows > BACKLOG / 2; rounds++) {
                assertThat(rounds).as("rounds").isLessThan(5);
                CompletableFuture<Outcome> round = CompletableFuture.supplyAsync(rig::round);
                while (!round.isDone()) {
                    if (latency.pass()) {
                        upload(rig, uploaded++ % partitions);
                    }
                }
                assertThat(round.join().problem()).isEmpty();
                assertThat(round.join().offsetsLeft())
                        .isBetween(0L, uploaded - round.join().totals().rows());
                rows = round.join().totals().rows();
            }
        }
        rig.convert();
        assertThat(rig.verify().differences()).isEmpty();
        assertThat(rig.rows()).hasSize(uploaded);
    }

    private static void upload(Rig rig, int partition) throws IOException {
        rig.upload(partition, new SimpleRecord(rig.nowMs, null, Rig.utf8("value")));
    }
}
