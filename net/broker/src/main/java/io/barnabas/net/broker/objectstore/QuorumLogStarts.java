package io.barnabas.net.broker.objectstore;

import io.barnabas.log.TieredLogStarts;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.objectstore.rules.StorageClaim;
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
        StorageClaim.Decision decision = StorageLayout.claim(quorum.image()).decision();
        return Math.max(
                RecoveryState.of(quorum.image()).rejoinedMs(), decision.forkId().isEmpty() ? 0 : decision.doneMs());
    }

    @Override
    public long takenOverMs() {
        return Math.max(
                rivalGivenUpMs(), StorageLayout.claim(quorum.image()).decision().doneMs());
    }

    @Override
    public long foreignStartsBeforeMs() {
        StorageClaim.Decision decision = StorageLayout.claim(quorum.image()).decision();
        return decision.foreignStartsBeforeMs(quorum.image().index() >= QuorumRecoveryRules.SKIPPED_INDEXES);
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
