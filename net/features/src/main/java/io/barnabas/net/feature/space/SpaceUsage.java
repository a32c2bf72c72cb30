package io.barnabas.net.feature.space;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Space.Total;
import io.barnabas.metadata.rules.image.Spaces;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.health.FindingSource;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.text.Words;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows what the spaces use, as a list, as findings and as metrics. Listing and counting block. */
final class SpaceUsage implements FindingSource {

    /** Counting reads the groups, so health checks and scrapes share a count for this long. */
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int NEAR_PERCENT = 90;

    private final BrokerView broker;
    private final MetadataQuorum quorum;
    private final SpaceBytes bytes;
    private volatile List<Amount> recent = List.of();
    private Spaces recentSpaces = Spaces.NONE;
    private long recentNs = System.nanoTime();

    private record Amount(Space space, Total total, long used, long limit) {}

    SpaceUsage(BrokerView broker, MetadataQuorum quorum, SpaceBytes bytes) {
        this.broker = broker;
        this.quorum = quorum;
        this.bytes = bytes;
    }

    /** A user sees the spaces whose topics it may describe. */
    SpaceMessages.All list(Access access, boolean withUse) {
        AdminException.await(quorum.catchUp(), TIMEOUT, "the metadata quorum");
        Access quiet = access.quietly();
        List<Space> spaces = broker.image().spaces().all().stream()
                .filter(space -> quiet.allowsCluster(Operation.DESCRIBE)
                        || quiet.allowsTopic(Operation.DESCRIBE, space.prefix()))
                .toList();
        List<Integer> silent = spaces.isEmpty() || !withUse ? List.of() : bytes.refresh();
        return new SpaceMessages.All(
                spaces.stream()
                        .map(space -> new SpaceMessages.Use(
                                SpaceMessages.Definition.of(space),
                                Stream.of(Total.values())
                                        .filter(_ -> withUse)
                                        .collect(Collectors.toMap(SpaceMessages::name, total -> used(space, total)))))
                        .toList(),
                quiet.allowsCluster(Operation.DESCRIBE),
                silent);
    }

    private long used(Space space, Total total) {
        return switch (total) {
            case PARTITIONS -> space.partitions(broker.image().topics());
            case BYTES -> bytes.of(space);
            case GROUPS, TRANSACTIONAL_IDS ->
                IntStream.range(0, GroupShards.COUNT)
                        .mapToLong(shard ->
                                quorum.groupRecords().count(shard, space.prefix(), total == Total.TRANSACTIONAL_IDS))
                        .sum();
        };
    }

    /** Returns the use of each total that has a limit. */
    private synchronized List<Amount> limited() {
        Spaces spaces = broker.image().spaces();
        if (!spaces.equals(recentSpaces) || System.nanoTime() - recentNs >= RECENT_NS) {
            recent = spaces.all().stream()
                    .flatMap(space -> Stream.of(Total.values())
                            .flatMap(total ->
                                    space
                                            .limit(total)
                                            .map(limit -> new Amount(space, total, used(space, total), limit))
                                            .stream()))
                    .toList();
            recentSpaces = spaces;
            recentNs = System.nanoTime();
        }
        return recent;
    }

    @Override
    public CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed) {
        return CompletableFuture.supplyAsync(() -> findings(limited().stream()), Thread::startVirtualThread);
    }

    @Override
    public List<Finding> about(Access user) {
        return findings(recent.stream()
                .filter(amount ->
                        user.allowsTopic(Operation.DESCRIBE, amount.space().prefix())));
    }

    /** A full space is the problem of its team, so it is a warning. */
    private static List<Finding> findings(Stream<Amount> amounts) {
        List<String> near = amounts.filter(
                        amount -> amount.used() > 0 && 100.0 * amount.used() >= (double) NEAR_PERCENT * amount.limit())
                .map(amount -> amount.space().prefix() + " ("
                        + (amount.total() == Total.BYTES
                                ? Words.size(amount.used()) + " of " + Words.size(amount.limit())
                                : amount.used() + " of " + amount.limit() + " "
                                        + amount.total().noun())
                        + ")")
                .toList();
        return near.isEmpty()
                ? List.of()
                : List.of(Finding.of(
                        Severity.WARNING,
                        Finding.Kind.SPACE_LIMIT,
                        "Spaces are at or near a limit, at which their clients are rejected: " + Words.some(near) + ".",
                        "'barnabas space list' shows their use, and 'barnabas client list' their clients"));
    }

    /** Only the quorum's leader reports them, so that a sum counts each once. */
    List<MetricSnapshot> metrics() {
        Family used = new Family(Metric.SPACE_USED);
        Family limits = new Family(Metric.SPACE_LIMIT);
        for (Amount amount : broker.leadsQuorum() ? limited() : List.<Amount>of()) {
            used.add((double) amount.used(), amount.space().prefix(), SpaceMessages.name(amount.total()));
            limits.add((double) amount.limit(), amount.space().prefix(), SpaceMessages.name(amount.total()));
        }
        return List.of(used.snapshot(), limits.snapshot());
    }
}
