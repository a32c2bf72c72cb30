package io.barnabas.net.broker.connection;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Readable;

/**
 * Passes a request's bytes on to the generated reader and estimates how much memory the decoded request takes: two bytes on
 * the wire may become an object of a hundred. The reader is stopped when that is too much, or when the request's lists are
 * so long that Kafka's hash collections, in which a client can make all elements collide, would take seconds.
 */
final class RequestMeter implements Readable {

    private static final int FIELD = 16;
    private static final int REFERENCE = 8;
    private static final int ARRAY = 32;
    private static final int STRING = 56;

    /** The most probes of hash collections; they take about a tenth of a second. */
    private static final long MOST_PROBES = 100_000_000;

    private final ByteBufferAccessor bytes;
    private final long limit;
    private final boolean hashed;
    private long used;
    private long probes;
    private int lastNumber;

    /**
     * @param limit the most memory that the decoded request may take
     * @param hashed whether the request's class keeps lists in hash collections
     */
    RequestMeter(ByteBuffer bytes, long limit, boolean hashed) {
        this.bytes = new ByteBufferAccessor(bytes);
        this.limit = limit;
        this.hashed = hashed;
    }

    /** The memory that the request takes so far, without record batches, which stay in the frame. */
    long used() {
        return used;
    }

    private void use(long more) {
        used += more;
        if (used > limit) {
            throw new IllegalArgumentException("it would take more than " + limit + " bytes of memory");
        }
    }

    /** The generated readers call this after each length of a list, before they allocate it. */
    @Override
    public int remaining() {
        int left = bytes.remaining();
        if (lastNumber > 0 && lastNumber <= left) {
            use((long) REFERENCE * lastNumber);
            if (hashed) {
                probes += (long) lastNumber * lastNumber / 2;
                if (probes > MOST_PROBES) {
                    throw new IllegalArgumentException("a list of " + lastNumber + " elements is too long here");
                }
            }
        }
        return left;
    }

    @Override
    public int readInt() {
        use(FIELD);
        lastNumber = bytes.readInt();
        return lastNumber;
    }

    @Override
    public int readUnsignedVarint() {
        use(FIELD);
        lastNumber = bytes.readUnsignedVarint();
        return lastNumber;
    }

    @Override
    public byte readByte() {
        use(FIELD);
        return bytes.readByte();
    }

    @Override
    public short readShort() {
        use(FIELD);
        return bytes.readShort();
    }

    @Override
    public long readLong() {
        use(FIELD);
        return bytes.readLong();
    }

    @Override
    public double readDouble() {
        use(FIELD);
        return bytes.readDouble();
    }

    @Override
    public int readVarint() {
        use(FIELD);
        return bytes.readVarint();
    }

    @Override
    public long readVarlong() {
        use(FIELD);
        return bytes.readVarlong();
    }

    @Override
    public byte[] readArray(int length) {
        use(ARRAY + (long) Math.max(0, length));
        return bytes.readArray(length);
    }

    @Override
    public String readString(int length) {
        use(STRING + (long) Math.max(0, length));
        return bytes.readString(length);
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        use(STRING);
        return bytes.readByteBuffer(length);
    }

    @Override
    public Readable slice() {
        return bytes.slice();
    }
}
