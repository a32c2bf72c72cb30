package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.MetadataCommand.ShardMove;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.CoordinatorPlacement;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import org.pcollections.PVector;

/** Applies the commands that move the shards of groups, and decides which records of their coordinators are written. */
final class CoordinatorRules {

    private CoordinatorRules() {}

    /** Places the shards after a node has come or gone. From level 11 on, only the quorum's leader moves those of live nodes. */
    static MetadataImage place(MetadataImage image, long index) {
        return image.withCoordinators(
                image.has(FeatureLevels.Feature.COORDINATION_AT_LEADER)
                        ? CoordinatorPlacement.replaceLost(image.nodes().values(), image.coordinators(), index)
                        : CoordinatorPlacement.place(image.nodes().values(), image.coordinators(), index));
    }

    static Outcome move(MetadataImage image, MetadataCommand.MoveShards command, long index) {
        if (!image.has(FeatureLevels.Feature.COORDINATION_AT_LEADER)) {
            return new Outcome.Refused(
                    Refusal.INVALID_REQUEST, "the cluster's feature level does not support moves of group shards");
        }
        PVector<Coordinator> next = image.coordinators();
        for (ShardMove move : command.moves()) {
            if (hasEpoch(next, move.shard(), move.epoch()) && image.isLive(move.nodeId())) {
                next = next.with(move.shard(), new Coordinator(move.nodeId(), index));
            }
        }
        return new Outcome.Changed(image.withCoordinators(next), new CommandReply.Done());
    }

    static Outcome append(MetadataImage image, MetadataCommand.AppendGroupRecords command) {
        List<Integer> refused = new ArrayList<>();
        PVector<Coordinator> next = image.coordinators();
        for (ShardRecords records : command.shards()) {
            int shard = records.shard();
            if (!hasEpoch(next, shard, records.epoch())) {
                refused.add(shard);
            } else if (records.number() != ShardRecords.UNNUMBERED) {
                Coordinator coordinator = next.get(shard);
                long expected = coordinator.lastProposal() + 1;
                if (records.number() > expected) {
                    return new Outcome.Refused(
                            Refusal.OUT_OF_ORDER_SEQUENCE_NUMBER,
                            "proposal " + records.number() + " of group shard " + shard + " came before " + expected);
                } else if (records.number() < expected) {
                    refused.add(shard);
                } else {
                    next = next.with(shard, new Coordinator(coordinator.nodeId(), coordinator.epoch(), expected));
                }
            }
        }
        return new Outcome.Changed(
                image.withCoordinators(next), new CommandReply.GroupRecordsAppended(List.copyOf(refused)));
    }

    private static boolean hasEpoch(List<Coordinator> coordinators, int shard, long epoch) {
        return shard >= 0
                && shard < GroupShards.COUNT
                && coordinators.get(shard).epoch() == epoch;
    }
}
