package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionPhase;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/** The part of the {@link GroupStore} that keeps transactions, and the offsets that wait for a transaction to end. */
final class TransactionStore {

    private static final RecordCodec<TransactionRecord> RECORDS =
            new RecordCodec<>(TransactionRecord.class, StoredForms.ALL);

    private final GroupDatabase db;

    TransactionStore(GroupDatabase db) {
        this.db = db;
    }

    /**
     * Adds a record to a batch. Before {@link TransactionRecord.OffsetsDecided}, the batch is written, since pending
     * offsets in it must be found.
     */
    void write(WriteBatch batch, GroupLogWriter writer, TransactionRecord record, KeptPositions kept)
            throws RocksDBException, InvalidProtocolBufferException {
        String id = record.transactionalId();
        switch (record) {
            case TransactionRecord.State state -> {
                batch.put(db.transactions(), GroupKeys.transaction(id), RECORDS.encode(state));
                if (state.phase() != TransactionPhase.ONGOING && !state.phase().isEnding()) {
                    batch.deleteRange(
                            db.transactions(), GroupKeys.transactionContent(id), GroupKeys.after(GroupKeys.group(id)));
                }
            }
            case TransactionRecord.PartitionsAdded added -> {
                for (TransactionPartition partition : added.partitions()) {
                    batch.put(
                            db.transactions(),
                            GroupKeys.transactionPartition(id, partition),
                            RECORDS.encode(new TransactionRecord.PartitionsAdded(id, Set.of(partition))));
                }
            }
            case TransactionRecord.GroupAdded added ->
                batch.put(db.transactions(), GroupKeys.transactionGroup(id, added.group()), RECORDS.encode(added));
            case TransactionRecord.OffsetPending pending ->
                batch.put(
                        db.pendingOffsets(),
                        GroupKeys.pendingOffset(pending.offset(), pending.producerId()),
                        GroupStore.encoded(pending.offset()));
            case TransactionRecord.OffsetsDecided decided -> {
                db.write(batch);
                batch.clear();
                decide(batch, writer, decided, kept);
            }
            case TransactionRecord.Forgotten forgotten -> {
                byte[] all = GroupKeys.group(id);
                batch.deleteRange(db.transactions(), all, GroupKeys.after(all));
            }
        }
    }

    private void decide(
            WriteBatch batch, GroupLogWriter writer, TransactionRecord.OffsetsDecided decided, KeptPositions kept)
            throws RocksDBException, InvalidProtocolBufferException {
        byte[] group = GroupKeys.group(decided.group());
        try (GroupDatabase.Range range = db.range(db.pendingOffsets(), GroupKeys.after(group))) {
            RocksIterator entries = range.entries();
            for (entries.seek(group); entries.isValid(); entries.next()) {
                byte[] key = entries.key();
                if (GroupKeys.producerOf(key) == decided.producerId()) {
                    batch.delete(db.pendingOffsets(), key);
                    if (decided.committed()) {
                        byte[] committed = GroupKeys.withoutProducer(key);
                        byte[] value = entries.value();
                        GroupRecord offset = StoredEntry.record(true, committed, value);
                        kept.before(offset, db, batch);
                        writer.put(batch, committed, offset, value);
                    }
                }
            }
            entries.status();
        }
    }

    void scan(int shard, Consumer<TransactionRecord> reader) throws RocksDBException, InvalidProtocolBufferException {
        byte[] prefix = GroupKeys.shard(shard);
        try (GroupDatabase.Range range = db.range(db.transactions(), GroupKeys.after(prefix))) {
            RocksIterator entries = range.entries();
            for (entries.seek(prefix); entries.isValid(); entries.next()) {
                reader.accept(RECORDS.decode(entries.value()));
            }
            entries.status();
        }
    }

    Set<TopicPartition> pending(String group) throws RocksDBException {
        byte[] prefix = GroupKeys.group(group);
        Set<TopicPartition> pending = new TreeSet<>();
        try (GroupDatabase.Range range = db.range(db.pendingOffsets(), GroupKeys.after(prefix))) {
            RocksIterator entries = range.entries();
            for (entries.seek(prefix); entries.isValid(); entries.next()) {
                GroupKeys.Place place = GroupKeys.place(entries.key(), prefix.length);
                pending.add(new TopicPartition(place.topic(), place.partition()));
            }
            entries.status();
        }
        return pending;
    }
}
