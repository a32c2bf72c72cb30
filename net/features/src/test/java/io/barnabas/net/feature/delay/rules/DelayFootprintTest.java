package io.barnabas.net.feature.delay.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.barnabas.seeds.HeapSize;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;

/** The memory that delayed delivery counts, against the heap that the smallest records take. */
class DelayFootprintTest {

    private static final int COUNT = 1_000;

    @Test
    void anIndex() {
        HeapStore store = new HeapStore();
        for (int i = 0; i < COUNT; i++) {
            store.put(ByteBuffer.allocate(9).putInt(i).array(), new byte[0]);
        }

        assertThat(HeapSize.of(store)).isLessThan(store.bytes());
    }

    @Test
    void theRecordsOfIntents() {
        MemoryShare share = new MemoryShare("scheduled records", 1 << 30);
        WaitingRecords waiting = new WaitingRecords(new HeapStore(), 1, new MemoryAccount(share));
        for (int i = 0; i < COUNT; i++) {
            List<Header> headers = List.of(new RecordHeader("h" + i, new byte[0]));
            waiting.pin(new WaitingRecords.Stored(i, new Scheduled(i, 0, 0, 0, "", new byte[0], new byte[0], headers)));
        }

        assertThat(HeapSize.of(waiting)).isLessThan(share.taken());
    }
}
