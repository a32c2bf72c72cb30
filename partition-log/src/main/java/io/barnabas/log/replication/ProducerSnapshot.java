package io.barnabas.log.replication;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.proto.KnownBatch;
import io.barnabas.log.proto.KnownProducer;
import io.barnabas.log.proto.KnownProducers;
import io.barnabas.log.rules.FormerBatches;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The idempotent producers of a log's batches below an offset, in a file beside the segments that is named after the offset.
 * At its start a replica reads only the batches behind the snapshot. Without one it reads them all, so a damaged snapshot is
 * ignored.
 *
 * <pre>
 *   CRC-32C of what follows (4)   {@link KnownProducers}
 * </pre>
 *
 * @param offset all batches below are durable
 * @param highWatermark the high watermark at the time
 */
public record ProducerSnapshot(long offset, long highWatermark, ProducerLedger producers) {

    /** The snapshot of an empty log. */
    static final ProducerSnapshot NONE = new ProducerSnapshot(0, 0, new ProducerLedger());

    private static final int VERSION = 2;
    private static final String ENDING = ".snapshot";
    private static final Pattern NAME = Pattern.compile("\\d{20}\\.snapshot");
    private static final int MOST_KEPT = 2;

    /** The snapshot files in a log's directory, the newest first. */
    public static List<Path> files(SegmentFiles files, Path directory) throws IOException {
        return files.list(directory).stream()
                .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** The offset in a file's name. */
    static long offsetOf(Path file) {
        String name = file.getFileName().toString();
        return Long.parseLong(name.substring(0, name.length() - ENDING.length()));
    }

    /** Reads a snapshot file. */
    public static ProducerSnapshot read(SegmentFiles files, Path file) throws IOException {
        ByteBuffer bytes;
        try (FileChannel channel = files.open(file)) {
            bytes = ByteBuffer.allocate(Math.toIntExact(channel.size()));
            int read = 0;
            while (read >= 0 && bytes.hasRemaining()) {
                read = channel.read(bytes, bytes.position());
            }
        }
        try {
            return decode(bytes.flip());
        } catch (IOException e) {
            throw new IOException(file + " " + e.getMessage(), e);
        }
    }

    /** Reads the bytes that {@link #encode} returns. */
    static ProducerSnapshot decode(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() < Integer.BYTES || bytes.getInt() != crcOf(bytes)) {
            throw new IOException("is damaged: its CRC is wrong");
        }
        try {
            KnownProducers message = KnownProducers.parseFrom(bytes);
            if (message.getVersion() != VERSION) {
                throw new IOException(
                        "has version " + message.getVersion() + ", but this release reads version " + VERSION);
            }
            return new ProducerSnapshot(
                    message.getOffset(),
                    message.getHighWatermark(),
                    ProducerLedger.of(message.getProducersList().stream()
                            .map(ProducerSnapshot::decode)
                            .toList()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IOException("cannot be read: " + e.getMessage(), e);
        }
    }

    /** The bytes of a snapshot, for its file and for another replica. */
    ByteBuffer encode() {
        byte[] message = toProto().toByteArray();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + message.length);
        bytes.position(Integer.BYTES).put(message).position(Integer.BYTES);
        return bytes.putInt(0, crcOf(bytes)).rewind();
    }

    /**
     * Writes the snapshot beside a log's segments, durable on return. Two of the older ones that no truncation can reach are
     * kept: the log may have been trimmed since, and lack the batches that they tell of.
     */
    void write(SegmentFiles files, Path directory) throws IOException {
        ByteBuffer bytes = encode();
        Path file = directory.resolve(String.format(Locale.ROOT, "%020d%s", offset, ENDING));
        Path draft = directory.resolve("producers.tmp");
        try (FileChannel channel = files.open(draft)) {
            channel.truncate(0);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        files.rename(draft, file);
        files.syncDirectory(directory);
        for (Path old : files(files, directory).stream()
                .filter(known -> offsetOf(known) <= highWatermark)
                .skip(MOST_KEPT)
                .toList()) {
            files.delete(old);
        }
    }

    /** Deletes the snapshots of batches beyond an offset; they are gone for good on return. */
    static void deleteAbove(SegmentFiles files, Path directory, long offset) throws IOException {
        boolean deleted = false;
        for (Path file : files(files, directory)) {
            if (offsetOf(file) > offset) {
                files.delete(file);
                deleted = true;
            }
        }
        if (deleted) {
            files.syncDirectory(directory);
        }
    }

    private static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    private KnownProducers toProto() {
        KnownProducers.Builder message = KnownProducers.newBuilder()
                .setVersion(VERSION)
                .setOffset(offset)
                .setHighWatermark(highWatermark);
        producers.entries().forEach(entry -> message.addProducers(encode(entry)));
        return message.build();
    }

    private static KnownProducer encode(ProducerEntry entry) {
        KnownProducer.Builder message = KnownProducer.newBuilder()
                .setProducerId(entry.producerId())
                .setProducerEpoch(entry.epoch())
                .setTransactionStart(entry.transactionStart())
                .setMarkerOffset(entry.markerOffset())
                .setEndNumber(entry.endNumber())
                .setSeenMs(entry.seenMs())
                .setLeaderEpoch(entry.former().leaderEpoch());
        entry.batches().forEach(sent -> message.addBatches(encode(sent)));
        entry.former().batches().forEach(sent -> message.addFormerBatches(encode(sent)));
        return message.build();
    }

    private static KnownBatch.Builder encode(ProducerEntry.Sent sent) {
        return KnownBatch.newBuilder()
                .setFirstSequence(sent.firstSequence())
                .setLastSequence(sent.lastSequence())
                .setFirstOffset(sent.firstOffset())
                .setLastOffset(sent.lastOffset());
    }

    private static ProducerEntry decode(KnownProducer producer) {
        return new ProducerEntry(
                producer.getProducerId(),
                (short) producer.getProducerEpoch(),
                decode(producer.getBatchesList()),
                producer.getTransactionStart(),
                producer.getMarkerOffset(),
                producer.getEndNumber(),
                producer.getSeenMs(),
                new FormerBatches(producer.getLeaderEpoch(), decode(producer.getFormerBatchesList())));
    }

    private static List<ProducerEntry.Sent> decode(List<KnownBatch> batches) {
        return batches.stream()
                .map(sent -> new ProducerEntry.Sent(
                        sent.getFirstSequence(), sent.getLastSequence(), sent.getFirstOffset(), sent.getLastOffset()))
                .toList();
    }
}
