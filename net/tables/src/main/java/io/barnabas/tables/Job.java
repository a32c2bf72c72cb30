package io.barnabas.tables;

import io.barnabas.log.tier.StoredPartition;
import io.barnabas.net.feature.table.shared.ConverterMessages.Order;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.rules.Parsers;
import java.time.Duration;

/** An order, and what is needed to carry it out. */
record Job(Order order, Stores stores, Node node, Parsers parsers, long begunNs) {
    Job(Order order, Stores stores, Node node, Parsers parsers) {
        this(order, stores, node, parsers, System.nanoTime());
    }

    TableStore tables() {
        return stores.tables();
    }

    StoredPartition partition(int partition) {
        return StoredPartition.of(stores.log(), order.topic().source(), partition);
    }

    /** The cluster's time. */
    long nowMs() {
        return order.nowMs() + Duration.ofNanos(System.nanoTime() - begunNs).toMillis();
    }

    long today() {
        return Duration.ofMillis(order.nowMs()).toDays();
    }
}
