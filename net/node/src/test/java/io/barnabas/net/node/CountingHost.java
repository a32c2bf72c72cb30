package io.barnabas.net.node;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.broker.connection.testing.FakeHost;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** The replicas of node 1 in a cluster of three, without files, so that there can be many. Counts what it is asked. */
final class CountingHost extends FakeHost {

    static final UUID INCARNATION = new UUID(1, 1);

    /** Replicas that were asked for, by any method. */
    final AtomicInteger lookups = new AtomicInteger();

    final AtomicInteger steps = new AtomicInteger();
    final Map<UUID, PartitionSpec> specs = new ConcurrentHashMap<>();
    final Map<UUID, CompletableFuture<Void>> transfers = new ConcurrentHashMap<>();
    final List<UUID> changed = new ArrayList<>();
    final Set<Integer> silent = new HashSet<>();
    /** Followers that do not keep up, by partition. */
    final Map<UUID, Integer> slow = new HashMap<>();

    /** The replicas on node 3 that have missed a removal. */
    final Set<ReplicaName> outdated = new HashSet<>();

    final Set<UUID> suspended = new HashSet<>();
    long followerOffset;
    long leaderOffset;

    /** The node whose replicas are never near, but get each record soon. */
    int distant = -1;

    /** Decides when a replica has been added, and whether that fails. */
    volatile Function<PartitionSpec, CompletableFuture<Void>> adding = _ -> CompletableFuture.completedFuture(null);

    private final FakeQuorum quorum;
    private final Map<UUID, PartitionReplica> replicas = new ConcurrentHashMap<>();
    private final Map<UUID, Integer> epochs = new ConcurrentHashMap<>();
    private volatile Consumer<PartitionReplica> elected = _ -> {};

    /** Registers the three nodes with the quorum. */
    CountingHost(FakeQuorum quorum) {
        super(1, Path.of("unused"));
        this.quorum = quorum;
        quorum.apply(new MetadataCommand.InitClusterAtLevel("cluster", FeatureLevels.PREVIOUS));
        for (int id = 1; id <= 3; id++) {
            quorum.apply(new MetadataCommand.RegisterNode(
                    "cluster",
                    id,
                    new UUID(1, id),
                    List.of(new Endpoint("PLAINTEXT", "node" + id, 9092)),
                    "node" + id + ":9093",
                    "node" + id + ":9094",
                    Optional.empty(),
                    new UUID(0, 0)));
        }
    }

    /** Lets the replica of a partition lead an epoch. */
    void elect(UUID id, int epoch) {
        epochs.put(id, epoch);
        elected.accept(open(id));
    }

    private PartitionReplica open(UUID id) {
        return replicas.computeIfAbsent(id, _ -> (PartitionReplica) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PartitionReplica.class},
                (_, method, _) -> switch (method.getName()) {
                    case "partitionId" -> id;
                    case "leadership" ->
                        new PartitionReplica.Leadership(1, epochs.getOrDefault(id, -1), epochs.containsKey(id));
                    default -> throw new UnsupportedOperationException(method.getName());
                }));
    }

    @Override
    public void onElected(Consumer<PartitionReplica> listener) {
        elected = listener;
    }

    @Override
    public Optional<PartitionReplica> replica(UUID id) {
        lookups.incrementAndGet();
        return Optional.ofNullable(replicas.get(id));
    }

    @Override
    public Collection<PartitionReplica> replicas() {
        lookups.addAndGet(replicas.size());
        return List.copyOf(replicas.values());
    }

    @Override
    public CompletableFuture<PartitionReplica> add(PartitionSpec spec) {
        CompletableFuture<Void> added = adding.apply(spec);
        steps.incrementAndGet();
        return added.thenApply(_ -> {
            specs.put(spec.partitionId(), spec);
            return open(spec.partitionId());
        });
    }

    @Override
    public CompletableFuture<Void> remove(UUID id) {
        steps.incrementAndGet();
        replicas.remove(id);
        specs.remove(id);
        return CompletableFuture.completedFuture(null);
    }

    /** Leads every partition that it is asked for, and knows its newest members. */
    @Override
    public Optional<LedPartition> led(UUID id) {
        lookups.incrementAndGet();
        PartitionMembers members = quorum.image().partitionOf(id).orElseThrow().members();
        long generation = members.generation();
        Set<Integer> outdatedNodes =
                members.nameOn(3).filter(outdated::contains).isPresent() ? Set.of(3) : Set.of();
        return Optional.of(
                new LedPartition(0, generation, true, Map.of(2, follower(id, 2), 3, follower(id, 3)), outdatedNodes));
    }

    private LedPartition.Follower follower(UUID id, int node) {
        boolean isSlow = slow.getOrDefault(id, -1) == node;
        return new LedPartition.Follower(
                isAlive(node), !isSlow && node != distant, false, followerOffset, leaderOffset + (isSlow ? 1 : 0));
    }

    @Override
    public boolean isSuspended(UUID id) {
        return suspended.contains(id);
    }

    @Override
    public List<UUID> takeChanged() {
        List<UUID> taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    @Override
    public boolean isAlive(int node) {
        return !silent.contains(node);
    }

    @Override
    public CompletableFuture<Void> handOver(UUID id, int node) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        transfers.put(id, done);
        return done;
    }
}
