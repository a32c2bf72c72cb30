package io.barnabas.net.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.seeds.PlantsInternalError;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@PlantsInternalError("no codec")
class FailingWritesTest {

    private long nowS;
    private final FailingWrites failing = new FailingWrites(() -> TimeUnit.SECONDS.toNanos(nowS));
    private final FakeReplica replica;

    FailingWritesTest(@TempDir Path directory) {
        replica = new FakeReplica(new UUID(1, 1), "flights", 0, 1, directory);
    }

    @AfterEach
    void close() {
        replica.close();
    }

    private void refuse(AppendRefusal reason, int times, int secondsApart) {
        for (int i = 0; i < times; i++) {
            nowS += secondsApart;
            failing.refused(replica, new AppendOutcome.Refused(reason, "refused"));
        }
    }

    private void commit() {
        replica.append(Requests.batch(1).buffer(), Acks.MAJORITY).join();
    }

    @Test
    void refusalsCountAfterTenSecondsAndUntilACommit() {
        refuse(AppendRefusal.STORAGE_FAILED, 10, 1);
        assertThat(failing.of(replica)).isEmpty();
        refuse(AppendRefusal.STORAGE_FAILED, 1, 1);
        assertThat(failing.of(replica)).contains("refused");

        commit();
        assertThat(failing.of(replica)).isEmpty();
        refuse(AppendRefusal.STORAGE_FAILED, 1, 1);
        assertThat(failing.of(replica)).isEmpty();
    }

    @Test
    void timeoutsCountAlthoughTheyAreFarApart() {
        refuse(AppendRefusal.NOT_LEADER, 2, 30);
        assertThat(failing.of(replica)).isEmpty();
        refuse(AppendRefusal.TIMED_OUT, 2, 30);
        assertThat(failing.of(replica)).isPresent();
        nowS += 60;
        assertThat(failing.of(replica)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CORRUPT_BATCH", "INVALID_BATCH", "TOO_LARGE", "OUT_OF_ORDER_SEQUENCE", "TRANSACTION_BEFORE"})
    void aClientCannotMakeAPartitionUnhealthyWithBadBatches(AppendRefusal reason) {
        refuse(reason, 20, 1);
        assertThat(failing.of(replica)).isEmpty();
    }

    @Test
    void exceptionsCountWhileOtherBatchesAreStored() {
        for (; nowS <= 10; nowS++) {
            assertThat(failing.of(replica)).isEmpty();
            failing.refused(replica, failing.failed(replica, new IllegalStateException("no codec")));
            commit();
        }
        assertThat(failing.of(replica)).contains("no codec");
        nowS += 60;
        assertThat(failing.of(replica)).isEmpty();
    }
}
