package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The metadata of a cluster of three nodes at the newest level, to which a test applies commands. */
final class AppliedCommands {

    private MetadataImage image = MetadataImage.EMPTY;

    AppliedCommands() {
        accept(new MetadataCommand.InitClusterAtLevel("c", FeatureLevels.NEWEST));
        for (int node = 1; node <= 3; node++) {
            UUID id = new UUID(1, node);
            accept(new MetadataCommand.RegisterNode(
                    "c", node, id, List.of(), "m" + node, "p" + node, Optional.empty(), id));
        }
    }

    MetadataImage image() {
        return image;
    }

    TopicInfo topic(String name) {
        return image.topic(name).orElseThrow();
    }

    MetadataCommand creation(String topic, int partitions, int replicas, Map<String, String> settings) {
        return new MetadataCommand.CreateTopic(
                PartitionIds.of(new UUID(image.index(), 0), 0), topic, partitions, replicas, List.of(), settings);
    }

    /** Applies a command, and returns its refusal. */
    Optional<Outcome.Refused> apply(MetadataCommand command) {
        return switch (MetadataRules.apply(image, command, image.index() + 1)) {
            case Outcome.Changed changed -> {
                image = changed.image();
                yield Optional.empty();
            }
            case Outcome.Refused refused -> Optional.of(refused);
        };
    }

    void accept(MetadataCommand command) {
        assertThat(apply(command)).as("%s", command).isEmpty();
    }

    /** Returns the reason and the message of a refusal. */
    String refuse(MetadataCommand command) {
        Outcome.Refused refused = apply(command).orElseThrow(() -> new AssertionError("accepted: " + command));
        return refused.reason() + ": " + refused.message();
    }
}
