package io.barnabas.log.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The record, stored outside of a journal, that the journal is needed and from which round on. There is no mark after a clean
 * stop.
 *
 * <pre>
 *   version (1)   id (8)   first round (8)   bytes of file 0 (8)   bytes of file 1 (8)   damage noted (1)
 * </pre>
 *
 * @param id a random number that is drawn when the journal begins, and stands in each of its rounds
 * @param firstRound the sequence number of the oldest round whose batches may be missing in segments; this round exists
 * @param bytes0 the size of the first file; a smaller one has been cut
 * @param bytes1 the size of the second file
 * @param isDamageNoted whether the journal was found damaged, and all replicas of that time are marked as incomplete
 */
public record JournalMark(long id, long firstRound, long bytes0, long bytes1, boolean isDamageNoted) {

    private static final byte VERSION = 1;
    private static final int SIZE = 1 + 4 * Long.BYTES + 1;

    /** Stores the mark of one journal. */
    @FunctionalInterface
    public interface Store {
        /** Replaces the mark, or removes it when given null; completes when that is durable. */
        CompletableFuture<Void> store(byte @Nullable [] mark);
    }

    long bytesOf(int file) {
        return file == 0 ? bytes0 : bytes1;
    }

    /** Returns this mark for a journal whose damage was noted. */
    public JournalMark withDamageNoted() {
        return new JournalMark(id, firstRound, bytes0, bytes1, true);
    }

    /** Returns the bytes to store. */
    public byte[] encode() {
        return ByteBuffer.allocate(SIZE)
                .put(VERSION)
                .putLong(id)
                .putLong(firstRound)
                .putLong(bytes0)
                .putLong(bytes1)
                .put((byte) (isDamageNoted ? 1 : 0))
                .array();
    }

    /** Reads a stored mark. */
    public static JournalMark decode(byte[] stored) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(stored);
        if (stored.length != SIZE || in.get() != VERSION) {
            throw new IOException("the journal's mark has a format that this release does not know");
        }
        return new JournalMark(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.get() != 0);
    }
}
