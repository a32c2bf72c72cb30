package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.rules.Parsers;
import io.barnabas.tables.rules.ErasedRecords;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The work for the tables of one topic, and what is needed to carry it out. */
record ConversionContext(TableWork order, Stores stores, Node node, Parsers parsers, FileCache cache, long begunNs) {

    ConversionContext(TableWork order, Stores stores, Node node, Parsers parsers, FileCache cache) {
        this(order, stores, node, parsers, cache, System.nanoTime());
    }

    TableStore tables() {
        return stores.tables();
    }

    String topic() {
        return order.topic().name();
    }

    ConverterMessages.Settings settings() {
        return order.topic().settings();
    }

    StoredPartition partition(int partition) {
        return StoredPartition.of(stores.log(), order.topic().source(), partition);
    }

    TableFiles filesOf(TableVersion table) throws IOException {
        return new TableFiles(table, cache);
    }

    /** The cluster's time. */
    long nowMs() {
        return order.nowMs() + Duration.ofNanos(System.nanoTime() - begunNs).toMillis();
    }

    long today() {
        return Duration.ofMillis(order.nowMs()).toDays();
    }

    /** Returns the time before which {@code table.retention.ms} drops the rows of a table now; 0 if it drops none. */
    long expiredBeforeMs(TableState table) {
        return settings().retentionMs() < 0
                        || table.keepsLatest()
                        || !order.ownership().allowsDeletion()
                ? 0
                : Math.max(0, order.expiryMs() - settings().retentionMs());
    }

    /** Reads the topic's erased records. An erasure changes every build that it finds, so this must follow the opening of one. */
    ErasedRecords erased() throws IOException {
        return erasedIn(stores.log().get(ConverterMessages.ERASED + topic()));
    }

    ErasedRecords erasedIn(Optional<ObjectStore.Versioned> stored) throws IOException {
        if (stored.isEmpty()) {
            ObjectStore.requireMarker(stores.log());
            return ErasedRecords.NONE;
        }
        try {
            return ErasedRecords.decode(stored.get().bytes());
        } catch (IOException e) {
            throw new IOException(
                    ConverterMessages.ERASED + topic() + " at storage.url cannot be read: " + e.getMessage(), e);
        }
    }
}
