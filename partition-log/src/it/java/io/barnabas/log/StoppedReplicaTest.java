package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class StoppedReplicaTest {

    /** A share group would take "no such record" for the end of the log, and store that as its start. */
    @Test
    void aSearchForAnOffsetFailsInsteadOfFindingNothing(@TempDir Path directory) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica replica = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            replica.append(Batches.of("first"), Acks.MAJORITY).get();
            hosts.stop(1);

            for (OffsetQuery query : List.of(new OffsetQuery.Earliest(), new OffsetQuery.AtOrAfter(0))) {
                assertThat(replica.offsetFor(query))
                        .failsWithin(Duration.ofMinutes(1))
                        .withThrowableThat()
                        .withCauseInstanceOf(OffsetNotAvailableException.class);
            }
        }
    }
}
