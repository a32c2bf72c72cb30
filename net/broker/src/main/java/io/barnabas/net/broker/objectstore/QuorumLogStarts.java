package io.barnabas.net.broker.objectstore;

import io.barnabas.log.TieredLogStarts;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.offsets.OffsetLimits;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.TopicPartition;

/** The log start offsets of tiered partitions, kept by the metadata quorum. */
public record QuorumLogStarts(MetadataQuorum quorum) implements TieredLogStarts {

    @Override
    public boolean allowsWithheldTrims() {
        return quorum.image().has(FeatureLevels.Feature.WITHHELD_TRIMS);
    }

    @Override
    public OptionalLong known(String directory, int partition) {
        MetadataImage image = quorum.image();
        return StorageLayout.topicAt(image, directory)
                .map(topic -> StorageLayout.reportedStart(image, topic, partition))
                .orElse(OptionalLong.empty());
    }

    @Override
    public long rivalGivenUpMs() {
        long forkedMs = lastChange()
                .filter(StorageClaim.Forked.class::isInstance)
                .map(StorageClaim.Change::doneMs)
                .orElse(0L);
        return Math.max(RecoveryState.of(quorum.image()).rejoinedMs(), forkedMs);
    }

    @Override
    public long takenOverMs() {
        return Math.max(
                rivalGivenUpMs(), lastChange().map(StorageClaim.Change::doneMs).orElse(0L));
    }

    private Optional<StorageClaim.Change> lastChange() {
        return StorageLayout.claim(quorum.image()).lastChange();
    }

    @Override
    public long foreignStartsBeforeMs() {
        return StorageLayout.claim(quorum.image())
                .foreignStartsBeforeMs(quorum.image().index() >= QuorumRecoveryRules.SKIPPED_INDEXES);
    }

    @Override
    public void catchUp() throws IOException {
        propose(MetadataCommand.NOTHING);
    }

    @Override
    public void report(String directory, int partition, Report report) throws IOException {

        MetadataImage image = quorum.image();
        TopicInfo topic = StorageLayout.topicAt(image, directory)
                .orElseThrow(() -> new IOException("no topic uploads to " + directory + " any longer"));
        propose(new MetadataCommand.ReportTieredLog(
                topic.id(),
                partition,
                report.leaderEpoch(),
                StorageLayout.directoryId(image, topic),
                report.startOffset(),
                report.isRepaired()));
    }

    @Override
    public void limitGroups(String directory, int partition, long endOffset) throws IOException {
        Optional<TopicInfo> topic = StorageLayout.topicAt(quorum.image(), directory);
        // A recovery of the quorum does this for all partitions at once.
        if (topic.isPresent() && !RecoveryState.of(quorum.image()).isUnfinished()) {
            new OffsetLimits(quorum)
                    .lowerToRecoveredEnd(new TopicPartition(topic.get().name(), partition), endOffset);
        }
    }

    private void propose(MetadataCommand command) throws IOException {
        try {
            if (quorum.propose(command).join() instanceof CommandResult.Refused refused) {
                throw new IOException("the metadata quorum rejected the log start offset: " + refused.message());
            }
        } catch (CompletionException e) {
            throw new IOException(
                    "the metadata quorum, which stores the log start offset, does not respond: " + Causes.message(e),
                    e);
        }
    }
}
