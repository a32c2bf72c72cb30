package io.barnabas.log.rules;

import io.barnabas.log.rules.BatchCheck.Invalid;
import io.barnabas.log.rules.BatchCheck.Reason;
import io.barnabas.log.rules.BatchCheck.Valid;
import io.barnabas.log.rules.codec.CodecMemory;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Applies a topic's settings to a batch: refuses it, or returns it as it is to be stored. Every record is read, none is
 * held. A batch is stored as it came, unless its topic asks for another codec or the leader's time, or its header has a
 * wrong largest timestamp.
 */
public final class BatchValidator {

    private BatchValidator() {}

    /**
     * Checks one batch of a client, however long that takes.
     *
     * @param batch big-endian; from position to limit exactly one batch; neither moves, and no byte is changed
     * @param nowMs the cluster's time, in epoch milliseconds
     */
    public static BatchCheck validate(ByteBuffer batch, LogConfig config, long nowMs) {
        return switch (BatchRules.check(batch, config.maxMessageBytes())) {
            case Valid framed ->
                tryValidate(
                                framed,
                                config,
                                nowMs,
                                new RecordStream.Limits(Long.MAX_VALUE, BufferSupplier.NO_CACHING),
                                RecordInspector.NONE)
                        .orElseThrow();
            case Invalid invalid -> invalid;
        };
    }

    /** Whether {@link #tryValidate} has to compress the batch anew, which takes longer than all else. */
    public static boolean needsRecompression(BatchHeader header, LogConfig config) {
        String type = config.compression().type();
        return !header.isCopied()
                && !type.equals(LogConfig.Compression.AS_SENT)
                && PackedBatch.codec(type).id != header.compressionId();
    }

    /**
     * The most bytes of memory that {@link #tryValidate} takes beside the batch.
     *
     * @param framed a batch that {@link BatchRules} have accepted
     */
    public static long memory(Valid framed, LogConfig config) throws UnreadableRecordsException {
        long memory = RecordStream.memory(framed.bytes(), framed.header());
        if (!needsRecompression(framed.header(), config)) {
            return memory;
        }
        CompressionType codec = PackedBatch.codec(config.compression().type());
        // The result is copied into twice the room as it grows.
        return memory + CodecMemory.toPack(codec, config.compression().zstdLevel()) + 2L * config.maxMessageBytes();
    }

    /**
     * Applies the topic's settings to a batch, as the second half of {@link #validate}.
     *
     * @param framed a batch that {@link BatchRules} have accepted
     * @param limits the limits of this attempt
     * @return empty when the records decompress to more than {@code limits} allow, but not to more than any batch may
     */
    public static Optional<BatchCheck> tryValidate(
            Valid framed, LogConfig config, long nowMs, RecordStream.Limits limits, RecordInspector inspector) {
        BatchHeader header = framed.header();
        if (header.isCopied() != config.isCopy()) {
            return Optional.of(new Invalid(
                    Reason.INVALID,
                    config.isCopy()
                            ? "the topic follows another cluster; clients may write to it after 'barnabas follow --finish'"
                            : "the topic does not follow another cluster"));
        }
        long most = RecordStream.largestDecompressed(header.sizeInBytes());
        RecordStream.Limits within =
                new RecordStream.Limits(Math.min(most, limits.decompressedBytes()), limits.buffers());
        try {
            return Optional.of(
                    needsRecompression(header, config)
                            ? recompress(framed, config, nowMs, within, inspector)
                            : validateInPlace(framed, config, nowMs, within, inspector));
        } catch (UnreadableRecordsException e) {
            return e.isOverLimit() && within.decompressedBytes() < most
                    ? Optional.empty()
                    : Optional.of(new Invalid(Reason.INVALID, e.getMessage()));
        }
    }

    private static BatchCheck validateInPlace(
            Valid framed, LogConfig config, long nowMs, RecordStream.Limits limits, RecordInspector inspector)
            throws UnreadableRecordsException {
        try (RecordStream records = RecordStream.open(framed.bytes(), framed.header(), limits)) {
            return switch (walk(records, framed.header(), config, nowMs, inspector)) {
                case RecordWalk.Refused refused -> refused.invalid();
                case RecordWalk.Passed passed -> {
                    boolean asSent = framed.header().isCopied()
                            || !config.timestamps().logAppendTime()
                                    && passed.maxTimestamp() == framed.header().maxTimestamp();
                    yield asSent ? framed : stored(copyOf(framed.bytes()), passed.maxTimestamp(), config, nowMs);
                }
            };
        }
    }

    private static BatchCheck recompress(
            Valid framed, LogConfig config, long nowMs, RecordStream.Limits limits, RecordInspector inspector)
            throws UnreadableRecordsException {
        ByteBuffer batch = framed.bytes();
        try (PackedBatch packed = new PackedBatch(
                        batch,
                        PackedBatch.compression(config.compression()),
                        batch.remaining(),
                        config.maxMessageBytes());
                RecordStream records = RecordStream.open(batch, framed.header(), limits, packed)) {
            return switch (walk(records, framed.header(), config, nowMs, inspector)) {
                case RecordWalk.Refused refused -> refused.invalid();
                case RecordWalk.Passed passed -> stored(packed.finish(), passed.maxTimestamp(), config, nowMs);
            };
        } catch (PackedBatch.FullException e) {
            return new Invalid(
                    Reason.TOO_LARGE,
                    "the batch has " + batch.remaining() + " bytes, and exceeds max.message.bytes ("
                            + config.maxMessageBytes() + ") when stored with compression.type="
                            + config.compression().type());
        }
    }

    private static RecordWalk walk(
            RecordStream records, BatchHeader header, LogConfig config, long nowMs, RecordInspector inspector)
            throws UnreadableRecordsException {
        if (header.isCopied()) {
            return RecordWalk.ofCopied(records, header);
        }
        // The size of an uncompressed batch was checked as a whole.
        int maxRecordBytes = header.isCompressed() ? config.maxRecordBytes() : Integer.MAX_VALUE;
        return RecordWalk.of(
                records,
                maxRecordBytes,
                config.compaction().enabled(),
                TimestampRange.of(config.timestamps(), nowMs),
                inspector);
    }

    /** Completes the header of a batch whose bytes are this class's own. */
    private static Valid stored(ByteBuffer batch, long newest, LogConfig config, long nowMs) {
        boolean own = config.timestamps().logAppendTime();
        BatchHeader.writeTimes(batch, 0, own, own ? nowMs : newest);
        BatchHeader.writeCrc(batch, 0, BatchRules.crcOf(batch, 0, batch.remaining()));
        return new Valid(BatchHeader.parse(batch, 0), batch, own ? nowMs : BatchCheck.NO_TIME);
    }

    private static ByteBuffer copyOf(ByteBuffer batch) {
        return ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
    }
}
