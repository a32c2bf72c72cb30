package io.barnabas.net.feature.share.partition;

import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.ReadOutcome;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.broker.connection.testing.Requests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShareReaderTest {

    private final Queue<Runnable> disk = new ArrayDeque<>();
    private final AtomicInteger ready = new AtomicInteger();
    private FakeReplica replica;
    private ShareReader reader;

    @BeforeEach
    void writeTwoBatches(@TempDir Path directory) {
        replica = new FakeReplica(UUID.randomUUID(), "jobs", 0, 1, directory);
        replica.append(Requests.batch(1).buffer(), Acks.MAJORITY);
        replica.append(Requests.batch(1).buffer(), Acks.MAJORITY);
        reader = new ShareReader(replica, ready::incrementAndGet);
    }

    @AfterEach
    void noSliceIsLeft() {
        reader.close();
        replica.close();
        assertThat(replica.openSlices()).isZero();
    }

    private void assertReads(long offset) throws IOException {
        ReadOutcome.Records read =
                (ReadOutcome.Records) reader.read(offset, 1, READ_UNCOMMITTED).orElseThrow();
        assertThat(read.records().headers().getFirst().baseOffset()).isEqualTo(offset);
        read.records().release();
    }

    @Test
    void theResultOfASlowReadIsKeptForTheNextCall() throws IOException {
        replica.readOn(disk::add);
        assertThat(reader.read(0, 1, READ_UNCOMMITTED)).isEmpty();
        assertThat(reader.read(0, 1, READ_UNCOMMITTED)).isEmpty();
        assertThat(reader.isWaiting()).isTrue();

        disk.remove().run();

        await().until(() -> ready.get() == 1);
        assertReads(0);
        assertThat(disk).isEmpty();
    }

    @Test
    void aResultForAnotherOffsetIsNotUsed() throws IOException {
        replica.readOn(disk::add);
        reader.read(0, 1, READ_UNCOMMITTED);
        disk.remove().run();
        replica.readOn(Runnable::run);

        assertReads(1);
    }

    @Test
    void aReadThatEndsAfterTheCloseIsReleased() {
        replica.readOn(disk::add);
        reader.read(0, 1, READ_UNCOMMITTED);
        reader.close();

        disk.remove().run();

        assertThat(replica.reads()).isOne();
        assertThat(replica.openSlices()).isZero();
    }

    @Test
    void aDownloadIsWaitedFor() throws IOException {
        replica.loading(true);
        assertThat(reader.read(0, 1, READ_UNCOMMITTED)).isEmpty();
        assertThat(reader.isWaiting()).isTrue();

        replica.loading(false);

        await().until(() -> ready.get() == 1);
        assertReads(0);
    }
}
