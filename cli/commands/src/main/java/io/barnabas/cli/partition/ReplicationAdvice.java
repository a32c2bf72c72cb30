package io.barnabas.cli.partition;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the commands that give recovered partitions their replicas back.
 *
 * @param factors the replication factors of the topics before the recovery; empty when the user may not see them
 * @param live the nodes that are not fenced
 */
record ReplicationAdvice(Map<String, Integer> factors, Set<Integer> live) {

    /**
     * Returns one command for the whole topic if the balancer can carry it out. With too few live nodes it would be refused,
     * and a lower factor would take replicas from other partitions, so then only this partition is moved.
     */
    Optional<String> command(OfflinePartition partition, int survivor) {
        String topic = partition.id().topic();
        Integer factor = factors.get(topic);
        return partition
                .replicationCommand(survivor, live)
                .map(move -> factor == null || factor > live.size()
                        ? move
                        : "barnabas topic alter " + topic + " --replication-factor " + factor);
    }
}
