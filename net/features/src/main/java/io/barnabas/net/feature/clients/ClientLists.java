package io.barnabas.net.feature.clients;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.admin.message.ClientMessages.All;
import io.barnabas.net.admin.message.ClientMessages.Client;
import io.barnabas.net.admin.message.ClientMessages.Query;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.security.access.Access;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers the clients of all nodes, and shows a user only what its ACLs allow. */
record ClientLists(PeerAccess broker, ClientRegistry registry) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * A user who may not describe the cluster sees only its own clients.
     *
     * @throws AdminException if the query names what the user may not see, or what does not exist
     */
    CompletableFuture<All> ofCluster(Query query, String principal, Access access) {
        boolean seesAll = access.quietly().allowsCluster(Operation.DESCRIBE);
        if (!seesAll && query.user() != null && !query.user().equals(principal)) {
            throw AdminException.denied("you may not describe the cluster, so you see only your own clients");
        }
        MetadataImage image = broker.image();
        requireKnown(image, query, access);
        Query allowed = seesAll ? query : new Query(query.topic(), query.partition(), query.listener(), principal);
        return broker.peers()
                .askAll(image, AdminApis.NODE_CLIENTS, allowed, TIMEOUT)
                .thenApply(answers -> {
                    Set<String> warnings = new TreeSet<>();
                    Map<ClientMessages.Name, Client> merged = new HashMap<>();
                    for (int node : image.nodes().keySet()) {
                        All answer = answers.getOrDefault(
                                node,
                                new All(
                                        List.of(),
                                        List.of("Node " + node + " has not answered, so its clients are missing.")));
                        warnings.addAll(answer.warnings());
                        answer.clients()
                                .forEach(client -> merged.merge(
                                        client.name(), visible(client, principal, access.quietly()), Client::plus));
                    }
                    return limited(merged.values().stream(), warnings);
                });
    }

    private static void requireKnown(MetadataImage image, Query query, Access access) {
        String topic = query.topic();
        Integer partition = query.partition();
        String listener = query.listener();
        if (topic == null && partition != null) {
            throw AdminException.invalid("a partition needs a topic");
        } else if (topic != null && !access.allowsTopic(Operation.DESCRIBE, topic)) {
            throw AdminException.denied("you may not describe topic '" + topic + "'");
        } else if (topic != null
                && topics(image, topic)
                        .noneMatch(known ->
                                partition == null || known.partition(partition).isPresent())) {
            throw AdminException.notFound("there is no "
                    + (partition == null ? "topic '" + topic + "'" : "partition " + topic + ":" + partition));
        }
        Set<String> listeners = image.nodes().values().stream()
                .flatMap(node -> node.listeners().stream())
                .map(Endpoint::listener)
                .collect(Collectors.toCollection(TreeSet::new));
        if (listener != null && listeners.stream().noneMatch(listener::equalsIgnoreCase)) {
            throw AdminException.notFound("no node has a listener '" + listener + "'; expected one of " + listeners);
        }
    }

    /** A topic is often deleted before anyone asks who has filled it. */
    private static Stream<TopicInfo> topics(MetadataImage image, String name) {
        return Stream.concat(
                image.topic(name).stream(),
                image.keptTopics().byId().values().stream()
                        .map(KeptTopics.Kept::topic)
                        .filter(topic -> topic.name().equals(name)));
    }

    /** The message of an error can show a record, so only its own user and operators get it. */
    private static Client visible(Client client, String principal, Access access) {
        Map<String, Long> partitions = new HashMap<>(client.partitions());
        partitions
                .keySet()
                .removeIf(partition ->
                        !access.allowsTopic(Operation.DESCRIBE, partition.substring(0, partition.lastIndexOf(':'))));
        ClientMessages.Use use = client.use();
        boolean seesMessage = client.name().user().equals(principal) || access.allowsCluster(Operation.ALTER);
        return new Client(
                client.name(),
                new ClientMessages.Use(
                        use.connections(),
                        use.bytesInPerSecond(),
                        use.bytesOutPerSecond(),
                        use.bytesIn(),
                        use.bytesOut(),
                        use.errors(),
                        seesMessage ? use.lastError() : use.lastError().split(":", 2)[0],
                        use.throttledMs(),
                        use.idleMs()),
                partitions);
    }

    All ofThisNode(Query query) {
        MetadataImage image = broker.image();
        Integer partition = query.partition();
        Optional<Predicate<UUID>> selected = Optional.ofNullable(query.topic())
                .map(name -> topics(image, name).map(TopicInfo::id).toList())
                .map(ids -> id -> (partition == null || PartitionIds.partition(id) == partition)
                        && ids.stream().anyMatch(topic -> PartitionIds.belongs(id, topic)));
        Function<UUID, Optional<String>> names = id -> image.topicOf(id)
                .or(() -> image.keptTopics().topicOf(id).map(KeptTopics.Kept::topic))
                .map(topic -> topic.name() + ":" + PartitionIds.partition(id));
        List<ClientActivity> clients = registry.all().stream()
                .filter(client -> query.user() == null || client.name().user().equals(query.user()))
                .filter(client ->
                        query.listener() == null || client.name().listener().equalsIgnoreCase(query.listener()))
                .toList();
        Set<String> warnings = new TreeSet<>();
        if (selected.isPresent() && clients.stream().anyMatch(ClientActivity::lacksPartitions)) {
            warnings.add("The clients of node " + broker.nodeId()
                    + " use more partitions than it can count, so some may be missing.");
        }
        long nowMs = ClusterClock.elapsedMs();
        return limited(clients.stream().flatMap(client -> client.report(selected, names, nowMs).stream()), warnings);
    }

    private static All limited(Stream<Client> clients, Set<String> warnings) {
        List<Client> sorted = clients.sorted(ClientMessages.ORDER).toList();
        if (sorted.size() > ClientMessages.MAX_CLIENTS) {
            warnings.add(
                    "Only " + ClientMessages.MAX_CLIENTS + " clients are shown; select a topic, a listener or a user.");
        }
        return new All(sorted.stream().limit(ClientMessages.MAX_CLIENTS).toList(), List.copyOf(warnings));
    }
}
