package io.barnabas.net.feature.share.partition;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.feature.share.rules.KeyOrder;
import io.barnabas.tasks.InternalErrors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** One read of a queue's log, which hashes the keys of some records and copies them. It blocks, and takes no lock. */
final class KeyScan implements RecordReader.Visitor {

    private static final SecureRandom SECRETS = new SecureRandom();
    /** With a secret, so that no client can construct a key that holds back another one. */
    private static final HashFunction HASH = Hashing.sipHash24(SECRETS.nextLong(), SECRETS.nextLong());

    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(5);
    private static final int SHOWN_KEY_BYTES = 64;
    /** From this size on, a record that has a batch to itself is sent from the log. */
    private static final int LARGE_BYTES = 256 << 10;

    private static final int MAX_CHUNK_BYTES = 256 << 10;

    /** @param below every wanted offset from {@code from} up to this one is among the records, or has no record for members */
    record Result(long from, long below, List<KeyOrder.Scanned> records, List<RecordCopy> copies) {}

    private final long[] wanted;
    private final int largestCopy;
    private final List<KeyOrder.Scanned> records = new ArrayList<>();
    private final List<RecordCopy> copies = new ArrayList<>();
    private long room;
    private long readableBelow = Long.MAX_VALUE;
    private boolean isAlone;
    private boolean hasLogAppendTime;
    private int leaderEpoch;

    /**
     * @param wanted ascending offsets; the others between them are passed over
     * @param room the read ends once it has copied this many bytes
     */
    KeyScan(long[] wanted, int room, int largestCopy) {
        this.wanted = wanted;
        this.room = room;
        this.largestCopy = largestCopy;
    }

    /** Reads a replica on another thread, which then calls one of the consumers. */
    void start(
            SharePlace place,
            PartitionReplica replica,
            IsolationLevel isolation,
            RecordMemory memory,
            Consumer<Result> onResult,
            Consumer<Exception> onFailure) {
        Thread.ofVirtual().name("key-scan").start(() -> {
            try {
                onResult.accept(read(PartitionReader.awaitingDownloads(replica, isolation, DOWNLOAD_TIMEOUT), memory));
            } catch (IOException | RuntimeException e) {
                InternalErrors.reportIfUnexpected("reading the records of " + place, e);
                onFailure.accept(e);
            }
        });
    }

    Result read(RecordReader.Source log, RecordMemory memory) throws IOException {
        long below = new RecordReader(log, memory, (int) Math.min(room, MAX_CHUNK_BYTES), largestCopy)
                .read(wanted[0], Long.MAX_VALUE, this)
                .next();
        if (below <= wanted[0]) {
            throw new IOException("the log ends before this offset");
        }
        return new Result(wanted[0], Math.min(below, readableBelow), records, copies);
    }

    @Override
    public boolean enter(BatchHeader batch, boolean hasRecords) {
        isAlone = batch.recordCount() == 1;
        hasLogAppendTime = batch.hasLogAppendTime();
        leaderEpoch = batch.partitionLeaderEpoch();
        int found = Arrays.binarySearch(wanted, batch.baseOffset());
        int next = found < 0 ? ~found : found;
        // A batch beyond the wanted offsets is entered, so that the read ends at its first record.
        return next == wanted.length || wanted[next] <= batch.lastOffset();
    }

    @Override
    public boolean accept(RecordStream record) throws UnreadableRecordsException {
        if (room <= 0 || record.offset() > wanted[wanted.length - 1]) {
            return false;
        }
        if (Arrays.binarySearch(wanted, record.offset()) < 0) {
            return true;
        }
        KeyReader key = new KeyReader();
        boolean isLeftInLog = record.length() > largestCopy || (isAlone && record.length() >= LARGE_BYTES);
        byte[] fields = isLeftInLog ? new byte[0] : record.fields();
        int keyLength = isLeftInLog ? record.key(key) : key.takeFrom(fields);
        records.add(new KeyOrder.Scanned(record.offset(), keyLength < 0 ? null : key.result(keyLength)));
        copies.add(new RecordCopy(record.offset(), record.timestamp(), hasLogAppendTime, leaderEpoch, fields));
        room -= copies.getLast().heapBytes();
        return true;
    }

    /** The records before such a batch are still delivered. The next read begins with it, and fails. */
    @Override
    public void unreadable(BatchHeader batch, UnreadableRecordsException cause) throws IOException {
        readableBelow = Math.max(
                batch.baseOffset(), records.isEmpty() ? 0 : records.getLast().offset() + 1);
        if (readableBelow <= wanted[0]) {
            RecordReader.Visitor.super.unreadable(batch, cause);
        }
    }

    private static final class KeyReader implements Pieces {
        private final Hasher hasher = HASH.newHasher();
        private final ByteArrayOutputStream prefix = new ByteArrayOutputStream();

        @Override
        public void take(byte[] bytes, int offset, int length) {
            hasher.putBytes(bytes, offset, length);
            prefix.write(bytes, offset, Math.min(length, SHOWN_KEY_BYTES - prefix.size()));
        }

        /** Returns the key's length, which is negative if there is none. */
        int takeFrom(byte[] fields) {
            ByteBuffer in = ByteBuffer.wrap(fields);
            int length = ByteUtils.readVarint(in);
            take(fields, in.position(), Math.max(0, length));
            return length;
        }

        KeyOrder.Key result(int length) {
            return new KeyOrder.Key(hasher.hash().asLong(), prefix.toByteArray(), length <= SHOWN_KEY_BYTES);
        }
    }
}
