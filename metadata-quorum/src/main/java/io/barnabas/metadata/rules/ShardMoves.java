package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.MetadataCommand.ShardMove;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.CoordinatorPlacement;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Decides on the quorum's leader which shards of groups move. The leader takes shards while it has room, since its own commits
 * need one round trip instead of two. When it is full, all nodes get equal shares. In between it keeps what it has.
 *
 * <p>A move makes clients look for their coordinator again. So shards with groups or transactions move one at a time, and
 * only under a leader that has lasted.
 */
public final class ShardMoves {

    /** The load below which the leader takes shards. It leaves room for clients that follow their shard late. */
    static final double ROOM = 0.25;

    /** The load above which the leader gives shards up, at each call. */
    static final double FULL = 0.5;

    static final long SETTLE_MS = 10_000;
    static final long PAUSE_MS = 1_000;

    /** The time for which a leader that was full takes no shard, so that a load that comes and goes moves few. */
    static final long REST_MS = 600_000;

    private final int leader;
    private long nextMoveMs;
    private long restEndMs;

    /** Creates the rule for a node that has just become the leader. */
    public ShardMoves(int leader, long nowMs) {
        this.leader = leader;
        this.nextMoveMs = nowMs + SETTLE_MS;
        this.restEndMs = nowMs;
    }

    /**
     * Returns the moves that are due.
     *
     * @param load the largest share that the leader uses of anything that limits a coordinator
     * @param isEmpty whether a shard has no group and no transactional id
     */
    public List<ShardMove> next(MetadataImage image, double load, IntPredicate isEmpty, long nowMs) {
        if (!image.has(FeatureLevels.Feature.COORDINATION_AT_LEADER) || !image.isLive(leader)) {
            return List.of();
        }
        boolean isFull = load > FULL;
        if (isFull) {
            restEndMs = nowMs + REST_MS;
        }
        List<Integer> wanted = wanted(image, load, nowMs);
        List<ShardMove> moves = new ArrayList<>();
        boolean mayDisturb = nowMs >= nextMoveMs;
        boolean mayGiveUp = isFull;
        for (int shard = 0; shard < GroupShards.COUNT; shard++) {
            Coordinator present = image.coordinators().get(shard);
            if (present.nodeId() == wanted.get(shard)) {
                continue;
            }
            if (!isEmpty.test(shard)) {
                if (!mayDisturb && !(mayGiveUp && present.nodeId() == leader)) {
                    continue;
                }
                mayDisturb = false;
                mayGiveUp = false;
                nextMoveMs = Math.max(nextMoveMs, nowMs + PAUSE_MS);
            }
            moves.add(new ShardMove(shard, present.epoch(), wanted.get(shard)));
        }
        return moves;
    }

    /** Returns the node at which each shard should be. */
    private List<Integer> wanted(MetadataImage image, double load, long nowMs) {
        List<NodeInfo> live =
                image.nodes().values().stream().filter(node -> !node.fenced()).toList();
        Set<String> own = listeners(image.node(leader).orElseThrow());
        boolean servesAll = live.stream().allMatch(node -> own.containsAll(listeners(node)));
        if (servesAll && load < ROOM && nowMs >= restEndMs) {
            return Collections.nCopies(GroupShards.COUNT, leader);
        }
        Set<Integer> sharing = live.stream().map(NodeInfo::id).collect(Collectors.toCollection(TreeSet::new));
        long held = image.coordinators().stream()
                .filter(coordinator -> coordinator.nodeId() == leader)
                .count();
        if (servesAll && load <= FULL && held * live.size() > GroupShards.COUNT) {
            sharing.remove(leader);
        }
        return CoordinatorPlacement.balance(sharing, image.coordinators(), image.index()).stream()
                .map(Coordinator::nodeId)
                .toList();
    }

    private static Set<String> listeners(NodeInfo node) {
        return node.listeners().stream().map(Endpoint::listener).collect(Collectors.toSet());
    }
}
