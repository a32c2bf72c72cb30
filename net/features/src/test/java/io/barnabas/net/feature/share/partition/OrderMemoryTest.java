package io.barnabas.net.feature.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.feature.share.rules.KeyOrder;
import io.barnabas.seeds.HeapSize;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OrderMemoryTest {

    @Test
    void stuckPartitionsStayWithinTheShareAndLeaveSomeForEveryOther() {
        MemoryShare share = new MemoryShare("ordered queues", 40 << 20);
        OrderMemory memory = new OrderMemory(share);
        long forCache = share.taken();
        List<OrderMemory.Account> accounts =
                Stream.generate(memory::open).limit(1_000).toList();

        for (OrderMemory.Account account : accounts) {
            long used = 0;
            for (int more = account.scannable(0, 0); more > 0; more = account.scannable(used, 5_000)) {
                used += (long) more * KeyOrder.HEAD_BYTES;
                account.hold(used);
                assertThat(share.taken()).isLessThanOrEqualTo(share.size());
            }
            assertThat(used).isPositive();
        }

        accounts.forEach(OrderMemory.Account::close);
        assertThat(share.taken()).isEqualTo(forCache);
    }

    @Test
    void theCacheKeepsTheSmallestRecordsWithinItsBytesAndDropsThemWithTheirPartition() {
        OrderMemory memory = new OrderMemory(new MemoryShare("ordered queues", 4 << 20));
        OrderMemory.Account account = memory.open();
        account.cache(
                LongStream.range(0, 20_000)
                        .mapToObj(offset -> new RecordCopy(offset, 0, false, 0, new byte[5]))
                        .toList(),
                offset -> offset % 2 == 0);

        assertThat(HeapSize.of(memory)).isBetween(1L << 19, 1L << 20);
        assertThat(account.admits(OrderMemory.Need.IN_TURN)).isFalse();
        account.close();
        memory.sweep();
        assertThat(HeapSize.of(memory)).isLessThan(100_000);
        assertThat(memory.open().admits(OrderMemory.Need.AHEAD)).isTrue();
    }

    @Test
    void idlePartitionsDoNotShrinkAReadAndAllReadsTogetherAreBounded() {
        OrderMemory memory = new OrderMemory(new MemoryShare("ordered queues", 40 << 20));
        List<OrderMemory.Account> accounts =
                Stream.generate(memory::open).limit(1_000).toList();

        assertThat(accounts.stream().mapToLong(OrderMemory.Account::beginRead).sum())
                .isLessThanOrEqualTo(15 << 20);
        accounts.forEach(OrderMemory.Account::endRead);

        assertThat(accounts.getFirst().beginRead()).isEqualTo(5 << 20);
        assertThat(accounts.getFirst().scannable(0, 0)).isEqualTo(OrderMemory.MAX_READ_RECORDS);
    }
}
