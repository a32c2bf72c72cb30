package io.barnabas.net.kafka.handler.config;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupOverrides;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.access.Access;
import io.barnabas.net.config.GroupConfigs;
import io.barnabas.net.config.TopicConfigs;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.kafka.handler.Proposals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Applies one request's changes to the overrides of topics, groups and nodes. AlterConfigs and IncrementalAlterConfigs share
 * it.
 */
final class ConfigChanges {

    private final Broker broker;
    private final Access access;
    private final Proposals proposals;
    /** How many times the request names each resource. */
    private final Map<String, Integer> mentions = new HashMap<>();
    /** Completes when this node has caught up with the metadata quorum; begun by the first topic that is unknown here. */
    private Optional<CompletableFuture<Proposals.Answer>> caughtUp = Optional.empty();

    ConfigChanges(Broker broker, Access access) {
        this.access = access;
        this.broker = broker;
        this.proposals = new Proposals(broker);
    }

    /** A requested change of a resource's overrides. */
    sealed interface Change {
        /** Sets some keys, and removes the overrides of others. */
        record Alter(Map<String, String> set, List<String> unset) implements Change {}

        /** The requested change is invalid. */
        record Flawed(Errors error, String message) implements Change {}
    }

    /**
     * The result of changing one resource.
     *
     * @param message the error message; null when there is no error
     */
    record Result(Errors error, @Nullable String message) {
        static final Result DONE = new Result(Errors.NONE, null);
    }

    /** Counts a resource that the request names. To be called for all resources before the first is changed. */
    void named(byte type, String name) {
        mentions.merge(type + ":" + name, 1, Integer::sum);
    }

    /**
     * Changes one resource.
     *
     * @param change computes the change from the resource's present overrides
     */
    CompletableFuture<Result> apply(
            byte type, String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        if (mentions.getOrDefault(type + ":" + name, 0) > 1) {
            return done(Errors.INVALID_REQUEST, "resource '" + name + "' appears twice in the request");
        }
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC ->
                access.allowsTopic(Operation.ALTER_CONFIGS, name)
                        ? applyToTopic(name, validateOnly, change)
                        : done(Errors.TOPIC_AUTHORIZATION_FAILED, "you may not alter configs of topic '" + name + "'");
            case BROKER ->
                access.allowsCluster(Operation.ALTER_CONFIGS)
                        ? applyToNode(name, validateOnly, change)
                        : done(Errors.CLUSTER_AUTHORIZATION_FAILED, "you may not alter configs of nodes");
            case GROUP ->
                access.allowsGroup(Operation.ALTER_CONFIGS, name)
                        ? applyToGroup(name, validateOnly, change)
                        : done(Errors.GROUP_AUTHORIZATION_FAILED, "you may not alter configs of group '" + name + "'");
            default -> done(Errors.INVALID_REQUEST, "only topics, groups and brokers have configs here");
        };
    }

    private CompletableFuture<Result> applyToTopic(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        Optional<TopicInfo> known = broker.quorum().image().topic(name);
        if (known.isPresent()) {
            return applyToTopic(known.get(), validateOnly, change);
        }
        if (caughtUp.isEmpty()) {
            caughtUp = Optional.of(proposals.catchUp());
        }
        return caughtUp.get().thenCompose(answer -> switch (answer) {
            case Proposals.Answer.Failed failed -> done(failed.error(), failed.message());
            case Proposals.Answer.Done done ->
                broker.quorum()
                        .image()
                        .topic(name)
                        .map(topic -> applyToTopic(topic, validateOnly, change))
                        .orElseGet(
                                () -> done(Errors.UNKNOWN_TOPIC_OR_PARTITION, "topic '" + name + "' does not exist"));
        });
    }

    private CompletableFuture<Result> applyToTopic(
            TopicInfo topic, boolean validateOnly, Function<Map<String, String>, Change> change) {
        return switch (change.apply(topic.configs())) {
            case Change.Flawed flawed -> done(flawed.error(), flawed.message());
            case Change.Alter alter -> applyToTopic(topic, validateOnly, alter);
        };
    }

    private CompletableFuture<Result> applyToTopic(TopicInfo topic, boolean validateOnly, Change.Alter alter) {
        Optional<String> empty = alter.set().entrySet().stream()
                .filter(config -> config.getValue() == null)
                .map(Map.Entry::getKey)
                .findFirst();
        if (empty.isPresent()) {
            return done(
                    Errors.INVALID_REQUEST, "config '" + empty.get() + "' needs a value; delete it to get the default");
        }
        Map<String, String> kept = new HashMap<>(topic.configs());
        alter.unset().forEach(kept::remove);
        Optional<String> flaw =
                TopicConfigs.flaw(alter.set(), kept, broker.settings().explicit());
        if (flaw.isPresent()) {
            return done(Errors.INVALID_CONFIG, flaw.get());
        }
        return propose(
                new MetadataCommand.AlterConfigs(
                        new io.barnabas.metadata.rules.image.ConfigResource.Topic(topic.name()),
                        alter.set(),
                        present(alter.unset(), topic.configs())),
                validateOnly);
    }

    private CompletableFuture<Result> applyToGroup(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        if (name.isEmpty()) {
            return done(Errors.INVALID_REQUEST, "groups have no common default; set it in every node.properties");
        }
        Change made = change.apply(GroupOverrides.of(broker.quorum().image(), name));
        if (made instanceof Change.Flawed flawed) {
            return done(flawed.error(), flawed.message());
        }
        Change.Alter alter = (Change.Alter) made;
        Map<String, String> kept =
                new HashMap<>(GroupOverrides.of(broker.quorum().image(), name));
        alter.unset().forEach(kept::remove);
        Optional<String> flaw =
                GroupConfigs.flaw(alter.set(), kept, broker.settings().explicit());
        if (flaw.isPresent()) {
            return done(Errors.INVALID_CONFIG, flaw.get());
        }
        return propose(
                new MetadataCommand.AlterConfigs(
                        new io.barnabas.metadata.rules.image.ConfigResource.Group(name),
                        alter.set(),
                        present(alter.unset(), GroupOverrides.of(broker.quorum().image(), name))),
                validateOnly);
    }

    /**
     * Returns the keys that have an override to delete. Deleting a missing setting is no error, whatever its name:
     * MirrorMaker deletes all settings for which its source has the default, including ones that only older versions of
     * Kafka know.
     */
    private static List<String> present(List<String> unset, Map<String, String> configs) {
        return unset.stream().filter(configs::containsKey).toList();
    }

    private CompletableFuture<Result> applyToNode(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        Optional<NodeInfo> node = node(name);
        if (node.isEmpty()) {
            return done(
                    Errors.INVALID_REQUEST,
                    name.isEmpty()
                            ? "every setting is a node's own; name the node, as node:1"
                            : "node " + name + " is not registered");
        }
        Change made = change.apply(
                NodeOverrides.of(broker.quorum().image(), node.get().id()));
        if (made instanceof Change.Flawed flawed) {
            return done(flawed.error(), flawed.message());
        }
        Change.Alter alter = (Change.Alter) made;
        Optional<String> flaw = alter.set().entrySet().stream()
                .flatMap(config -> NodeOverrides.flaw(config.getKey(), String.valueOf(config.getValue())).stream())
                .findFirst();
        if (flaw.isPresent()) {
            return done(Errors.INVALID_REQUEST, flaw.get());
        }
        return propose(
                new MetadataCommand.AlterConfigs(
                        new io.barnabas.metadata.rules.image.ConfigResource.Node(
                                node.get().id()),
                        alter.set(),
                        alter.unset()),
                validateOnly);
    }

    private Optional<NodeInfo> node(String name) {
        try {
            return broker.quorum()
                    .image()
                    .node(Integer.parseInt(name))
                    .filter(node -> Integer.toString(node.id()).equals(name));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private CompletableFuture<Result> propose(MetadataCommand command, boolean validateOnly) {
        CompletableFuture<Proposals.Answer> answer = validateOnly
                ? CompletableFuture.completedFuture(proposals.rehearse(command))
                : proposals.propose(command);
        return answer.thenApply(told -> switch (told) {
            case Proposals.Answer.Done done -> Result.DONE;
            case Proposals.Answer.Failed failed -> new Result(failed.error(), failed.message());
        });
    }

    private static CompletableFuture<Result> done(Errors error, String message) {
        return CompletableFuture.completedFuture(new Result(error, message));
    }
}
