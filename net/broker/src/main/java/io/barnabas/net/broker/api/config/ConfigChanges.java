package io.barnabas.net.broker.api.config;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupOverrides;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.OffsetMarks;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.api.topic.ScheduleSettings;
import io.barnabas.net.broker.api.topic.TopicReadiness;
import io.barnabas.net.broker.api.topic.TopicSettings;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.StorageSetup;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.config.ClientMetricsConfigs;
import io.barnabas.net.common.config.DefaultReplicationFactor;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.ListenerKey;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Applies one request's changes to the settings of topics, groups, nodes, loggers and client metrics. AlterConfigs and IncrementalAlterConfigs share
 * it.
 */
final class ConfigChanges {

    private static final long SCHEDULE_TIMEOUT_MS = 10_000;
    private static final Change.Alter CONFIRMATION =
            new Change.Alter(Map.of(DynamicKeys.CONFIRM_SETTINGS, "true"), List.of());

    private final Broker broker;
    private final EventLoop eventLoop;
    private final NodeChecks checks;
    private final Access access;
    private final Proposals proposals;
    /** How many times the request names each resource. */
    private final Map<String, Integer> mentions = new HashMap<>();
    /** Completes when this node has caught up with the metadata quorum; begun by the first topic that is unknown here. */
    private Optional<CompletableFuture<Proposals.Answer>> caughtUp = Optional.empty();

    ConfigChanges(Broker broker, NodeChecks checks, RequestContext context) {
        this.checks = checks;
        this.access = context.access();
        this.eventLoop = context.eventLoop();
        this.broker = broker;
        this.proposals = new Proposals(broker);
    }

    /** A requested change of a resource's overrides. */
    sealed interface Change {
        /** Sets some keys, and removes the overrides of others. */
        record Alter(Map<String, String> set, List<String> unset) implements Change {

            Map<String, String> appliedTo(Map<String, String> present) {
                Map<String, String> after = new HashMap<>(present);
                unset.forEach(after::remove);
                after.putAll(set);
                return after;
            }
        }

        /** The requested change is invalid. */
        record Invalid(Errors error, String message) implements Change {}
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
        return switch (Type.forId(type)) {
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
            case BROKER_LOGGER ->
                access.allowsCluster(Operation.ALTER_CONFIGS)
                        ? applyToLoggers(name, validateOnly, change)
                        : done(Errors.CLUSTER_AUTHORIZATION_FAILED, "you may not alter log levels of nodes");
            case CLIENT_METRICS ->
                access.allowsCluster(Operation.ALTER_CONFIGS)
                        ? applyToSubscription(name, validateOnly, change)
                        : done(Errors.CLUSTER_AUTHORIZATION_FAILED, "you may not subscribe to client metrics");
            default -> done(Errors.INVALID_REQUEST, "resource type " + type + " is unknown");
        };
    }

    private CompletableFuture<Result> applyToTopic(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        if (OffsetsTopic.NAME.equals(name)) {
            return done(Errors.INVALID_TOPIC_EXCEPTION, OffsetsTopic.READ_ONLY);
        }
        Optional<TopicInfo> known = broker.image().topic(name);
        if (known.isPresent()) {
            return applyToTopic(known.get(), validateOnly, change);
        }
        if (caughtUp.isEmpty()) {
            caughtUp = Optional.of(proposals.catchUp());
        }
        return caughtUp.get().thenCompose(answer -> switch (answer) {
            case Proposals.Answer.Failed failed -> done(failed.error(), failed.message());
            case Proposals.Answer.Done done ->
                broker.image()
                        .topic(name)
                        .map(topic -> applyToTopic(topic, validateOnly, change))
                        .orElseGet(
                                () -> done(Errors.UNKNOWN_TOPIC_OR_PARTITION, "topic '" + name + "' does not exist"));
        });
    }

    private CompletableFuture<Result> applyToTopic(
            TopicInfo topic, boolean validateOnly, Function<Map<String, String>, Change> change) {
        return wellFormed(change.apply(topic.configs()), alter -> {
            MetadataImage image = broker.image();
            Map<String, String> after = alter.appliedTo(topic.configs());
            return TopicSettings.validationError(
                            image,
                            topic.name(),
                            alter.set(),
                            topic.configs(),
                            after,
                            broker.nodeSettings().inForce())
                    .or(() -> ScheduleSettings.validationError(access, topic.name(), alter.set()))
                    .map(validationError -> done(Errors.INVALID_CONFIG, validationError))
                    .orElseGet(() -> proposeForTopic(
                            topic,
                            StorageLayout.withGeneration(alter.set(), image, topic.configs(), after),
                            known(alter.unset(), TopicConfigs.all()),
                            validateOnly))
                    .thenCompose(result ->
                            result.equals(Result.DONE) && !validateOnly && TopicConfigs.DELAY_ENABLE.in(alter.set())
                                    ? awaitSchedule(topic.name()).thenApply(_ -> result)
                                    : CompletableFuture.completedFuture(result));
        });
    }

    /** A new generation gives up the uploaded records, also those of the schedule topic, whose offsets are stored first. */
    private CompletableFuture<Result> proposeForTopic(
            TopicInfo topic, Map<String, String> set, List<String> unset, boolean validateOnly) {
        if (!set.containsKey(StorageLayout.GENERATION)) {
            return propose(
                    new MetadataCommand.AlterConfigs(new ConfigResource.Topic(topic.name()), set, unset), validateOnly);
        }
        return ScheduleTopics.scheduleOf(broker.image(), topic.name())
                .map(schedule -> giveUpUploads(schedule, Map.of(), List.of(), validateOnly))
                .orElseGet(() -> CompletableFuture.completedFuture(Result.DONE))
                .thenCompose(result -> result.equals(Result.DONE)
                        ? giveUpUploads(topic, set, unset, validateOnly)
                        : CompletableFuture.completedFuture(result));
    }

    /** Proposes a change with the {@link OffsetMarks#GIVEN_UP} offsets. Replicas begin at different offsets, so the end is the bound. */
    private CompletableFuture<Result> giveUpUploads(
            TopicInfo topic, Map<String, String> set, List<String> unset, boolean validateOnly) {
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(one -> new TopicPartition(topic.name(), one.partition()))
                .toList();
        return new PartitionEnds(broker).atLeaders(partitions).thenCompose(ends -> {
            Map<String, String> all = new HashMap<>(set);
            partitions.forEach(id -> all.putAll(
                    OffsetMarks.GIVEN_UP.raising(topic, id.partition(), ends.getOrDefault(id, Long.MAX_VALUE))));
            return propose(
                    new MetadataCommand.AlterConfigs(new ConfigResource.Topic(topic.name()), all, unset), validateOnly);
        });
    }

    /** Lets a producer send to a new schedule topic, by any node, as soon as the change is answered. */
    private CompletableFuture<Void> awaitSchedule(String topic) {
        return new TopicReadiness(broker).awaitSchedule(topic, eventLoop, SCHEDULE_TIMEOUT_MS);
    }

    /** Refuses a change that is invalid or lacks a value, and goes on with any other. */
    private static CompletableFuture<Result> wellFormed(
            Change change, Function<Change.Alter, CompletableFuture<Result>> next) {
        return switch (change) {
            case Change.Invalid invalid -> done(invalid.error(), invalid.message());
            case Change.Alter alter ->
                alter.set().entrySet().stream()
                        .filter(config -> config.getValue() == null)
                        .findFirst()
                        .map(empty -> done(
                                Errors.INVALID_REQUEST,
                                "config '" + empty.getKey() + "' needs a value; delete it to get the default"))
                        .orElseGet(() -> next.apply(alter));
        };
    }

    private CompletableFuture<Result> applyToGroup(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        if (name.isEmpty()) {
            return done(Errors.INVALID_REQUEST, "groups have no cluster-wide default; set it in every node.properties");
        }
        Map<String, String> present = GroupOverrides.of(broker.image(), name);
        Change made = change.apply(present);
        if (made instanceof Change.Invalid invalid) {
            return done(invalid.error(), invalid.message());
        }
        Change.Alter alter = (Change.Alter) made;
        Map<String, String> kept = new HashMap<>(present);
        alter.unset().forEach(kept::remove);
        Optional<String> validationError = GroupConfigs.validationError(
                alter.set(), kept, broker.settings().explicit());
        if (validationError.isPresent()) {
            return done(Errors.INVALID_CONFIG, validationError.get());
        }
        // The node writes dead letters with its own rights.
        String deadLetters = GroupConfigs.DEAD_LETTER_TOPIC.in(alter.set());
        if (!deadLetters.isEmpty()
                && !deadLetters.equals(GroupConfigs.DEAD_LETTER_TOPIC.in(present))
                && !access.allowsTopic(Operation.WRITE, deadLetters)) {
            return done(
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    GroupConfigs.DEAD_LETTER_TOPIC.name() + " needs the permission to write to topic '" + deadLetters
                            + "'");
        }
        return propose(
                new MetadataCommand.AlterConfigs(
                        new ConfigResource.Group(name), alter.set(), known(alter.unset(), GroupConfigs.all())),
                validateOnly);
    }

    /**
     * Returns the keys that may have an override to delete; this node may not have heard of it yet. Deleting a missing setting is no error, whatever its name:
     * MirrorMaker deletes all settings for which its source has the default, including ones that only older versions of
     * Kafka know.
     */
    private static List<String> known(List<String> unset, Map<String, Setting<?>> configs) {
        return unset.stream().filter(configs::containsKey).toList();
    }

    /** Changes the settings of one node, or with an empty name the defaults of all. */
    private CompletableFuture<Result> applyToNode(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        Optional<NodeInfo> node = node(name);
        if (node.isEmpty() && !name.isEmpty()) {
            return done(Errors.INVALID_REQUEST, "node " + name + " is not registered");
        }
        ConfigResource resource =
                node.isPresent() ? new ConfigResource.Node(node.get().id()) : new ConfigResource.AllNodes();
        Map<String, String> present = configsOf(resource);
        NodeSettings here = broker.nodeSettings();
        Map<String, String> before = new NodeSettings(present, Map.of(), here.file()).inForce();
        return wellFormed(change.apply(present), asked -> {
            if (node.isEmpty() && asked.equals(CONFIRMATION)) {
                return confirmSettings(validateOnly);
            }
            Map<String, String> set = new HashMap<>(asked.set());
            set.entrySet().removeIf(config -> DynamicKeys.isReload(config.getKey(), config.getValue(), before));
            NodeSettings after = new NodeSettings(
                    asked.appliedTo(present), node.isPresent() ? here.allNodes() : Map.of(), here.file());
            Optional<String> validationError = DynamicKeys.validationError(set, after)
                    .or(() -> DefaultReplicationFactor.validationError(broker.image(), set));
            if (validationError.isPresent()) {
                return done(Errors.INVALID_REQUEST, validationError.get());
            }
            Optional<String> misplaced = set.keySet().stream()
                    .flatMap(key -> misplaced(key, node.isPresent()).stream())
                    .findFirst();
            if (misplaced.isPresent()) {
                return done(Errors.INVALID_REQUEST, misplaced.get());
            }
            // The metadata compares the text of this one setting.
            DynamicKeys.DRAINED.find(set).ifPresent(drained -> set.put(NodeOverrides.DRAINED, drained.toString()));
            MetadataCommand.AlterConfigs command = new MetadataCommand.AlterConfigs(
                    resource,
                    set,
                    asked.unset().stream().filter(DynamicKeys::contains).toList());
            return tlsError(command, after)
                    .thenCompose(unusable -> unusable.map(reason -> done(Errors.INVALID_REQUEST, reason))
                            .orElseGet(() -> decommissionAndPropose(command, validateOnly)));
        });
    }

    /** Ends the {@link DeletionHold}. No node serves with an image from before the recovery, so none can miss a hold. */
    private CompletableFuture<Result> confirmSettings(boolean validateOnly) {
        return DeletionHold.isUnconfirmed(broker.image())
                ? propose(new SafetyCommand.ConfirmSettings(), validateOnly)
                : done(Errors.RESOURCE_NOT_FOUND, "the settings need no confirmation");
    }

    /** Returns why a setting cannot be given to one node, or to all, in this cluster; empty when it can. */
    private Optional<String> misplaced(String key, boolean isForOneNode) {
        if (!isForOneNode && DynamicKeys.isOfOneNode(key)) {
            return Optional.of(key + " is a per-node setting; specify a node, such as node:1");
        }
        if (isForOneNode && DynamicKeys.isOfAllNodes(key)) {
            return Optional.of(key + " is the same for all nodes; set it for 'nodes'");
        }
        return Optional.empty();
    }

    /** Leaves {@code node.decommissioned=true} to the balancer, and changes the other settings only if that accepts it. */
    private CompletableFuture<Result> decommissionAndPropose(
            MetadataCommand.AlterConfigs change, boolean validateOnly) {
        if (!(change.resource() instanceof ConfigResource.Node(int node))
                || !DynamicKeys.DECOMMISSIONED.in(change.set())) {
            return proposeForNodes(change, validateOnly);
        }
        Map<String, String> others = new HashMap<>(change.set());
        others.remove(NodeOverrides.DECOMMISSIONED);
        return checks.decommissioner()
                .decommission(node, validateOnly)
                .handle((_, failure) -> failure == null
                        ? proposeForNodes(
                                new MetadataCommand.AlterConfigs(change.resource(), others, change.unset()),
                                validateOnly)
                        : done(
                                Causes.of(failure) instanceof AdminException e && !e.isRetriable()
                                        ? Errors.INVALID_REQUEST
                                        : Errors.REQUEST_TIMED_OUT,
                                Causes.message(failure)))
                .thenCompose(result -> result);
    }

    /** Proposes a change of nodes' settings; a new {@code storage.url} is tried first. */
    private CompletableFuture<Result> proposeForNodes(MetadataCommand.AlterConfigs change, boolean validateOnly) {
        if (!StorageSetup.isAffectedBy(change)) {
            return propose(change, validateOnly);
        }
        // Whether topics are tiered must not be judged by an old image.
        return proposals
                .catchUp()
                .thenComposeAsync(
                        answer -> {
                            if (answer instanceof Proposals.Answer.Failed failed) {
                                return done(failed.error(), failed.message());
                            }
                            try {
                                return propose(
                                        StorageSetup.prepare(
                                                broker.image(), change, new RunningNodes(broker), validateOnly),
                                        validateOnly);
                            } catch (IOException | IllegalArgumentException e) {
                                return done(Errors.INVALID_CONFIG, Causes.message(e));
                            }
                        },
                        Thread::startVirtualThread);
    }

    /** Loads the stores of the listeners whose settings change, and returns why one cannot be used. */
    private CompletableFuture<Optional<String>> tlsError(MetadataCommand.AlterConfigs change, NodeSettings after) {
        // Removing all of a listener's settings needs no check, since the node has started with those of its file.
        Set<String> listeners = listenersOf(change.unset());
        listeners.retainAll(listenersOf(after.own().keySet()));
        listeners.addAll(listenersOf(change.set().keySet()));
        if (listeners.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (!change.resource().equals(new ConfigResource.Node(broker.nodeId()))) {
            return CompletableFuture.completedFuture(
                    Optional.of("the key store and trust store of a listener are files on one node: specify that"
                            + " node, and send the request to it"));
        }
        return CompletableFuture.supplyAsync(
                () -> listeners.stream()
                        .flatMap(listener -> checks.tls().error(listener, after.inForce()).stream())
                        .findFirst(),
                Thread::startVirtualThread);
    }

    private static Set<String> listenersOf(Collection<String> keys) {
        return keys.stream()
                .flatMap(key -> ListenerKey.parse(key).stream())
                .map(ListenerKey::listener)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private CompletableFuture<Result> applyToLoggers(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        if (!name.equals(Integer.toString(broker.nodeId()))) {
            return done(Errors.INVALID_REQUEST, DescribeConfigsHandler.otherBroker(broker, name));
        }
        return wellFormed(
                change.apply(Map.of()),
                alter -> CompletableFuture.completedFuture(NodeLoggers.alter(alter, validateOnly)));
    }

    private CompletableFuture<Result> applyToSubscription(
            String name, boolean validateOnly, Function<Map<String, String>, Change> change) {
        if (name.isEmpty()) {
            return done(Errors.INVALID_REQUEST, "a subscription to client metrics needs a name");
        }
        ConfigResource resource = new ConfigResource.ClientMetrics(name);
        return wellFormed(
                change.apply(configsOf(resource)),
                alter -> ClientMetricsConfigs.validationError(alter.set())
                        .map(validationError -> done(Errors.INVALID_CONFIG, validationError))
                        .orElseGet(() -> propose(
                                new MetadataCommand.AlterConfigs(
                                        resource, alter.set(), known(alter.unset(), ClientMetricsConfigs.all())),
                                validateOnly)));
    }

    private Map<String, String> configsOf(ConfigResource resource) {
        return broker.image().configs().getOrDefault(resource, Map.of());
    }

    private Optional<NodeInfo> node(String name) {
        try {
            return broker.image()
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
