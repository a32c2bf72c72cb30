package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.Causes;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.broker.offsets.OffsetLimits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** The changes that precede the recovery of a partition. It is still offline then, so an interruption loses no record. */
record RecoveryPrecautions(MetadataQuorum quorum) {

    /** Completes with an error if the recovery must not be proposed. */
    CompletableFuture<ApiError> take(MetadataCommand.RecoverPartition recovery, ReplicaRemains replica) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        takeNow(recovery, replica);
                        return ApiError.NONE;
                    } catch (IOException | CompletionException e) {
                        return new ApiError(Errors.REQUEST_TIMED_OUT, Causes.message(e) + "; try again");
                    }
                },
                Thread::startVirtualThread);
    }

    private void takeNow(MetadataCommand.RecoverPartition recovery, ReplicaRemains replica) throws IOException {
        MetadataImage image = quorum.image();
        if (!(MetadataRules.apply(image, recovery, image.index() + 1) instanceof Outcome.Changed recovered)) {
            throw new IOException("the replicas have just changed");
        }
        TopicInfo topic = recovered.image().topic(recovery.topicId()).orElseThrow();
        // The end of a tiered log is known only after its repair, which then limits the groups.
        if (!topic.partitions().get(recovery.partition()).needsRepairFromBucket()) {
            new OffsetLimits(quorum)
                    .lowerToRecoveredEnd(
                            new TopicPartition(topic.name(), recovery.partition()),
                            replica.end().offset());
        } else if (isOnlyVoter(recovery.node())
                && !topic.name().equals(TopicNames.SCHEMAS)
                && image.has(FeatureLevels.Feature.HISTORIES)) {
            // If the disk is an old copy, so are the settings, and their retention would delete the uploaded records.
            quorum.propose(new MetadataCommand.AlterConfigs(
                            RecoveryState.RESOURCE, Map.of(DeletionHold.UNCONFIRMED, "true"), List.of()))
                    .join();
        }
    }

    private boolean isOnlyVoter(int node) {
        return quorum.status().voters().stream().allMatch(voter -> voter.nodeId() == node);
    }
}
