package io.barnabas.net.broker.health;

import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.admin.health.Survey;
import io.barnabas.net.admin.health.rules.ClusterLayout;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.HealthRule;
import io.barnabas.net.admin.health.rules.IdleTransaction;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.health.rules.DefaultsFindings;
import io.barnabas.net.broker.health.rules.DeletionHoldFindings;
import io.barnabas.net.broker.health.rules.NetworkFindings;
import io.barnabas.net.broker.health.rules.RecoveryFindings;
import io.barnabas.net.broker.health.rules.TransactionFindings;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.config.BalanceKeys;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Computes the verdict on the cluster on this node, when it is requested. One survey runs at a time, and all requests that
 * arrive meanwhile share the next one. So every verdict is newer than its request, and many requests cost no more than two.
 */
public final class HealthCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** An answer lists all replicas of a node: five seconds more for 100,000 partitions. */
    private static final Duration TIMEOUT_PER_PARTITION = Duration.ofNanos(50_000);

    private final Broker broker;
    private final Survey survey;
    private final List<FindingSource> sources;
    private final TransactionSurvey transactions;

    /** The survey that has been requested and has not begun. */
    private @Nullable CompletableFuture<Seen> next;

    private boolean isRunning;

    private record Seen(Observation cluster, List<Finding> ofFeatures, List<IdleTransaction> hanging) {}

    /** Creates a check for callers that need only the states of nodes and partitions. */
    public HealthCheck(Broker broker) {
        this(broker, List.of());
    }

    public HealthCheck(Broker broker, List<FindingSource> sources) {
        this.broker = broker;
        this.survey = new Survey(this::layout, this::ask);
        this.sources = sources;
        this.transactions = new TransactionSurvey(() -> broker.image().coordinators(), this::ask);
    }

    /** Returns the verdict on what a user may see: all nodes and replicas with the right to describe the cluster, else their topics. */
    public CompletableFuture<Verdict> verdict(Access user) {
        Access access = user.quietly();
        Predicate<String> topics = topic -> access.allowsTopic(Operation.DESCRIBE, topic);
        return observe()
                .thenApply(seen -> access.allowsCluster(Operation.DESCRIBE)
                        ? NetworkFindings.addTo(HealthRule.verdict(seen.cluster()), broker.network())
                                .with(DeletionHoldFindings.of(broker.image()))
                                .with(DefaultsFindings.of(broker.image()))
                                .with(restricted(TransactionFindings.of(seen.hanging(), seen.ofFeatures()), access))
                                .with(restricted(seen.ofFeatures(), access))
                                .with(otherHistories())
                        : HealthRule.verdict(seen.cluster().restrictedTo(topics))
                                .with(sources.stream()
                                        .flatMap(source -> source.about(access).stream())
                                        .toList()));
    }

    private static List<Finding> restricted(List<Finding> findings, Access access) {
        return findings.stream()
                .map(finding -> finding.restrictedTo(
                        topic -> access.allowsTopic(Operation.DESCRIBE, topic),
                        topic -> access.allowsTopic(Operation.READ, topic)))
                .distinct()
                .toList();
    }

    private List<Finding> otherHistories() {
        RecoveryState state = RecoveryState.of(broker.image());
        return RecoveryFindings.of(state.returned(), state.rivals(), broker.nowMs());
    }

    private synchronized CompletableFuture<Seen> observe() {
        if (next == null) {
            next = new CompletableFuture<>();
        }
        if (!isRunning) {
            isRunning = true;
            Thread.ofVirtual().name("health-check").start(this::run);
        }
        return next;
    }

    private void run() {
        for (CompletableFuture<Seen> wanted = take(); wanted != null; wanted = take()) {
            try {
                CompletableFuture<Observation> observed = new CompletableFuture<>();
                List<CompletableFuture<List<Finding>>> asked =
                        sources.stream().map(source -> source.find(observed)).toList();
                Observation cluster = survey.observe();
                observed.complete(cluster);
                List<Finding> ofFeatures =
                        asked.stream().flatMap(found -> found.join().stream()).toList();
                wanted.complete(new Seen(cluster, ofFeatures, transactions.hanging(cluster.reports())));
            } catch (InterruptedException | RuntimeException e) {
                InternalErrors.reportIfUnexpected("the health check", e);
                wanted.completeExceptionally(e);
            }
        }
    }

    private synchronized @Nullable CompletableFuture<Seen> take() {
        CompletableFuture<Seen> wanted = next;
        next = null;
        isRunning = wanted != null;
        return wanted;
    }

    private CompletableFuture<ApiMessage> ask(int id, short version, ApiMessage request) {
        MetadataImage image = broker.image();
        long partitions = image.topics().values().stream()
                .mapToLong(topic -> topic.partitions().size())
                .sum();
        Duration timeout = TIMEOUT.plus(TIMEOUT_PER_PARTITION.multipliedBy(partitions));
        return image.node(id)
                // This node's own answer has no timeout, and may wait for a disk that hangs.
                .map(node -> broker.peers()
                        .ask(node, version, request, timeout)
                        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("node " + id + " is not registered")));
    }

    private ClusterLayout layout() {
        MetadataImage image = broker.image();
        Map<String, String> defaults = broker.nodeSettings().inForce();
        return new ClusterLayout(
                new TreeSet<>(image.nodes().keySet()),
                image.nodes().values().stream()
                        .filter(NodeInfo::fenced)
                        .map(NodeInfo::id)
                        .collect(Collectors.toSet()),
                image.nodes().keySet().stream()
                        .filter(node -> NodeOverrides.isDecommissioned(image, node))
                        .collect(Collectors.toSet()),
                broker.quorum().status().voters().stream()
                        .map(QuorumStatus.Member::nodeId)
                        .collect(Collectors.toSet()),
                hasQuorum(),
                balancing(defaults),
                image.topics().values().stream()
                        .map(topic -> ClusterLayout.Topic.of(
                                        topic.name(),
                                        topic.configs(),
                                        defaults,
                                        topic.partitions().stream()
                                                .map(partition -> layout(image, partition))
                                                .toList())
                                .holdingDeletions(DeletionHold.covers(image, topic.id())))
                        .toList());
    }

    private boolean hasQuorum() {
        // A node that has fenced itself is cut off too, but may know a leader.
        return (!broker.isCutOff() || broker.quorumLeaderId() >= 0)
                && !broker.quorum().isLeaderSilent();
    }

    private static ClusterLayout.Balancing balancing(Map<String, String> settings) {
        return BalanceKeys.heals(settings) ? ClusterLayout.Balancing.HEALING : ClusterLayout.Balancing.ON_REQUEST;
    }

    private static ClusterLayout.Partition layout(MetadataImage image, PartitionInfo partition) {
        PartitionMembers members = partition.members();
        return new ClusterLayout.Partition(
                partition.partition(),
                partition.replicas(),
                partition.wanted().size(),
                members.current().size(),
                members.voters(),
                image.inSync(partition, PartitionInfo.NO_LEADER),
                partition.recovery().map(recovery -> recovery.givenUp().size()).orElse(0),
                members.next().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new ClusterLayout.NextMembers(members.next().size(), members.nextVoters())));
    }
}
