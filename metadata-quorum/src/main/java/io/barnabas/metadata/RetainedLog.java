package io.barnabas.metadata;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.OffsetRewind;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All entries in the Raft log of a stopped node, with their images from the oldest snapshot that the log continues. */
final class RetainedLog implements OffsetRewind.Log {

    private static final Logger LOG = LoggerFactory.getLogger(RetainedLog.class);

    private record Base(long index, MetadataImage image) {}

    private final RaftFiles files;
    private final SizeInBytes maxEntry;
    private final long firstIndex;
    private final Base base;

    /** @param files checked */
    RetainedLog(RaftFiles files, SizeInBytes maxEntry) throws IOException {
        this.files = files;
        this.maxEntry = maxEntry;
        this.firstIndex = files.firstIndex().orElse(Long.MAX_VALUE);
        this.base = firstIndex == 0 ? new Base(-1, MetadataImage.EMPTY) : oldestSnapshot(files, firstIndex);
    }

    private static Base oldestSnapshot(RaftFiles files, long firstIndex) throws IOException {
        for (MetadataSnapshots.Snapshot snapshot : files.allSnapshots()) {
            if (snapshot.applied().getIndex() >= firstIndex - 1) {
                try {
                    return new Base(snapshot.applied().getIndex(), ImageCodec.decode(snapshot.image()));
                } catch (IOException e) {
                    LOG.warn("the earlier snapshot {} is not used: {}", snapshot.path(), e.getMessage());
                }
            }
        }
        return new Base(Long.MAX_VALUE, MetadataImage.EMPTY);
    }

    @Override
    public boolean isWhole() {
        return firstIndex == 0;
    }

    @Override
    public void replay(BiConsumer<MetadataCommand, Optional<MetadataImage>> reader) {
        MetadataImage[] image = {base.image()};
        try {
            files.readLog(maxEntry, entry -> {
                if (entry.hasStateMachineLogEntry()) {
                    MetadataCommand command = commandOf(entry);
                    boolean hasImage = entry.getIndex() > base.index();
                    if (hasImage
                            && MetadataRules.apply(image[0], command, entry.getIndex())
                                    instanceof Outcome.Changed changed) {
                        image[0] = changed.image();
                    }
                    reader.accept(command, hasImage ? Optional.of(image[0]) : Optional.empty());
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Decodes an entry of the state machine. */
    static MetadataCommand commandOf(LogEntryProto entry) {
        try {
            return CommandCodec.decode(
                    entry.getStateMachineLogEntry().getLogData().toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    new IOException("metadata entry " + entry.getIndex() + ": " + e.getMessage(), e));
        }
    }
}
