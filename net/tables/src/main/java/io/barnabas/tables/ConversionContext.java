package io.barnabas.tables;

import io.barnabas.log.tier.StoredPartition;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.rules.Parsers;
import java.time.Duration;

/** The work for one table, and what is needed to carry it out. */
record ConversionContext(TableWork order, Stores stores, Node node, Parsers parsers, long begunNs) {
    ConversionContext(TableWork order, Stores stores, Node node, Parsers parsers) {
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
