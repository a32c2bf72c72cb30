package io.barnabas.metadata.rules.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionInfoTest {

    /** Each digit is a node. */
    @ParameterizedTest
    @CsvSource({
        "one replica,                       1,   1,   1,   2, 1",
        "replicas are down,                 123, 123, 1,   2, 2",
        "new replicas are being copied,     1,   123, 1,   2, 1",
        "one of them has been copied,       1,   123, 12,  3, 2",
        "the only replica is being moved,   1,   2,   1,   2, 1",
        "and is about to leave,             1,   2,   12,  2, 1",
        "one of two has moved,              12,  34,  123, 3, 2",
        "a dead replica is being replaced,  12,  13,  1,   2, 2",
        "a move to fewer replicas copies,   123, 4,   123, 2, 2",
        "replicas are about to be removed,  123, 1,   123, 2, 1"
    })
    void minInsyncReplicasLeavesOutOnlyReplicasThatAreBeingAdded(
            String what, String original, String target, String voters, int configured, int expected) {
        var change = new PartitionInfo.Reassignment(nodes(original), nodes(target));
        PartitionInfo partition = new PartitionInfo(0, nodes(voters), 1, 0)
                .withReplicas(
                        nodes(target + original), original.equals(target) ? Optional.empty() : Optional.of(change));

        assertThat(partition.minInsyncReplicas(configured)).as(what).isEqualTo(expected);
    }

    private static List<Integer> nodes(String digits) {
        return digits.chars().distinct().mapToObj(digit -> digit - '0').toList();
    }
}
