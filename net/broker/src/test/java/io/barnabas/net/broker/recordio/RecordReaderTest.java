package io.barnabas.net.broker.recordio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ProducerContext;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RecordReaderTest {

    private final RecordMemory memory = RecordMemory.of(200 << 20, DecompressionBudget.alone());
    private final List<Long> seen = new ArrayList<>();
    private FakeBroker broker;
    private FakeReplica replica;
    private RecordReader reader;

    @BeforeEach
    void open(@TempDir Path directory) {
        broker = new FakeBroker(directory);
        broker.createTopic("orders", 1);
        replica = broker.fake("orders", 0);
        reader = new RecordReader(PartitionReader.of(replica), memory, 4 << 10, memory.largestRecord());
    }

    @AfterEach
    void allMemoryIsGivenBack() {
        assertThat(memory.reading().taken()).isZero();
        assertThat(replica.openSlices()).isZero();
        broker.close();
    }

    private void append(Compression compression, int... sizes) {
        SimpleRecord[] records = Arrays.stream(sizes)
                .mapToObj(size -> new SimpleRecord(System.currentTimeMillis(), new byte[size]))
                .toArray(SimpleRecord[]::new);
        replica.append(
                        MemoryRecords.withRecords(compression, records).buffer(),
                        PartitionReplica.Acks.MAJORITY,
                        ProducerContext.inEpoch(1),
                        () -> {})
                .join();
    }

    @Test
    void aFetchedBatchThatIsCutShortIsLeftForTheNextRead() throws IOException {
        ByteBuffer first = MemoryRecords.withRecords(
                        4, Compression.NONE, new SimpleRecord(new byte[1]), new SimpleRecord(new byte[1]))
                .buffer();
        ByteBuffer second = MemoryRecords.withRecords(6, Compression.NONE, new SimpleRecord(new byte[99]))
                .buffer();
        ByteBuffer both = ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first)
                .put(second)
                .flip();
        PartitionData fetched = new PartitionData()
                .setLastStableOffset(7)
                .setRecords(MemoryRecords.readableRecords(both.limit(both.limit() - 1)));

        var batches = PartitionReader.Batches.of(fetched, 5, IsolationLevel.READ_COMMITTED);
        assertThat(RecordReader.visit(batches, 7, memory, record -> seen.add(record.offset())))
                .isEqualTo(6);
        assertThat(seen).containsExactly(5L);
    }

    @Test
    void aRangeIsReadAcrossChunksAndFromWithinABatch() throws IOException {
        IntStream.range(0, 50).forEach(_ -> append(Compression.NONE, 3_000, 3_000));

        assertThat(reader.readAll(3, 97, record -> seen.add(record.offset())).next())
                .isEqualTo(97);
        assertThat(seen)
                .containsExactlyElementsOf(LongStream.range(3, 97).boxed().toList());
        assertThat(reader.readAll(0, 100, record -> record.offset() < 41).next())
                .isEqualTo(41);
        assertThat(reader.readAll(90, Long.MAX_VALUE, _ -> true).next()).isEqualTo(100);
    }

    @Test
    void deletedRecordsAreToldApartFromRecordsThatCannotBeRead() throws IOException {
        IntStream.range(0, 5).forEach(_ -> append(Compression.NONE, 10));
        replica.trim(2);
        assertThat(reader.read(0, 5, _ -> true)).matches(read -> read.wasDeleted() && read.next() == 2);

        replica.loading(true);
        assertThatThrownBy(() -> reader.read(2, 5, _ -> true)).isInstanceOf(IOException.class);
        replica.breakReads("the disk has failed");
        assertThatThrownBy(() -> reader.read(2, 5, _ -> true)).hasMessage("the disk has failed");
    }

    @Test
    void aLargeCompressedRecordIsVisitedOnceAndWithMemoryForIt() throws IOException {
        append(Compression.gzip().build(), 10, 2 << 20, 10, 20 << 20, 10);

        reader.read(0, 5, record -> {
            boolean isCopied = StoredRecord.copy(record, memory.largestRecord()).isPresent();
            assertThat(isCopied).isEqualTo(record.offset() != 3);
            assertThat(memory.reading().taken()).isGreaterThan(isCopied ? record.length() : 0);
            return seen.add(record.offset());
        });

        assertThat(seen).containsExactly(0L, 1L, 2L, 3L, 4L);
    }

    @Test
    void readersOfLargeRecordsTakeTurns() throws Exception {
        append(Compression.gzip().build(), 10, 3 << 20);
        AtomicInteger copying = new AtomicInteger();
        try (ExecutorService threads = Executors.newFixedThreadPool(20)) {
            List<Future<RecordReader.Progress>> reads = IntStream.range(0, 20)
                    .mapToObj(_ -> threads.submit(() -> reader.readAll(0, 2, record -> {
                        if (record.offset() == 1) {
                            assertThat(copying.incrementAndGet()).isEqualTo(1);
                            record.value(null);
                            copying.decrementAndGet();
                        }
                        return true;
                    })))
                    .toList();
            for (Future<RecordReader.Progress> read : reads) {
                assertThat(read.get().next()).isEqualTo(2);
            }
        }
    }
}
