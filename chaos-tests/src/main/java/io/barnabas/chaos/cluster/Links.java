package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.Network;
import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.conditions.rules.Delay;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The conditions that concurrent faults impose on links. A link has the worst condition that any fault imposes, and is
 * healthy again when the last one is lifted. For any thread.
 */
public final class Links {

    private final Network network;
    private final Map<Long, Map<Link, LinkCondition>> faults = new LinkedHashMap<>();
    private final Map<Link, LinkCondition> now = new HashMap<>();

    Links(Network network) {
        this.network = network;
    }

    /**
     * Imposes a condition on links until the fault is lifted.
     *
     * @param fault an id that the caller chooses
     */
    public synchronized void impose(long fault, Set<Link> links, LinkCondition condition) {
        Map<Link, LinkCondition> imposed = faults.computeIfAbsent(fault, f -> new HashMap<>());
        links.forEach(link -> imposed.put(link, condition));
        settle();
    }

    /** Gives all links the round trip and rate that they have without a fault. */
    public synchronized void impose(Conditions conditions) {
        network.impose(conditions);
    }

    /** Removes the conditions that a fault has imposed. */
    public synchronized void lift(long fault) {
        faults.remove(fault);
        settle();
    }

    /** Delays and drops the packets of all nodes and clients; empty ends that. */
    public synchronized void setDelay(Optional<Delay> delay) {
        network.setDelay(delay);
    }

    private void settle() {
        Map<Link, LinkCondition> wanted = new HashMap<>();
        faults.values()
                .forEach(imposed ->
                        imposed.forEach((link, condition) -> wanted.merge(link, condition, LinkCondition::worse)));
        Set<Link> all = new HashSet<>(now.keySet());
        all.addAll(wanted.keySet());
        for (Link link : all) {
            LinkCondition condition = wanted.get(link);
            if (condition == null) {
                network.set(link, Optional.empty());
                now.remove(link);
            } else if (!condition.equals(now.get(link))) {
                network.set(link, Optional.of(condition));
                now.put(link, condition);
            }
        }
    }
}
