package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TieredLogState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import java.util.Optional;

/** Keeps the replicated state of tiered partitions. */
final class TieredLogRules {
    private static final TieredLogState UNREPORTED = new TieredLogState("", 0, false);

    private TieredLogRules() {}

    /** Applies a leader's report. A deposed leader is refused, so that it deletes nothing on the strength of its report. */
    static Outcome report(MetadataImage image, MetadataCommand.ReportTieredLog report) {
        Optional<PartitionInfo> found = image.partition(report.topicId(), report.partition());
        if (found.isEmpty()) {
            return new Outcome.Refused(Refusal.UNKNOWN_TOPIC, "the partition does not exist");
        }
        PartitionInfo partition = found.get();
        // Unless the leader has stayed, each leader since a recovery has a higher epoch than the metadata had then.
        long lowestEpoch = partition.needsRepairFromBucket() && partition.leader() == PartitionInfo.NO_LEADER
                ? Math.max(
                        partition.leaderEpoch(),
                        partition.recovery().map(PartitionInfo.Recovery::epoch).orElse(-1) + 1L)
                : partition.leaderEpoch();
        if (report.leaderEpoch() < lowestEpoch) {
            return new Outcome.Refused(
                    Refusal.INVALID_REQUEST, "the leader of epoch " + report.leaderEpoch() + " has been replaced");
        }
        if (report.isRepaired()) {
            // A start is stored only when records leave the disks, so that it shows which partitions need the bucket.
            TieredLogState state = partition.tiered().orElse(UNREPORTED);
            return changed(image, report, new TieredLogState(state.directory(), state.startOffset(), false));
        }
        long known = partition
                .tiered()
                .filter(state -> state.directory().equals(report.directory()))
                .map(TieredLogState::startOffset)
                .orElse(0L);
        TieredLogState next = new TieredLogState(
                report.directory(), Math.max(known, report.startOffset()), partition.needsRepairFromBucket());
        return changed(image, report, next);
    }

    private static Outcome changed(MetadataImage image, MetadataCommand.ReportTieredLog report, TieredLogState next) {
        PartitionInfo partition =
                image.partition(report.topicId(), report.partition()).orElseThrow();
        return new Outcome.Changed(
                image.withPartition(report.topicId(), partition.withTiered(next)), new CommandReply.Done());
    }

    /**
     * Marks a recovered partition for its repair from the bucket. That holds also when it continues on the node that led it
     * last: that node may have a new disk, or may have been replaced as leader without the metadata's knowledge.
     */
    static Outcome afterRecovery(Outcome recovery, MetadataCommand.RecoverPartition command) {
        if (!(recovery instanceof Outcome.Changed changed)
                || !changed.image().has(FeatureLevels.Feature.TIERED_LOG_STATE)) {
            return recovery;
        }
        TopicInfo topic = changed.image().topic(command.topicId()).orElseThrow();
        PartitionInfo partition = topic.partitions().get(command.partition());
        if (!mayBeUploaded(topic)) {
            return recovery;
        }
        return new Outcome.Changed(
                changed.image().withPartition(topic.id(), needingRepair(partition)), changed.reply());
    }

    static PartitionInfo needingRepair(PartitionInfo partition) {
        TieredLogState state = partition.tiered().orElse(UNREPORTED);
        return partition.withTiered(new TieredLogState(state.directory(), state.startOffset(), true));
    }

    static boolean mayBeUploaded(TopicInfo topic) {
        return topic.name().equals(TopicNames.SCHEMAS)
                || Boolean.parseBoolean(topic.configs()
                        .getOrDefault("remote.storage.enable", "")
                        .strip());
    }
}
