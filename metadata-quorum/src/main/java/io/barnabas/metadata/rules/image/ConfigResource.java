package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;

/** The resource whose settings a config command changes. */
public sealed interface ConfigResource {

    /** A topic, by name. */
    @Tag(1)
    record Topic(String name) implements ConfigResource {}

    /** A group, by id, whether it exists or not. */
    @Tag(4)
    record Group(String id) implements ConfigResource {}

    /** One node. */
    @Tag(2)
    record Node(int id) implements ConfigResource {}

    /** The defaults of all nodes, Kafka's broker resource with an empty name. */
    @Tag(3)
    record AllNodes() implements ConfigResource {}

    /** A subscription to client metrics (KIP-714), by name. */
    @Tag(5)
    record ClientMetrics(String name) implements ConfigResource {}

    /** The last recovery of the metadata quorum; see {@link SafetySettings}. */
    @Tag(6)
    record Recovery() implements ConfigResource {}

    /** The claim to the remote storage; see {@link SafetySettings}. */
    @Tag(7)
    record Storage() implements ConfigResource {}
}
