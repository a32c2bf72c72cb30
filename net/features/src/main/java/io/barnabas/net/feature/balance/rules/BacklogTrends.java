package io.barnabas.net.feature.balance.rules;

import io.barnabas.log.ReplicaBacklog;
import io.barnabas.net.common.text.CatchUp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Follows how many bytes the learners on each node lack of the partitions that this node leads. For one thread at a time. */
public final class BacklogTrends {

    private record Follower(CatchUp catchUp, Set<UUID> partitions) {}

    private Map<Integer, Follower> followers = Map.of();

    /** Adds an observation, and returns the trends by node. */
    public Map<Integer, CatchUp.Trend> observe(long nowMs, List<ReplicaBacklog> backlogs) {
        Map<Integer, Follower> now = new HashMap<>();
        backlogs.stream()
                .collect(Collectors.groupingBy(ReplicaBacklog::node))
                .forEach((node, ofNode) -> now.put(node, observe(node, nowMs, ofNode)));
        followers = now;
        return now.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().catchUp().trend()));
    }

    private Follower observe(int node, long nowMs, List<ReplicaBacklog> backlogs) {
        Follower before = followers.getOrDefault(node, new Follower(new CatchUp(), Set.of()));
        before.catchUp()
                .addWork(backlogs.stream()
                        .filter(backlog -> !before.partitions().contains(backlog.partitionId()))
                        .mapToLong(ReplicaBacklog::bytes)
                        .sum());
        before.catchUp()
                .observe(
                        nowMs,
                        backlogs.stream().mapToLong(ReplicaBacklog::bytes).sum());
        return new Follower(
                before.catchUp(),
                backlogs.stream().map(ReplicaBacklog::partitionId).collect(Collectors.toSet()));
    }
}
