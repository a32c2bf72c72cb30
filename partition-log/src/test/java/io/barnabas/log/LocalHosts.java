package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.log.index.IndexConfig;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.producer.ProducerMemory;
import io.barnabas.log.replication.PartitionHostConfig;
import io.barnabas.log.replication.ReplicaHost;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.Truncation;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.rules.ThrottledReplicas;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Several partition hosts in one process, each with a directory of its own, as the nodes of a cluster would run them. What
 * the metadata would say of partitions is said here.
 */
final class LocalHosts implements AutoCloseable {

    private final Path directory;
    private final FlushMode flushMode;
    private final IntFunction<SegmentFiles> files;
    private final int disks;
    private final LocalNetwork network = new LocalNetwork();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<PartitionSpec.Peer> peers;
    private final Map<UUID, PartitionSpec> specs = new ConcurrentHashMap<>();
    private final Map<Integer, ReplicaHost> running = new ConcurrentHashMap<>();
    /** Small and quick, so that all tests have checkpoints. */
    private volatile JournalConfig journal = new JournalConfig(1 << 20, 128 << 10, 64 << 10, 500, 200);

    private volatile ScrubConfig scrub = ScrubConfig.OFF;
    private volatile IntFunction<Optional<RemoteStorageConfig>> remote = id -> Optional.empty();

    /** A busy machine can pause the process for a second, after which a leader with a shorter timeout steps down. */
    private volatile long peerTimeoutMs = 3_000;

    private volatile boolean haveRecoveryPoints = true;

    /** Small, so that all tests with several producers have evictions. */
    private volatile long producerLimit = 2;

    private volatile boolean isTimeKnown = true;
    private volatile long skippedMs;
    private volatile long catchUpBytesPerSecond;
    private final TimeOfDay time = new TimeOfDay() {
        @Override
        public long nowMs() {
            return System.currentTimeMillis() + skippedMs;
        }

        @Override
        public long expiryMs() {
            return isTimeKnown ? nowMs() : UNKNOWN;
        }
    };

    private final Map<Integer, ProducerMemory> producers = new ConcurrentHashMap<>();

    LocalHosts(Path directory, int count, FlushMode flushMode) throws IOException {
        this(directory, count, flushMode, id -> SegmentFiles.direct());
    }

    /** With the file system of each node's segments. */
    LocalHosts(Path directory, int count, FlushMode flushMode, IntFunction<SegmentFiles> files) throws IOException {
        this(directory, count, flushMode, 1, files);
    }

    /** With {@code disks} log directories for each host, too. */
    LocalHosts(Path directory, int count, FlushMode flushMode, int disks, IntFunction<SegmentFiles> files)
            throws IOException {
        this.files = files;
        this.disks = disks;
        this.directory = directory;
        this.flushMode = flushMode;
        this.peers = IntStream.rangeClosed(1, count)
                .mapToObj(id -> new PartitionSpec.Peer(id, "node-" + id))
                .toList();
        for (int id = 1; id <= count; id++) {
            start(id);
        }
    }

    void timeIsKnown(boolean isKnown) {
        isTimeKnown = isKnown;
    }

    /** Whether only releases have run that keep recovery points. */
    void haveRecoveryPoints(boolean have) {
        haveRecoveryPoints = have;
    }

    /** Sets the number of producers in the heap of the hosts that start from now on. */
    void producerLimit(long entries) {
        producerLimit = entries;
    }

    long producersInHeap(int id) {
        return producers.get(id).entries();
    }

    Path directory(int id) {
        return directory.resolve("node-" + id);
    }

    /** The log directories of a host: a name that is missing begins with nothing, a file in its place is offline. */
    private List<LogDirectoryConfig> directories(int id) {
        return IntStream.range(0, disks)
                .mapToObj(number -> disk(id, number))
                .map(path -> new LogDirectoryConfig(
                        path.getFileName().toString(),
                        path,
                        Files.isRegularFile(path) ? Optional.of(path + " is a file") : Optional.empty()))
                .toList();
    }

    Path disk(int id, int number) {
        return disks == 1 ? directory(id) : directory(id).resolve("disk-" + number);
    }

    /** Starts a host, which is told of the partitions that there are. */
    ReplicaHost start(int id) throws IOException {
        ReplicaHost host = open(id, LogConfig.DEFAULT);
        specs.values().forEach(spec -> host.add(spec).join());
        return host;
    }

    /** Starts a host that waits for the metadata, with its node's defaults of topics. */
    ReplicaHost open(int id, LogConfig defaults) throws IOException {
        Files.createDirectories(directory(id));
        ReplicaHost host = ReplicaHost.open(new PartitionHostConfig(
                id,
                directories(id),
                directory(id).resolve("replica-places"),
                IndexConfig.DEFAULT,
                network.of(id),
                peerTimeoutMs,
                partition -> renew(id, partition),
                defaults,
                flushMode,
                journal,
                dynamic(id),
                100,
                scrub,
                files.apply(id),
                (failed, reason, remaining) -> failures.add(failed.getFileName() + ", left " + remaining),
                new MemoryShare("unpacking records", 64 << 20),
                producers.compute(id, (node, before) -> new ProducerMemory(producerLimit)),
                haveRecoveryPoints,
                time,
                new TaskRunner()));
        running.put(id, host);
        return host;
    }

    private DynamicHostConfig dynamic(int id) {
        return new DynamicHostConfig(
                100,
                TimeUnit.DAYS.toMillis(1),
                catchUpBytesPerSecond,
                Long.MAX_VALUE,
                SpaceLimits.AUTOMATIC,
                new CleanerConfig(true, 1 << 20, Double.MAX_VALUE, 100),
                ThrottledReplicas.NONE,
                remote.apply(id));
    }

    /** Sets {@code replica.catchup.bytes.per.second} on all hosts. */
    void catchUpLimit(long bytesPerSecond) {
        catchUpBytesPerSecond = bytesPerSecond;
        running.forEach((id, host) -> host.configure(dynamic(id)));
    }

    /** Sets the time of day ahead of the system clock. */
    void skipTime(Duration skipped) {
        skippedMs = skipped.toMillis();
    }

    /** Gives each host, also those that start later, an object store. */
    void remote(IntFunction<RemoteStorageConfig> config) {
        remote = id -> Optional.of(config.apply(id));
        running.forEach((id, host) -> host.configure(dynamic(id)));
    }

    /** What the metadata do for a replica that is to begin anew: it gets another name, and counts when it has all. */
    private CompletableFuture<Void> renew(int id, UUID partition) {
        PartitionSpec spec = specs.get(partition);
        if (spec.members().current().size() < 2) {
            return CompletableFuture.failedFuture(new IOException("there is no other replica to copy from"));
        }
        ReplicaId renewed = new ReplicaId(id, spec.replicaOn(id).orElseThrow().incarnation() + 1);
        Members members = spec.members();
        tell(spec, new Members(members.generation() + 1, members.current(), Set.of(), Set.of(renewed)));
        Thread.ofVirtual().start(() -> {
            Set<ReplicaId> next = members.current().stream()
                    .filter(member -> member.node() != id)
                    .collect(Collectors.toCollection(HashSet::new));
            next.add(renewed);
            change(partition, next);
        });
        return CompletableFuture.completedFuture(null);
    }

    /** Gives a partition other members, as soon as its leader says that they have all. */
    void change(UUID partition, Set<ReplicaId> next) {
        PartitionSpec before = specs.get(partition);
        Members members = before.members();
        await().atMost(Duration.ofMinutes(3))
                .until(() -> running.get(leader(partition).leadership().leader())
                        .led(partition)
                        .filter(led -> next.stream()
                                .allMatch(member -> member.node()
                                                == leader(partition)
                                                        .leadership()
                                                        .leader()
                                        || led.keepsUp(member.node())))
                        .isPresent());
        long generation = members.generation() + 1;
        tell(before, new Members(generation, members.current(), next, Set.of()));
        await().atMost(Duration.ofMinutes(3))
                .until(() -> running.get(leader(partition).leadership().leader())
                        .led(partition)
                        .filter(led -> led.generation() == generation && led.changeCanEnd())
                        .isPresent());
        tell(before, new Members(generation + 1, next, Set.of(), Set.of()));
    }

    /** What the metadata say when a replica that has failed is to go on alone with what is left of its files. */
    void recover(int id, UUID partition) {
        PartitionSpec spec = specs.get(partition);
        ReplicaId renamed = new ReplicaId(id, spec.replicaOn(id).orElseThrow().incarnation() + 1);
        tell(spec, Members.of(spec.members().generation() + 1, renamed));
    }

    /** What the metadata say when one of two voters has left the ISR. */
    void goAlone(UUID partition, ReplicaId voter, Set<ReplicaId> learners) {
        members(partition, Set.of(voter), learners);
    }

    /** Sets the members in one step, which is safe only if the voters have all records. */
    void members(UUID partition, Set<ReplicaId> voters, Set<ReplicaId> learners) {
        PartitionSpec spec = specs.get(partition);
        tell(spec, new Members(spec.members().generation() + 1, voters, Set.of(), learners));
    }

    /** Waits until nothing changes in who counts, as when a replica has begun anew. */
    void awaitMembers(UUID partition) {
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            Members members = specs.get(partition).members();
            return members.next().isEmpty() && members.learners().isEmpty();
        });
    }

    /** What the metadata say when a reversing link closes the topic. */
    synchronized void seal(UUID partition) {
        PartitionSpec spec = specs.get(partition);
        tell(spec, nextGeneration(spec.members()), spec.config().ofCopy(), spec.truncations());
    }

    /** What the metadata say when a reversing link truncates the partition. */
    synchronized void truncate(UUID partition, long offset) {
        PartitionSpec spec = specs.get(partition);
        Members members = nextGeneration(spec.members());
        List<Truncation> truncations = new ArrayList<>(spec.truncations());
        truncations.add(new Truncation(members.generation(), offset));
        tell(spec, members, spec.config(), truncations);
    }

    private static Members nextGeneration(Members members) {
        return new Members(members.generation() + 1, members.current(), members.next(), members.learners());
    }

    private synchronized void tell(PartitionSpec spec, Members members) {
        PartitionSpec newest = specs.get(spec.partitionId());
        tell(spec, members, newest.config(), newest.truncations());
    }

    private void tell(PartitionSpec spec, Members members, LogConfig config, List<Truncation> truncations) {
        add(new PartitionSpec(
                spec.partitionId(),
                spec.topic(),
                spec.partition(),
                spec.peers(),
                members,
                OptionalInt.empty(),
                spec.epoch(),
                config,
                truncations));
    }

    LocalNetwork network() {
        return network;
    }

    /** Of the hosts that start from now on. */
    void scrub(ScrubConfig config) {
        scrub = config;
    }

    /** Of the hosts that start from now on. */
    void journal(JournalConfig config) {
        journal = config;
    }

    /** Of the hosts that start from now on. */
    void peerTimeout(Duration timeout) {
        peerTimeoutMs = timeout.toMillis();
    }

    /** What the hosts said of failing directories. */
    List<String> failures() {
        return failures;
    }

    void stop(int id) {
        running.remove(id).close();
    }

    ReplicaHost host(int id) {
        return running.get(id);
    }

    /** Adds a new partition on every running host. */
    UUID create(String topic, LogConfig config) {
        UUID partition = UUID.randomUUID();
        Set<ReplicaId> members =
                peers.stream().map(peer -> new ReplicaId(peer.nodeId(), 1)).collect(Collectors.toSet());
        add(new PartitionSpec(
                partition, topic, 0, peers, new Members(1, members, Set.of(), Set.of()), OptionalInt.of(1), 0, config));
        return partition;
    }

    /** Gives all partitions a new generation and the epoch that elections must exceed, as a recovery of the quorum does. */
    synchronized void skipEpochsTo(int epoch) {
        for (PartitionSpec spec : List.copyOf(specs.values())) {
            add(new PartitionSpec(
                    spec.partitionId(),
                    spec.topic(),
                    spec.partition(),
                    spec.peers(),
                    new Members(spec.members().generation() + 1, spec.members().all(), Set.of(), Set.of()),
                    OptionalInt.empty(),
                    epoch,
                    spec.config()));
        }
    }

    /** Gives a partition other settings. */
    synchronized void configure(UUID partition, LogConfig config) {
        PartitionSpec spec = specs.get(partition);
        add(new PartitionSpec(
                partition,
                spec.topic(),
                spec.partition(),
                spec.peers(),
                spec.members(),
                spec.firstLeader(),
                spec.epoch(),
                config,
                spec.truncations()));
    }

    private void add(PartitionSpec spec) {
        specs.put(spec.partitionId(), spec);
        CompletableFuture.allOf(running.entrySet().stream()
                        .filter(node -> spec.replicaOn(node.getKey()).isPresent())
                        .map(node -> node.getValue().add(spec))
                        .toArray(CompletableFuture[]::new))
                .join();
        running.forEach((id, host) -> {
            if (spec.replicaOn(id).isEmpty()) {
                host.remove(spec.partitionId()).join();
            }
        });
    }

    /** The replica that leads and serves, once there is one. */
    PartitionReplica leader(UUID partition) {
        return await().atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> running.values().stream()
                                .flatMap(host -> host.replica(partition).stream())
                                .filter(replica -> replica.leadership().local())
                                .findFirst()
                                .orElse(null),
                        leader -> leader != null);
    }

    /** Transfers the leadership. The old leader shows that it has stepped down a moment after the transfer has completed. */
    void handOver(UUID partition, int from, int to) {
        assertThat(host(from).handOver(partition, to)).succeedsWithin(Duration.ofMinutes(3));
        await().atMost(Duration.ofMinutes(3))
                .until(() -> !host(from)
                        .replica(partition)
                        .orElseThrow()
                        .leadership()
                        .local());
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
