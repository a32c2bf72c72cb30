package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Gatherers;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetFetch: returns the committed offsets of one group up to version 7, of several groups from version 8 on (KIP-709). A
 * client that sets {@code requireStable} is told to retry for partitions where an open transaction has pending offsets
 * (KIP-447).
 */
public final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequestData, OffsetFetchResponseData> {

    private static final int FIRST_BATCHED_VERSION = 8;
    private static final int FIRST_VERSION_BY_ID = 10;
    private static final int GROUPS_AT_ONCE = 64;

    /** When a response has this many offsets, the client is told to ask again for the remaining groups. */
    private static final int MAX_OFFSETS = 100_000;

    private final Broker broker;
    private final Coordination coordination;

    public OffsetFetchHandler(Broker broker) {
        this.broker = broker;
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<OffsetFetchResponseData> handle(RequestContext context, OffsetFetchRequestData request) {
        if (context.apiVersion() < FIRST_BATCHED_VERSION) {
            OffsetFetchRequestGroup only = new OffsetFetchRequestGroup()
                    .setGroupId(request.groupId())
                    .setTopics(request.topics() == null ? null : renamed(request.topics()));
            return fetch(context.access(), only, false, request.requireStable())
                    .thenApply(answer -> answer.ofOneGroup(context.apiVersion()));
        }
        boolean byId = context.apiVersion() >= FIRST_VERSION_BY_ID;
        OffsetFetchResponseData response = new OffsetFetchResponseData();
        CompletableFuture<Integer> offsets = CompletableFuture.completedFuture(0);
        for (List<OffsetFetchRequestGroup> some : named(request).stream()
                .gather(Gatherers.windowFixed(GROUPS_AT_ONCE))
                .toList()) {
            offsets = offsets.thenCompose(before -> Coordination.all(some.stream()
                            .map(group -> before < MAX_OFFSETS
                                    ? fetch(context.access(), group, byId, request.requireStable())
                                            .thenApply(FetchedOffsets::ofGroup)
                                    : postponed(group))
                            .toList())
                    .thenApply(answers -> {
                        response.groups().addAll(answers);
                        return before + offsetsIn(answers);
                    }));
        }
        return offsets.thenApply(_ -> response);
    }

    private static CompletableFuture<OffsetFetchResponseGroup> postponed(OffsetFetchRequestGroup group) {
        return CompletableFuture.completedFuture(new OffsetFetchResponseGroup()
                .setGroupId(group.groupId())
                .setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code()));
    }

    private static int offsetsIn(List<OffsetFetchResponseGroup> groups) {
        return groups.stream()
                .flatMap(group -> group.topics().stream())
                .mapToInt(topic -> topic.partitions().size())
                .sum();
    }

    /** Merges the request's entries for the same group into one. */
    private static Collection<OffsetFetchRequestGroup> named(OffsetFetchRequestData request) {
        Map<String, OffsetFetchRequestGroup> named = new LinkedHashMap<>();
        for (OffsetFetchRequestGroup group : request.groups()) {
            OffsetFetchRequestGroup once = named.computeIfAbsent(
                    group.groupId(),
                    id -> new OffsetFetchRequestGroup()
                            .setGroupId(id)
                            .setMemberId(group.memberId())
                            .setMemberEpoch(group.memberEpoch())
                            .setTopics(new ArrayList<>()));
            if (group.topics() == null || once.topics() == null) {
                once.setTopics(null);
            } else {
                once.topics().addAll(group.topics());
            }
        }
        return named.values();
    }

    private static List<OffsetFetchRequestTopics> renamed(List<OffsetFetchRequestTopic> topics) {
        return topics.stream()
                .map(topic -> new OffsetFetchRequestTopics()
                        .setName(topic.name())
                        .setPartitionIndexes(topic.partitionIndexes()))
                .toList();
    }

    private CompletableFuture<FetchedOffsets> fetch(
            Access access, OffsetFetchRequestGroup asked, boolean byId, boolean requireStable) {
        FetchedOffsets fetched = new FetchedOffsets(broker.image(), access, asked, byId);
        if (!access.allowsGroup(Operation.DESCRIBE, asked.groupId())) {
            return CompletableFuture.completedFuture(fetched.refused(Errors.GROUP_AUTHORIZATION_FAILED));
        }
        GroupRequest.ReadOffsets read = new GroupRequest.ReadOffsets(
                asked.groupId(), Optional.ofNullable(asked.memberId()), asked.memberEpoch(), fetched.wanted());
        return coordination.ask(
                read,
                GroupResponse.OffsetsRead.class,
                done -> fetched.with(done.offsets(), requireStable ? done.unstable() : Set.of()),
                failed -> fetched.refused(errorOf(failed.error())));
    }

    /** Older Java consumers fail on COORDINATOR_NOT_AVAILABLE in this response, instead of looking again (KAFKA-17279). */
    static Errors errorOf(GroupError error) {
        return error == GroupError.COORDINATOR_NOT_AVAILABLE ? Errors.NOT_COORDINATOR : KafkaErrors.of(error);
    }
}
