package io.barnabas.net.admin.health.rules;

import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.net.common.text.Words;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the topics that have fewer replicas than the cluster could give them, for the health verdict and the balancer's report.
 * That is no fault, since the operator may want it so.
 *
 * @param nodes the number of nodes that are not decommissioned
 * @param factors for each topic of the cluster, the numbers of replicas of its partitions
 */
public record FewReplicas(int nodes, Map<String, IntSummaryStatistics> factors) {

    /** The fewest nodes, voters or replicas that survive the failure of one. */
    static final int REDUNDANT = 3;

    /** Returns the number of replicas that each partition could have. */
    int possible() {
        return Math.min(REDUNDANT, nodes);
    }

    /** Returns the topics in order. A schedule topic gets its replicas together with its target. */
    public List<String> topics() {
        return factors.keySet().stream()
                .filter(topic -> hasFew(topic)
                        && ScheduleTopics.targetName(topic).filter(this::hasFew).isEmpty())
                .sorted()
                .toList();
    }

    private boolean hasFew(String topic) {
        IntSummaryStatistics replicas = factors.get(topic);
        return replicas != null && replicas.getMin() < possible();
    }

    /** Returns a sentence about some of the {@link #topics}. */
    public String text(List<String> topics) {
        return Words.count(topics.size(), "topic") + (topics.size() == 1 ? " has" : " have") + " fewer than the "
                + possible() + " replicas that this cluster could give " + (topics.size() == 1 ? "it" : "them") + ": "
                + Words.some(topics) + ".";
    }

    /** Returns the commands that repair some of the {@link #topics}. */
    public String advice(List<String> topics) {
        // With --all, a topic that has more replicas would lose some.
        boolean takesAll =
                topics.size() > 1 && factors.values().stream().allMatch(replicas -> replicas.getMax() <= possible());
        String opening = possible() == 2
                ? "With min.insync.replicas=2, two replicas accept writes only while both run, so consider a third node. "
                : "";
        return opening + "Add replicas with "
                + (takesAll
                        ? alter("--all", possible())
                        : Words.some(topics.stream()
                                .map(topic -> command(topic, possible()))
                                .toList()));
    }

    /** The command changes all partitions of the topic, and must not take a replica from any. */
    String command(String topic, int replicas) {
        return alter(
                topic,
                Math.max(replicas, Objects.requireNonNull(factors.get(topic)).getMax()));
    }

    private static String alter(String topics, int factor) {
        return "'barnabas topic alter " + topics + " --replication-factor " + factor + "'";
    }
}
