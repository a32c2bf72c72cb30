package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.seeds.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FencedPlacementTest {

    private static final UUID TOPIC = new UUID(7, 7);

    @Test
    void fencedNodesTakeWhatLiveOnesCannot() throws Exception {
        Seeds.run("placement on fenced nodes", 300, random -> {
            int nodes = random.nextInt(1, 8);
            MetadataImage image = MetadataImage.EMPTY;
            Set<Integer> live = new HashSet<>();
            for (int id = 1; id <= nodes; id++) {
                boolean fenced = random.nextBoolean();
                image = image.withNode(node(id, Optional.empty(), fenced));
                if (!fenced) {
                    live.add(id);
                }
            }
            int replicationFactor = random.nextInt(1, 9);
            MetadataCommand.CreateTopic create = create(random.nextInt(1, 20), replicationFactor);
            MetadataCommand complete = FencedPlacement.complete(image, create);
            Outcome outcome = MetadataRules.apply(image, complete, 100);
            if (replicationFactor > nodes || live.isEmpty()) {
                assertThat(complete).isEqualTo(create);
                assertThat(outcome).isInstanceOf(Outcome.Refused.class);
                return;
            }
            assertThat(complete.equals(create)).isEqualTo(replicationFactor <= live.size());
            image = ((Outcome.Changed) outcome).image();
            MetadataCommand more = FencedPlacement.complete(
                    image, new MetadataCommand.CreatePartitions("t", create.partitions() + 3, List.of()));
            image = ((Outcome.Changed) MetadataRules.apply(image, more, 101)).image();
            List<PartitionInfo> partitions = image.topic("t").orElseThrow().partitions();
            assertThat(partitions).hasSize(create.partitions() + 3).allSatisfy(partition -> {
                assertThat(partition.replicas()).hasSize(replicationFactor).doesNotHaveDuplicates();
                assertThat(partition.replicas().subList(0, Math.min(replicationFactor, live.size())))
                        .isSubsetOf(live);
                assertThat(partition.members().firstLeader()).isIn(live);
            });
        });
    }

    @Test
    void aFencedNodeInAnotherRackIsPreferred() {
        MetadataImage image = MetadataImage.EMPTY
                .withNode(node(1, Optional.of("a"), false))
                .withNode(node(2, Optional.of("b"), false))
                .withNode(node(3, Optional.of("a"), true))
                .withNode(node(4, Optional.of("c"), true));
        MetadataCommand.CreateTopic complete =
                (MetadataCommand.CreateTopic) FencedPlacement.complete(image, create(8, 3));
        assertThat(complete.assignments())
                .hasSize(8)
                .allSatisfy(replicas -> assertThat(replicas).containsExactlyInAnyOrder(1, 2, 4));
    }

    private static MetadataCommand.CreateTopic create(int partitions, int replicationFactor) {
        return new MetadataCommand.CreateTopic(TOPIC, "t", partitions, replicationFactor, List.of(), Map.of());
    }

    private static NodeInfo node(int id, Optional<String> rack, boolean fenced) {
        return new NodeInfo(id, new UUID(0, id), id, List.of(), "h:1", "h:2", rack, new UUID(0, 0), !fenced, fenced);
    }
}
