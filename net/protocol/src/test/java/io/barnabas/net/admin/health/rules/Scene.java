package io.barnabas.net.admin.health.rules;

import io.barnabas.log.FailureKind;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.net.admin.health.rules.NodeReport.Leadership;
import io.barnabas.net.admin.report.StorageReport;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** A cluster written by hand. At first its nodes answer, all vote in the metadata quorum, and each has one disk with room. */
final class Scene {

    static final long MB = 1 << 20;
    static final String NO_SPACE = "cannot write: /data/0.log: No space left on device";

    private static final String DIRECTORY = "/data";

    private final SortedSet<Integer> nodes = new TreeSet<>();
    private final Set<Integer> fenced = new HashSet<>();
    private final Set<Integer> silent = new HashSet<>();
    private final Map<Integer, Disk> disks = new HashMap<>();
    private final Map<String, Topic> topics = new TreeMap<>();
    private Set<Integer> quorum = nodes;
    private boolean hasQuorum = true;
    private ClusterLayout.Balancing balancing = ClusterLayout.Balancing.ON_REQUEST;

    /** A topic of one partition. At first all replicas work and vote, and the first one leads. */
    static final class Topic {
        private final String name;
        private final List<Integer> replicas;
        private final Set<Integer> voters;
        private final Set<Integer> absent = new HashSet<>();
        private final Map<Integer, String> failures = new HashMap<>();
        private final Map<Integer, FailureKind> failureKinds = new HashMap<>();
        private final Map<String, String> settings = new HashMap<>();
        private final Map<Integer, Leadership> leaders = new HashMap<>();
        private long size = MB;
        private boolean refusesProducers;
        private int givenUp;
        private Set<Integer> current;
        private Set<Integer> next = Set.of();

        private Topic(String name, List<Integer> replicas) {
            this.name = name;
            this.replicas = replicas;
            this.voters = new HashSet<>(replicas);
            this.current = Set.copyOf(replicas);
            leads(replicas.getFirst(), new Leadership(1, Set.copyOf(replicas), replicas.size() / 2 + 1, false));
        }

        Topic leads(int node, Leadership leadership) {
            leaders.put(node, leadership);
            return this;
        }

        Topic leaderless() {
            leaders.clear();
            return this;
        }

        Topic stopped(int node, String reason) {
            return stopped(node, reason, reason.equals(NO_SPACE) ? FailureKind.OUT_OF_SPACE : FailureKind.OTHER);
        }

        Topic stopped(int node, String reason, FailureKind kind) {
            failureKinds.put(node, kind);
            failures.put(node, reason);
            return this;
        }

        /** Gives a node an empty disk: its replica runs, and is not the member that it was. */
        Topic replaced(int node) {
            voters.remove(node);
            return this;
        }

        /** Begins a change of members. */
        Topic changing(Set<Integer> from, Set<Integer> to) {
            current = from;
            next = to;
            return this;
        }

        Topic recovered(int replicasGivenUp) {
            givenUp = replicasGivenUp;
            return this;
        }

        Topic notOpen(int node) {
            absent.add(node);
            return this;
        }

        Topic set(String key, String value) {
            settings.put(key, value);
            return this;
        }

        Topic size(long bytes) {
            size = bytes;
            return this;
        }

        Topic refusingProducers() {
            refusesProducers = true;
            return this;
        }

        /** The ISR in the metadata is stale, and names every replica. */
        private ClusterLayout.Topic layout() {
            ClusterLayout.Partition partition = new ClusterLayout.Partition(
                    0,
                    replicas,
                    replicas.size(),
                    current.size(),
                    notLost(current),
                    replicas,
                    givenUp,
                    next.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new ClusterLayout.NextMembers(next.size(), notLost(next))));
            return ClusterLayout.Topic.of(name, settings, Map.of(), List.of(partition));
        }

        private Set<Integer> notLost(Set<Integer> members) {
            return members.stream().filter(voters::contains).collect(Collectors.toSet());
        }

        private NodeReport.Replica report(int node) {
            return new NodeReport.Replica(
                    DIRECTORY,
                    size,
                    Optional.ofNullable(failures.get(node)),
                    failureKinds.getOrDefault(node, FailureKind.OTHER),
                    Optional.ofNullable(failures.containsKey(node) ? null : leaders.get(node)),
                    refusesProducers);
        }
    }

    Scene(int count) {
        IntStream.rangeClosed(1, count).forEach(node -> {
            nodes.add(node);
            disk(node, 50 * MB);
        });
    }

    Topic topic(String name, Integer... replicas) {
        Topic topic = new Topic(name, List.of(replicas));
        topics.put(name, topic);
        return topic;
    }

    /** Sets the free space of a node's disk of 100 MB. */
    Scene disk(int node, long usableBytes) {
        disks.put(node, new Disk(DIRECTORY, false, 100 * MB, usableBytes));
        return this;
    }

    /** As {@link #disk(int, long)}, for a node that keeps a reserve. */
    Scene disk(int node, long usableBytes, SpaceStage stage) {
        disks.put(node, Disk.of(DIRECTORY, false, 100 * MB, usableBytes, stage, 15 * MB));
        return this;
    }

    Scene down(int node) {
        fenced.add(node);
        return this;
    }

    Scene silent(int node) {
        silent.add(node);
        return this;
    }

    Scene quorum(Integer... voters) {
        quorum = Set.of(voters);
        return this;
    }

    Scene balancing(ClusterLayout.Balancing now) {
        balancing = now;
        return this;
    }

    Scene withoutQuorum() {
        hasQuorum = false;
        return this;
    }

    Observation observe() {
        Map<Integer, NodeReport> reports = new HashMap<>();
        nodes.stream()
                .filter(node -> !fenced.contains(node) && !silent.contains(node))
                .forEach(node -> reports.put(node, report(node)));
        return Observation.of(
                new ClusterLayout(
                        nodes,
                        fenced,
                        Set.of(),
                        quorum,
                        hasQuorum,
                        balancing,
                        topics.values().stream().map(Topic::layout).toList()),
                reports,
                StorageReport.of(Map.of()));
    }

    private NodeReport report(int node) {
        return new NodeReport(
                List.of(Objects.requireNonNull(disks.get(node))),
                topics.values().stream()
                        .filter(topic -> topic.replicas.contains(node) && !topic.absent.contains(node))
                        .collect(Collectors.toMap(
                                topic -> new TopicPartition(topic.name, 0), topic -> topic.report(node))));
    }

    Verdict verdict() {
        return HealthRule.verdict(observe());
    }

    PartitionHealth health(String topic) {
        return Objects.requireNonNull(observe().partitions().get(new TopicPartition(topic, 0)));
    }

    /** Returns the findings as {@code barnabas status} prints them. */
    String text() {
        return verdict().findings().stream().map(Finding::line).collect(Collectors.joining("\n"));
    }
}
