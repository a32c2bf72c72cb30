package io.barnabas.log.replication;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.barnabas.log.producer.EvictedProducers;
import io.barnabas.log.producer.ProducerCodec;
import io.barnabas.log.proto.KnownProducer;
import io.barnabas.log.proto.KnownProducers;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The idempotent producers of a log's batches below an offset, in a file beside the segments that is named after the offset.
 * At its start a replica reads only the batches behind the snapshot. Without one it reads them all, so a damaged snapshot is
 * ignored. The state of the log's other producers is in the files of {@link EvictedProducers}.
 *
 * <pre>
 *   CRC-32C of what follows (4)   {@link KnownProducers}
 * </pre>
 *
 * @param offset all batches below are durable
 * @param highWatermark the high watermark at the time
 */
public record ProducerSnapshot(long offset, long highWatermark, ProducerLedger producers) {

    /**
     * The fields of a file besides its producers.
     *
     * @param file empty for a snapshot that is not read from a file
     * @param evictions the last of the {@link EvictedProducers evictions} whose producers the file leaves out; 0 for none
     */
    public record Header(Optional<Path> file, long offset, long highWatermark, long evictions) {
        /** For a log without a snapshot. */
        static final Header NONE = new Header(Optional.empty(), 0, 0, 0);
    }

    private static final int BUFFER_BYTES = 8192;
    private static final int VERSION = 2;

    /** Makes a release that does not know evicted producers read the whole log instead. */
    private static final int VERSION_WITH_EVICTIONS = 3;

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

    /** Reads a snapshot file into the heap. */
    public static ProducerSnapshot read(SegmentFiles files, Path file) throws IOException {
        ProducerLedger producers = new ProducerLedger();
        Header header = read(files, file, producers::put);
        return new ProducerSnapshot(header.offset(), header.highWatermark(), producers);
    }

    /** Reads a snapshot file of any size. Damage may be noticed only after entries have been passed on. */
    public static Header read(SegmentFiles files, Path file, EvictedProducers.Sink entries) throws IOException {
        try (FileChannel channel = files.open(file)) {
            return read(Optional.of(file), Channels.newInputStream(channel), entries);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(file + " " + e.getMessage(), e);
        }
    }

    /** Reads the bytes that {@link #encode} returns. */
    static ProducerSnapshot decode(ByteBuffer bytes) throws IOException {
        ProducerLedger producers = new ProducerLedger();
        Header header =
                read(Optional.empty(), UnsafeByteOperations.unsafeWrap(bytes).newInput(), producers::put);
        return new ProducerSnapshot(header.offset(), header.highWatermark(), producers);
    }

    private static Header read(Optional<Path> file, InputStream bytes, EvictedProducers.Sink entries)
            throws IOException {
        byte[] crc = bytes.readNBytes(Integer.BYTES);
        CheckedInputStream content = new CheckedInputStream(bytes, new CRC32C());
        KnownProducers.Builder header = KnownProducers.newBuilder();
        String fault = "";
        try {
            CodedInputStream in = CodedInputStream.newInstance(content, BUFFER_BYTES);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case KnownProducers.VERSION_FIELD_NUMBER -> header.setVersion(in.readUInt32());
                    case KnownProducers.OFFSET_FIELD_NUMBER -> header.setOffset(in.readInt64());
                    case KnownProducers.HIGH_WATERMARK_FIELD_NUMBER -> header.setHighWatermark(in.readInt64());
                    case KnownProducers.EVICTIONS_FIELD_NUMBER -> header.setEvictions(in.readInt64());
                    case KnownProducers.PRODUCERS_FIELD_NUMBER ->
                        entries.accept(ProducerCodec.decode(
                                in.readMessage(KnownProducer.parser(), ExtensionRegistryLite.getEmptyRegistry())));
                    default -> in.skipField(tag);
                }
                in.resetSizeCounter();
            }
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            fault = "cannot be read: " + e.getMessage();
        }
        content.transferTo(OutputStream.nullOutputStream());
        if (crc.length < Integer.BYTES
                || ByteBuffer.wrap(crc).getInt() != (int) content.getChecksum().getValue()) {
            fault = "is damaged: its CRC is wrong";
        } else if (header.getVersion() != VERSION && header.getVersion() != VERSION_WITH_EVICTIONS) {
            fault = "has version " + header.getVersion() + ", but this release reads versions " + VERSION + " and "
                    + VERSION_WITH_EVICTIONS;
        }
        if (!fault.isEmpty()) {
            throw new InvalidProtocolBufferException(fault);
        }
        return new Header(file, header.getOffset(), header.getHighWatermark(), header.getEvictions());
    }

    /** The bytes of a snapshot for another replica, without evicted producers. */
    ByteBuffer encode() {
        KnownProducers.Builder content = header(0);
        producers.entries().forEach(entry -> content.addProducers(ProducerCodec.encode(entry)));
        byte[] message = content.build().toByteArray();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + message.length);
        bytes.position(Integer.BYTES).put(message).position(Integer.BYTES);
        return bytes.putInt(0, crcOf(bytes)).rewind();
    }

    private KnownProducers.Builder header(long evictions) {
        return KnownProducers.newBuilder()
                .setVersion(evictions == 0 ? VERSION : VERSION_WITH_EVICTIONS)
                .setOffset(offset)
                .setHighWatermark(highWatermark)
                .setEvictions(evictions);
    }

    private void writeContent(OutputStream bytes, EvictedProducers evicted) throws IOException {
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
        header(evicted.sync()).build().writeTo(out);
        for (ProducerEntry entry : producers.entries()) {
            out.writeMessage(KnownProducers.PRODUCERS_FIELD_NUMBER, ProducerCodec.encode(entry));
        }
        out.flush();
    }

    /**
     * Writes the snapshot beside a log's segments, durable on return. Two of the older ones that no truncation can reach are
     * kept: the log may have been trimmed since, and lack the batches that they tell of.
     */
    void write(SegmentFiles files, Path directory, EvictedProducers evicted) throws IOException {
        Path file = directory.resolve(String.format(Locale.ROOT, "%020d%s", offset, ENDING));
        Path draft = directory.resolve("producers.tmp");
        try (FileChannel channel = files.open(draft)) {
            channel.truncate(0).position(Integer.BYTES);
            CheckedOutputStream content = new CheckedOutputStream(Channels.newOutputStream(channel), new CRC32C());
            writeContent(content, evicted);
            ByteBuffer crc = ByteBuffer.allocate(Integer.BYTES)
                    .putInt(0, (int) content.getChecksum().getValue());
            while (crc.hasRemaining()) {
                channel.position(crc.position()).write(crc);
            }
            channel.force(true);
        } catch (IOException e) {
            // The draft may have taken the last free space of the disk.
            try {
                files.delete(draft);
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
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
}
