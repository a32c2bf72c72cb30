package io.barnabas.net.feature.delay.rules;

import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A record that the leader appends to the log of a schedule topic. It has the header {@link #HEADER}; its value is a byte for the
 * kind, followed by the components in their order, big-endian. A batch of notes that is stored twice in a row has the effect of
 * one, so an append whose outcome is unknown can be repeated.
 */
public sealed interface Note {

    /** Marks a note. Producers cannot send this header. */
    String HEADER = ScheduleHeaders.PREFIX + "note";

    /** Identifies an intent: each has an epoch of its own for the producer that writes to the partition. */
    record Writer(int partition, long producerId, short epoch) {

        private static final int SIZE = Integer.BYTES + Long.BYTES + Short.BYTES;

        /** Returns a writer that belongs to no intent. */
        static Writer none(int partition) {
            return new Writer(partition, -1, (short) -1);
        }

        private ByteBuffer write(ByteBuffer out) {
            return out.putInt(partition).putLong(producerId).putShort(epoch);
        }

        private static Writer read(ByteBuffer in) {
            return new Writer(in.getInt(), in.getLong(), in.getShort());
        }
    }

    /**
     * Decides that records are delivered: those of them that still wait at this place in the log.
     *
     * @param fromOffset an offset that the target partition had reached before; the records cannot be below it
     */
    record Intent(Writer writer, long fromOffset, List<Long> ids) implements Note {}

    /**
     * Ends an intent. Its records that are neither delivered nor refused wait again.
     *
     * @param fromOffset an offset of the target partition below which none of the delivered records is
     */
    record Outcome(Writer writer, long fromOffset, List<Long> delivered, List<Refusal> refused) implements Note {

        /** Whether a {@link Takeover} has found the records, instead of a delivery writing them. */
        boolean isOfTakeover() {
            return writer.equals(Writer.none(writer.partition()));
        }
    }

    /** A record that the topic has refused, and the time of the next attempt. */
    record Refusal(long id, long retryMs, String reason) {}

    /** Repeats a waiting record, so that the log before it can be deleted. */
    record Carried(Scheduled record) implements Note {}

    /**
     * Marks an offset at which the log may begin once the records that wait before it are carried forward.
     *
     * @param lineage names the log that the leader wrote to; it differs in a copy, and after a loss of committed records
     */
    record Checkpoint(String lineage) implements Note {}

    /** Returns the value of the note's record. */
    @SuppressWarnings("ByteBufferBackingArray") // The array starts where the buffer starts.
    default byte[] encode() {
        return switch (this) {
            case Intent(Writer writer, long fromOffset, List<Long> ids) ->
                begin(1, writer, fromOffset, ids, 0).array();
            case Outcome(Writer writer, long fromOffset, List<Long> delivered, List<Refusal> refused) -> {
                int size = refused.stream()
                        .mapToInt(refusal -> 2 * Long.BYTES + Fields.size(refusal.reason()))
                        .sum();
                ByteBuffer out = begin(2, writer, fromOffset, delivered, Integer.BYTES + size)
                        .putInt(refused.size());
                refused.forEach(
                        refusal -> Fields.put(out.putLong(refusal.id()).putLong(refusal.retryMs()), refusal.reason()));
                yield out.array();
            }
            case Carried(Scheduled record) ->
                record.write(begin(3, record.size())).array();
            case Checkpoint(String lineage) -> {
                ByteBuffer out = begin(4, Fields.size(lineage));
                Fields.put(out, lineage);
                yield out.array();
            }
        };
    }

    private static ByteBuffer begin(int kind, int size) {
        return ByteBuffer.allocate(1 + size).put((byte) kind);
    }

    private static ByteBuffer begin(int kind, Writer writer, long fromOffset, List<Long> ids, int moreBytes) {
        ByteBuffer out = begin(kind, Writer.SIZE + Long.BYTES + Integer.BYTES + ids.size() * Long.BYTES + moreBytes);
        writer.write(out).putLong(fromOffset).putInt(ids.size());
        ids.forEach(out::putLong);
        return out;
    }

    /**
     * Returns the note that a record is; empty for a producer's record.
     *
     * @throws IllegalArgumentException when the note cannot be read; skipping it could deliver a record twice
     */
    static Optional<Note> in(StoredRecord entry) {
        if (entry.headers().size() != 1 || !entry.headers().getFirst().key().equals(HEADER)) {
            return Optional.empty();
        }
        return Optional.of(
                decode(entry.value() == null ? new byte[0] : entry.value(), "the note at offset " + entry.offset()));
    }

    /** @param note the name of the note in error messages */
    static Note decode(byte[] value, String note) {
        ByteBuffer in = ByteBuffer.wrap(value);
        try {
            return switch (in.get()) {
                case 1 -> new Intent(Writer.read(in), in.getLong(), list(in, in::getLong));
                case 2 ->
                    new Outcome(
                            Writer.read(in),
                            in.getLong(),
                            list(in, in::getLong),
                            list(in, () -> new Refusal(in.getLong(), in.getLong(), Fields.text(in))));
                case 3 -> new Carried(Scheduled.read(in));
                case 4 -> new Checkpoint(Fields.text(in));
                default -> throw new IllegalArgumentException(note + " was written by a later release");
            };
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException(note + " is incomplete", e);
        }
    }

    private static <T> List<T> list(ByteBuffer in, Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            list.add(element.get());
        }
        return list;
    }
}
