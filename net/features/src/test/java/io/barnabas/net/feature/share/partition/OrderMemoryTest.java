package io.barnabas.net.feature.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.feature.share.rules.KeyOrder;
import java.util.List;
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
