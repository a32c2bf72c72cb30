package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.balance.rules.BalancePlan.Obstacle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the obstacles of a plan. Partitions with the same obstacle share one text. */
final class Obstacles {

    /** By obstacle, whose text is only the cause, the partitions that it concerns. */
    private final Map<Obstacle, List<String>> partitions = new LinkedHashMap<>();

    private final List<Obstacle> others = new ArrayList<>();

    void add(Move.Reason goal, Kind kind, String text) {
        others.add(new Obstacle(goal, kind, text));
    }

    /** @param cause continues the sentence that begins with the names of the partitions */
    void add(Move.Reason goal, Kind kind, Placed partition, String cause) {
        partitions
                .computeIfAbsent(new Obstacle(goal, kind, cause), _ -> new ArrayList<>())
                .add(partition.name());
    }

    List<Obstacle> all() {
        List<Obstacle> all = new ArrayList<>();
        partitions.forEach((obstacle, names) ->
                all.add(new Obstacle(obstacle.goal(), obstacle.kind(), Words.some(names) + " " + obstacle.text())));
        all.addAll(others);
        return all;
    }
}
