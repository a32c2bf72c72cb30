package io.barnabas.net.feature.find;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.Causes;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.Peers.Visitor;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.find.FindMessages.Answer;
import io.barnabas.net.feature.find.FindMessages.LeaderPart;
import io.barnabas.net.feature.find.FindMessages.Question;
import io.barnabas.net.feature.find.rules.Cursor;
import io.barnabas.net.feature.find.rules.FindRequest;
import io.barnabas.net.feature.find.rules.Findings;
import io.barnabas.net.feature.find.rules.Findings.Reason;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.schema.rules.RegistryException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Takes searches out of Kafka requests, checks the user's permission, asks the leaders, and merges their answers. */
public final class FindRequests {

    /** The most searches for which this node waits for the leaders at a time. */
    private static final int MAX_MERGES = 16;

    /** The time after a search's timeout in which a leader's answer may still arrive. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Broker broker;
    private final CurrentMetadata metadata;
    private final SearchedKeys keys;
    private final LeaderSearches searches;
    private final Semaphore merges = new Semaphore(MAX_MERGES);

    public FindRequests(Broker broker, SchemaRegistry schemas, DecompressionBudget unpacking, ClientQuotas quotas) {
        this.broker = broker;
        this.metadata = new CurrentMetadata(broker.quorum());
        this.keys = new SearchedKeys(schemas);
        this.searches = new LeaderSearches(broker, metadata, unpacking, quotas);
    }

    /** Returns a handler that answers searches, and passes other requests on. */
    public ApiHandler<DescribeProducersRequestData, DescribeProducersResponseData> before(
            ApiHandler<DescribeProducersRequestData, DescribeProducersResponseData> handler) {
        return (context, request) -> {
            Optional<String> json = FindMessages.textIn(request);
            return json.isEmpty()
                    ? handler.handle(context, request)
                    : answer(context, json.get()).thenApply(FindMessages::response);
        };
    }

    private CompletableFuture<Answer> answer(RequestContext context, String json) {
        try {
            return answer(context, FindMessages.parse(json));
        } catch (IllegalArgumentException e) {
            return refused(400, Causes.message(e));
        }
    }

    private CompletableFuture<Answer> answer(RequestContext context, Question question) {
        FindRequest request = question.request();
        String name = request.topic();
        String principal = context.login().principal();
        if (!context.access().allowsTopic(Operation.READ, name)) {
            return refused(403, principal + " may not read topic '" + name + "'");
        }
        LeaderPart part = question.leaderPart();
        if (part != null) {
            TopicInfo topic = broker.quorum().image().topic(name).orElse(null);
            if (topic == null || (part.topicId() != null && !part.topicId().equals(topic.id()))) {
                return refused(503, "topic '" + name + "' has just been created or deleted");
            }
            return searches.search(topic.id(), positions(request, topic), request, part, principal)
                    .thenApply(Answer::of);
        } else if (!merges.tryAcquire()) {
            return refused(
                    503,
                    "node " + broker.nodeId() + " is already running " + MAX_MERGES + " searches; try again later");
        }
        return CompletableFuture.supplyAsync(() -> coordinate(context, request), Thread::startVirtualThread)
                .whenComplete((_, _) -> merges.release());
    }

    private static CompletableFuture<Answer> refused(int status, String error) {
        return CompletableFuture.completedFuture(Answer.refused(status, error));
    }

    /** Returns the partitions to search, each with the offset below which to search it. */
    private static SortedMap<Integer, Long> positions(FindRequest request, TopicInfo topic) {
        int count = topic.partitions().size();
        String cursor = request.options().cursor();
        SortedMap<Integer, Long> positions = cursor == null ? new TreeMap<>() : Cursor.parse(cursor);
        for (int partition = 0; cursor == null && partition < count; partition++) {
            positions.put(partition, Cursor.END);
        }
        if (positions.lastKey() >= count) {
            throw new IllegalArgumentException("topic '" + topic.name() + "' has no partition " + positions.lastKey());
        }
        return positions;
    }

    private Answer coordinate(RequestContext context, FindRequest request) {
        boolean isCurrent = metadata.catchUp();
        String unconfirmed = "the metadata quorum does not respond, so node " + broker.nodeId()
                + " may not know all topics and partitions";
        MetadataImage image = broker.quorum().image();
        String name = request.topic();
        TopicInfo topic = image.topic(name).orElse(null);
        if (topic == null) {
            if (image.readableTopic(name).isPresent()) {
                return Answer.refused(400, "topic '" + name + "' is a view, which cannot be searched by key");
            }
            return isCurrent
                    ? Answer.refused(404, "there is no topic '" + name + "'")
                    : Answer.refused(503, unconfirmed);
        }
        String follows = topic.configs().getOrDefault(TopicConfigs.FOLLOWS.name(), "");
        if (RestoreMark.parse(follows).isPresent()) {
            return Answer.refused(
                    503,
                    "topic '" + name
                            + "' is being restored, and its newest records may be missing until the restore finishes");
        } else if (image.links()
                .owner(topic.id())
                .filter(link -> link.state() == Link.State.REVERSING)
                .isPresent()) {
            return Answer.refused(
                    503,
                    "the link of topic '" + name
                            + "' is being reversed, and may still remove records; search the primary cluster");
        }
        Answer answer = search(context, request, topic);
        Findings findings = answer.findings();
        if (findings == null) {
            return answer;
        }
        if (!follows.isBlank()) {
            findings = findings.withNote("Topic '" + name
                    + "' is a read-only copy; the primary cluster may have newer or different records.");
        }
        return Answer.of(
                isCurrent ? findings : findings.withProblem(new Findings.Problem(Reason.NO_LEADER, unconfirmed)));
    }

    private Answer search(RequestContext context, FindRequest request, TopicInfo topic) {
        Map<Integer, Long> positions;
        SearchedKeys.Encodings encodings;
        LeaderPart part;
        try {
            positions = positions(request, topic);
            encodings = keys.of(request, context.access());
            part = new LeaderPart(encodings.keys(), context.clientId(), topic.id());
        } catch (RegistryException | IOException e) {
            return Answer.refused(
                    e instanceof RegistryException refusal ? refusal.error().status() : 503,
                    "the schemas of " + topic.name() + "-key cannot be read: " + Causes.message(e)
                            + "; the key format 'text' does not need a schema");
        } catch (IllegalArgumentException e) {
            return Answer.refused(400, Causes.message(e));
        }
        Map<Integer, Map<Integer, Long>> byLeader = new TreeMap<>();
        positions.forEach((partition, below) -> byLeader.computeIfAbsent(
                        broker.leaderOf(topic.id(), partition).leader(), _ -> new TreeMap<>())
                .put(partition, below));
        Visitor visitor =
                new Visitor(context.login().principal(), context.remote().getAddress());
        // Each answer is merged when it arrives, so that a search holds only one while it waits for a slow leader.
        AtomicReference<Findings> all = new AtomicReference<>(Findings.NONE);
        BinaryOperator<Findings> merge =
                (one, other) -> one.merge(other, request.options().limit());
        try (ExecutorService askers = Executors.newVirtualThreadPerTaskExecutor()) {
            byLeader.entrySet().stream()
                    .map(led -> CompletableFuture.runAsync(
                            () -> all.accumulateAndGet(
                                    ask(led.getKey(), led.getValue(), visitor, request, part), merge),
                            askers))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return Answer.of(encodings.addNotes(Objects.requireNonNull(all.get())));
    }

    /** Asks a leader to search its partitions, and waits for the findings. */
    private Findings ask(int leader, Map<Integer, Long> led, Visitor visitor, FindRequest request, LeaderPart part) {
        Optional<NodeInfo> node = broker.quorum().image().node(leader);
        if (node.isEmpty()) {
            return Findings.failed(led, Reason.NO_LEADER, "the partition currently has no leader");
        }
        ApiMessage question = FindMessages.request(new Question(request.at(Cursor.text(led)), part));
        Duration timeout = GRACE.plusMillis(request.options().timeoutMs());
        CompletableFuture<ApiMessage> response = broker.peers()
                .ask(node.get(), visitor, FindMessages.VERSION, question, timeout)
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        try {
            Answer answer = FindMessages.answerIn(response.join()).orElse(null);
            if (answer == null) {
                return Findings.failed(
                        led, Reason.EARLIER_RELEASE, "node " + leader + " runs a release that cannot search by key");
            }
            return answer.findings() != null
                    ? answer.findings()
                    : Findings.failed(
                            led, Reason.NO_LEADER, "node " + leader + " rejected the search: " + answer.error());
        } catch (CompletionException | IOException e) {
            return Findings.failed(
                    led, Reason.NO_LEADER, "the leader, node " + leader + ", does not respond: " + Causes.message(e));
        }
    }
}
