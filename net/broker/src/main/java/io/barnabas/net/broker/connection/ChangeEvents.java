package io.barnabas.net.broker.connection;

import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.admin.message.Event.Kind;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.common.text.PropertiesText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.jspecify.annotations.Nullable;

/** Describes what a Kafka request has changed, for the cluster's history. Parts that were rejected or only validated are left out. */
final class ChangeEvents {

    private final String cause;
    private final List<Event> events = new ArrayList<>();

    /** A line for each thing that was changed. */
    private final List<String> lines = new ArrayList<>();

    private final OldValues old;
    private boolean isKnown;

    private ChangeEvents(ApiMessage request, ApiMessage response, String cause, OldValues old) {
        this.cause = cause;
        this.old = old;
        ofTopics(request, response);
        ofSettings(request, response);
        ofAccess(request, response);
        ofOperations(response);
    }

    static List<Event> of(ApiMessage request, ApiMessage response, String cause) {
        return new ChangeEvents(request, response, cause, OldValues.NONE).events;
    }

    /** Returns a line for each thing that a request has changed; empty for a request that this class does not describe. */
    static Optional<List<String>> withOldValues(ApiMessage request, ApiMessage response, MetadataImage before) {
        ChangeEvents changes = new ChangeEvents(request, response, "", new OldValues(Optional.of(before), request));
        return Optional.of(changes.lines).filter(_ -> changes.isKnown);
    }

    private void add(Kind kind, String text, Stream<String> names) {
        add(kind, text, List.of(), names);
    }

    private void add(Kind kind, String text, List<Event.Resource> resources, Stream<String> names) {
        List<String> all = names.toList();
        isKnown = true;
        all.forEach(name -> lines.add(text + ": " + name));
        if (!all.isEmpty()) {
            events.add(Event.of(kind, text, all, cause).about(resources));
        }
    }

    private void ofTopics(ApiMessage request, ApiMessage response) {
        if (request instanceof CreateTopicsRequestData asked
                && !asked.validateOnly()
                && response instanceof CreateTopicsResponseData done) {
            add(
                    Kind.TOPIC,
                    "Created topics",
                    done.topics().stream()
                            .filter(topic -> topic.errorCode() == 0)
                            .map(topic -> topic.name() + old.ofNewTopic(topic)));
        } else if (response instanceof DeleteTopicsResponseData done) {
            add(
                    Kind.TOPIC,
                    "Deleted topics",
                    done.responses().stream()
                            .filter(topic -> topic.errorCode() == 0)
                            .map(topic -> Objects.requireNonNullElse(
                                    topic.name(), topic.topicId().toString()))
                            .map(name -> name + old.ofTopic(name)));
        } else if (request instanceof CreatePartitionsRequestData asked
                && !asked.validateOnly()
                && response instanceof CreatePartitionsResponseData done) {
            add(
                    Kind.TOPIC,
                    "Added partitions to topics",
                    done.results().stream()
                            .filter(topic -> topic.errorCode() == 0)
                            .map(topic -> topic.name() + old.ofPartitions(topic.name())));
        } else if (request instanceof DeleteRecordsRequestData asked
                && response instanceof DeleteRecordsResponseData done) {
            // Kafka Streams trims its repartition topics twice a minute, and a dry run trims before offset 0.
            Set<String> wanted = asked.topics().stream()
                    .filter(topic -> !topic.name().endsWith("-repartition"))
                    .flatMap(topic -> topic.partitions().stream()
                            .filter(one -> one.offset() != 0)
                            .map(one -> topic.name() + ":" + one.partitionIndex()))
                    .collect(Collectors.toSet());
            List<String> names = new ArrayList<>();
            List<Event.Resource> topics = new ArrayList<>();
            for (var topic : done.topics()) {
                for (var one : topic.partitions()) {
                    String partition = topic.name() + ":" + one.partitionIndex();
                    if (one.errorCode() == 0 && wanted.contains(partition)) {
                        names.add(partition + " before offset " + one.lowWatermark());
                        topics.add(new Event.Resource(ResourceKind.TOPIC, topic.name()));
                    }
                }
            }
            add(Kind.TOPIC, "Trimmed partitions", topics, names.stream());
        }
    }

    private void ofSettings(ApiMessage request, ApiMessage response) {
        if (request instanceof IncrementalAlterConfigsRequestData asked
                && !asked.validateOnly()
                && response instanceof IncrementalAlterConfigsResponseData done) {
            Set<String> changed = done.responses().stream()
                    .filter(result -> result.errorCode() == 0)
                    .map(result -> target(result.resourceType(), result.resourceName()))
                    .collect(Collectors.toSet());
            for (var resource : asked.resources()) {
                String target = target(resource.resourceType(), resource.resourceName());
                add(
                        Kind.SETTING,
                        "Changed settings of " + target,
                        resources(resource.resourceType(), resource.resourceName()),
                        resource.configs().stream()
                                .filter(_ -> changed.contains(target))
                                .filter(config -> config.configOperation() != OpType.DELETE.id()
                                        || !old.staysSet(
                                                resource.resourceType(), resource.resourceName(), config.name()))
                                .map(config -> setting(config.name(), config.configOperation(), config.value())
                                        + old.ofSetting(
                                                resource.resourceType(), resource.resourceName(), config.name())));
            }
        } else if (request instanceof AlterConfigsRequestData asked
                && !asked.validateOnly()
                && response instanceof AlterConfigsResponseData done) {
            Set<String> changed = done.responses().stream()
                    .filter(result -> result.errorCode() == 0)
                    .map(result -> target(result.resourceType(), result.resourceName()))
                    .collect(Collectors.toSet());
            for (var resource : asked.resources()) {
                String target = target(resource.resourceType(), resource.resourceName());
                Stream<String> values = resource.configs().isEmpty()
                        ? Stream.of("none")
                        : resource.configs().stream()
                                .map(config -> setting(config.name(), OpType.SET.id(), config.value()));
                add(
                        Kind.SETTING,
                        "Replaced all settings of " + target,
                        resources(resource.resourceType(), resource.resourceName()),
                        Stream.concat(values, old.ofSettings(resource.resourceType(), resource.resourceName()))
                                .filter(_ -> changed.contains(target)));
            }
        } else if (request instanceof AlterClientQuotasRequestData asked
                && !asked.validateOnly()
                && response instanceof AlterClientQuotasResponseData done) {
            Set<String> changed = done.entries().stream()
                    .filter(result -> result.errorCode() == 0)
                    .map(result ->
                            payer(result.entity().stream().map(part -> part(part.entityType(), part.entityName()))))
                    .collect(Collectors.toSet());
            for (var entry : asked.entries()) {
                String payer = payer(entry.entity().stream().map(part -> part(part.entityType(), part.entityName())));
                add(
                        Kind.SETTING,
                        "Changed quotas of " + payer,
                        entry.ops().stream()
                                .filter(_ -> changed.contains(payer))
                                .map(quota -> quota.key()
                                        + (quota.remove()
                                                ? " unset"
                                                : "="
                                                        + BigDecimal.valueOf(quota.value())
                                                                .stripTrailingZeros()
                                                                .toPlainString())
                                        + old.ofQuota(entry, quota.key())));
            }
        }
    }

    /** The other settings need only rights on the cluster. */
    private static List<Event.Resource> resources(byte type, String name) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> List.of(new Event.Resource(ResourceKind.TOPIC, name));
            case GROUP -> List.of(new Event.Resource(ResourceKind.GROUP, name));
            default -> List.of();
        };
    }

    /** Names a resource as {@code barnabas config} does. */
    private static String target(byte type, String name) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> "topic:" + name;
            case GROUP -> "group:" + name;
            case BROKER -> name.isEmpty() ? "nodes" : "node:" + name;
            case BROKER_LOGGER -> "loggers:" + name;
            default -> "client-metrics:" + name;
        };
    }

    private static String setting(String name, byte operation, @Nullable String value) {
        String shown = PropertiesText.isSecret(name.toLowerCase(Locale.ROOT)) ? ChangeLog.SECRET : value;
        if (operation == OpType.DELETE.id() || value == null) {
            return name + " unset";
        }
        return name + (operation == OpType.APPEND.id() ? "+=" : operation == OpType.SUBTRACT.id() ? "-=" : "=") + shown;
    }

    private static String part(String type, @Nullable String name) {
        return type + ":" + Objects.requireNonNullElse(name, "(default)");
    }

    private static String payer(Stream<String> parts) {
        return parts.sorted().collect(Collectors.joining(","));
    }

    private void ofAccess(ApiMessage request, ApiMessage response) {
        if (request instanceof CreateAclsRequestData asked && response instanceof CreateAclsResponseData done) {
            add(
                    Kind.ACCESS,
                    "Added ACLs",
                    IntStream.range(0, done.results().size())
                            .filter(at -> done.results().get(at).errorCode() == 0)
                            .mapToObj(at -> AclBindings.toRule(CreateAclsRequest.aclBinding(
                                            asked.creations().get(at)))
                                    .toString()));
        } else if (response instanceof DeleteAclsResponseData done) {
            add(
                    Kind.ACCESS,
                    "Removed ACLs",
                    done.filterResults().stream()
                            .flatMap(result -> result.matchingAcls().stream())
                            .filter(acl -> acl.errorCode() == 0)
                            .map(acl -> AclBindings.toRule(DeleteAclsResponse.aclBinding(acl))
                                    .toString()));
        } else if (request instanceof AlterUserScramCredentialsRequestData asked
                && response instanceof AlterUserScramCredentialsResponseData done) {
            Set<String> changed = done.results().stream()
                    .filter(result -> result.errorCode() == 0)
                    .map(result -> result.user())
                    .collect(Collectors.toSet());
            add(
                    Kind.ACCESS,
                    "Set passwords of users",
                    asked.upsertions().stream()
                            .map(one -> one.name())
                            .distinct()
                            .filter(changed::contains));
            add(
                    Kind.ACCESS,
                    "Removed passwords of users",
                    asked.deletions().stream().map(one -> one.name()).distinct().filter(changed::contains));
        } else if (response instanceof CreateDelegationTokenResponseData done && done.errorCode() == 0) {
            String owner = done.principalType() + ":" + done.principalName();
            add(
                    Kind.ACCESS,
                    "Created delegation tokens for",
                    List.of(new Event.Resource(ResourceKind.USER, owner)),
                    Stream.of(owner));
        }
    }

    private void ofOperations(ApiMessage response) {
        switch (response) {
            case AlterPartitionReassignmentsResponseData done ->
                add(
                        Kind.MOVE,
                        "Began or cancelled moves of partitions",
                        done.responses().stream()
                                .flatMap(topic -> topic.partitions().stream()
                                        .filter(one -> done.errorCode() == 0 && one.errorCode() == 0)
                                        .map(one -> topic.name() + ":" + one.partitionIndex()
                                                + old.ofReplicas(topic.name(), one.partitionIndex()))));
            case AlterReplicaLogDirsResponseData done ->
                add(
                        Kind.MOVE,
                        "Began moves between disks",
                        done.results().stream()
                                .flatMap(topic -> topic.partitions().stream()
                                        .filter(one -> one.errorCode() == 0)
                                        .map(one -> topic.topicName() + ":" + one.partitionIndex())));
            case ElectLeadersResponseData done ->
                add(
                        Kind.ELECTION,
                        "Asked for elections",
                        done.replicaElectionResults().stream()
                                .flatMap(topic -> topic.partitionResult().stream()
                                        .filter(one -> done.errorCode() == 0 && one.errorCode() == 0)
                                        .map(one -> topic.topic() + ":" + one.partitionId())));
            case DeleteGroupsResponseData done ->
                add(
                        Kind.OPERATION,
                        "Deleted groups",
                        done.results().stream()
                                .filter(group -> group.errorCode() == 0)
                                .map(group -> group.groupId()));
            default -> {}
        }
    }
}
