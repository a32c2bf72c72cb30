package io.barnabas.log.journal;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The entries that one write and one fsync of the journal make durable. Each round begins at a block of its own, so that a torn
 * write cannot harm an earlier round. All numbers are big-endian.
 *
 * <pre>
 *   id of the journal (8)   sequence number (8)   bytes of the entries (4)   CRC-32C of all else in the round (4)
 *   each entry:   partition (16)   incarnation (8)   truncations (8)   from (8)   to (8)   bytes (4)   batches as in a segment
 *   zeros up to the next block
 * </pre>
 */
public final class JournalRound {

    static final int BLOCK = 4096;
    static final int HEADER = 24;
    static final int ENTRY_HEADER = 52;

    private static final int SEQUENCE_AT = 8;
    private static final int LENGTH_AT = 16;
    private static final int CRC_AT = 20;
    private static final byte[] ZEROS = new byte[BLOCK];

    private final ByteBuffer usual;
    private ByteBuffer bytes;

    /** The memory of a round that has outgrown the usual buffer. The collector might never free it. */
    private @Nullable Arena enlarged;

    private int entries;

    /** @param capacity a multiple of the block size */
    JournalRound(int capacity) {
        usual = ByteBuffer.allocateDirect(capacity + BLOCK).alignedSlice(BLOCK).slice(0, capacity);
        bytes = usual;
        clear();
    }

    /**
     * An entry that was read back.
     *
     * @param from the log's end offset before the batches; compaction may have left a gap between that and the first batch
     * @param to the log's end offset after them
     * @param file the number of the journal file
     * @param position where the batches are in that file
     */
    record Entry(LogIdentity log, long from, long to, int file, long position, int size) {}

    /**
     * Begins an entry.
     *
     * @param from the log's end offset before the entry's batches
     * @param to the log's end offset after them
     * @return the buffer into which the caller puts exactly {@code size} bytes of batches
     */
    public ByteBuffer add(LogIdentity log, long from, long to, int size) {
        entries++;
        return bytes.putLong(log.partition().getMostSignificantBits())
                .putLong(log.partition().getLeastSignificantBits())
                .putLong(log.incarnation())
                .putLong(log.truncations())
                .putLong(from)
                .putLong(to)
                .putInt(size);
    }

    /** Reads the next entry of a round that begins at {@code roundPosition} of a file. */
    static Entry readEntry(ByteBuffer round, int file, long roundPosition) {
        LogIdentity log = new LogIdentity(new UUID(round.getLong(), round.getLong()), round.getLong(), round.getLong());
        long from = round.getLong();
        long to = round.getLong();
        int size = round.getInt();
        Entry entry = new Entry(log, from, to, file, roundPosition + round.position(), size);
        round.position(round.position() + size);
        return entry;
    }

    /** Makes room for an entry, unless the round would then take more than {@code mostBytes} of a file. */
    @SuppressWarnings("MustBeClosedChecker") // The arena is closed when the round gets its next buffer.
    boolean makeRoomFor(int size, int mostBytes) {
        int needed = padded(bytes.position() + ENTRY_HEADER + size);
        if (needed > mostBytes) {
            return false;
        }
        if (needed > bytes.capacity()) {
            Arena arena = Arena.ofShared();
            int capacity = Math.clamp(2L * bytes.capacity(), needed, mostBytes);
            use(arena.allocate(capacity, BLOCK).asByteBuffer().put(bytes.slice(0, bytes.position())), arena);
        }
        return true;
    }

    /** Empties the round, and frees the memory that it has gained. */
    void shrink() {
        use(usual, null);
        clear();
    }

    private void use(ByteBuffer next, @Nullable Arena memory) {
        if (enlarged != null) {
            enlarged.close();
        }
        bytes = next;
        enlarged = memory;
    }

    int entries() {
        return entries;
    }

    /** The bytes that the round takes in a file. */
    int size() {
        return padded(bytes.position());
    }

    static int padded(int size) {
        return Math.ceilDiv(size, BLOCK) * BLOCK;
    }

    /** Completes the header, and returns the bytes to write. */
    ByteBuffer seal(long journalId, long sequence) {
        int end = bytes.position();
        bytes.putLong(0, journalId).putLong(SEQUENCE_AT, sequence).putInt(LENGTH_AT, end - HEADER);
        bytes.putInt(CRC_AT, crcOf(bytes, end)).put(end, ZEROS, 0, size() - end);
        return bytes.slice(0, size());
    }

    void clear() {
        bytes.position(HEADER);
        entries = 0;
    }

    static long journalIdOf(ByteBuffer header) {
        return header.getLong(0);
    }

    static long sequenceOf(ByteBuffer header) {
        return header.getLong(SEQUENCE_AT);
    }

    /** The size of a round without its padding, as its header claims. */
    static long sizeOf(ByteBuffer header) {
        return HEADER + Integer.toUnsignedLong(header.getInt(LENGTH_AT));
    }

    /** Whether a round, without its padding, has the right CRC. */
    static boolean isIntact(ByteBuffer round) {
        return round.getInt(CRC_AT) == crcOf(round, round.limit());
    }

    private static int crcOf(ByteBuffer round, int end) {
        CRC32C crc = new CRC32C();
        crc.update(round.slice(0, CRC_AT));
        crc.update(round.slice(HEADER, end - HEADER));
        return (int) crc.getValue();
    }
}
