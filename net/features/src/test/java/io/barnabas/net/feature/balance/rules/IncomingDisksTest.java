package io.barnabas.net.feature.balance.rules;

import static io.barnabas.net.feature.balance.rules.ModelCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Four replicas of 10 GB move to node 2, whose disks have 200 GB each. */
class IncomingDisksTest {

    /** Returns the number of replicas for each disk that is named. */
    private static Map<String, Integer> chosenWithFree(long... freeGb) {
        ModelCluster cluster = new ModelCluster();
        cluster.nodes(1).topic("a", 4, 1, () -> new Figures(10 * GB, 0, 0));
        cluster.nodes(2).set(1, NodeOverrides.DECOMMISSIONED, "true");
        List<Move> moves =
                cluster.plan().steps().stream().map(BalancePlan.Step::move).toList();
        List<NodeLoad.Volume> volumes = new ArrayList<>();
        for (long free : freeGb) {
            volumes.add(new NodeLoad.Volume("/disk" + volumes.size(), 200 * GB, free * GB, GB));
        }
        BalanceInput input = cluster.input(Map.of(2, new NodeLoad(volumes, List.of(), List.of(), List.of(), 0)));
        Map<String, Integer> counts = new TreeMap<>();
        IncomingDisks.choose(input, moves).forEach((disk, some) -> counts.put(disk.path(), some.size()));
        return counts;
    }

    @Test
    void newReplicasAvoidADiskThatTheyWouldFill() {
        assertThat(chosenWithFree(5, 150)).isEqualTo(Map.of("/disk1", 4));
        assertThat(chosenWithFree(150, 85)).isEqualTo(Map.of("/disk0", 4));
        assertThat(chosenWithFree(25, 5, 26)).isEqualTo(Map.of("/disk0", 2, "/disk2", 2));
    }

    @Test
    void aNodeWithOneDiskOrWithRoomOnAllChoosesByItself() {
        assertThat(chosenWithFree(45)).isEmpty();
        assertThat(chosenWithFree(100, 150)).isEmpty();
    }
}
