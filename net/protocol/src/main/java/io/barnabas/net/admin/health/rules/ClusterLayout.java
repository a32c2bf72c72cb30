package io.barnabas.net.admin.health.rules;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * The parts of the metadata that the verdict needs. They say where replicas should be, and nothing about whether they work.
 *
 * @param nodes all registered nodes, fenced ones too
 * @param fenced the nodes that the metadata quorum has not heard from
 * @param decommissioned the registered nodes that are to get no replicas
 * @param voters the voters of the metadata quorum; empty when they are not known
 * @param hasQuorum whether the metadata quorum has a leader; without one the layout may be out of date
 */
public record ClusterLayout(
        SortedSet<Integer> nodes,
        Set<Integer> fenced,
        Set<Integer> decommissioned,
        Set<Integer> voters,
        boolean hasQuorum,
        Balancing balancing,
        List<Topic> topics) {

    /** The work that the balancer can do, which decides what findings advise. */
    public enum Balancing {

        /** It changes replicas when an operator asks for that, and adds no voters. */
        ON_REQUEST,
        /** It adds voters and replaces lost replicas by itself. */
        HEALING
    }

    /**
     * A topic.
     *
     * @param expires whether a shorter retention frees disk space without deleting records from the remote storage
     * @param follows the setting {@code follows}, which marks a copy that is not finished
     */
    public record Topic(
            String name, int minInsyncReplicas, boolean expires, String follows, List<Partition> partitions) {

        /** Creates a topic from its own settings and those of a node, which has the defaults. */
        public static Topic of(
                String name, Map<String, String> settings, Map<String, String> node, List<Partition> partitions) {
            LogConfig config = TopicConfigs.resolve(settings, node);
            return new Topic(
                    name,
                    config.minInsyncReplicas(),
                    config.retention().enabled() && !TopicConfigs.REMOTE_STORAGE_ENABLE.in(settings, node),
                    TopicConfigs.FOLLOWS.in(settings, node),
                    partitions);
        }

        /** Returns this topic with or without a hold on deletions, during which a shorter retention frees nothing. */
        public Topic holdingDeletions(boolean holds) {
            return new Topic(name, minInsyncReplicas, expires && !holds, follows, partitions);
        }
    }

    /**
     * A partition.
     *
     * @param replicas the nodes that have a replica
     * @param replicationFactor the number of replicas once a reassignment is done
     * @param members the number of replicas of which a majority is needed, including those whose files were lost
     * @param voters the nodes of the members whose files were not lost
     * @param inSync the ISR in the metadata
     * @param givenUp the number of replicas that the last recovery gave up; 0 if there was none
     * @param next the members after the change that is under way; empty when there is none
     */
    public record Partition(
            int number,
            List<Integer> replicas,
            int replicationFactor,
            int members,
            Set<Integer> voters,
            List<Integer> inSync,
            int givenUp,
            Optional<NextMembers> next) {

        /** Creates a partition whose members do not change. */
        public Partition(
                int number,
                List<Integer> replicas,
                int replicationFactor,
                int members,
                Set<Integer> voters,
                List<Integer> inSync,
                int givenUp) {
            this(number, replicas, replicationFactor, members, voters, inSync, givenUp, Optional.empty());
        }
    }

    /**
     * The members that a partition is changing to. Until the change ends, an election needs a majority of them too.
     *
     * @param members their number, including those whose files were lost
     * @param voters the nodes of those whose files were not lost
     */
    public record NextMembers(int members, Set<Integer> voters) {}
}
