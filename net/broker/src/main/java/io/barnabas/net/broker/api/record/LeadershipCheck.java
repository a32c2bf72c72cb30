package io.barnabas.net.broker.api.record;

import static java.util.Objects.requireNonNull;

import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.api.Partitions;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Confirms for one request that this node still leads its partitions (Raft, 8): a majority of the voters must know no newer epoch.
 * Heartbeats do not show that. On a congested link, a leader still receives old ones from nodes that have elected another.
 *
 * <p>Each node gets one OffsetForLeaderEpoch request, in which every replica rejects an epoch that is older than its own.
 */
final class LeadershipCheck {

    private static final short VERSION = 4;

    /** Shorter than {@code PartitionEnds} waits, which would otherwise also miss the other partitions of the request. */
    private static final Duration TIMEOUT = Duration.ofMillis(1_500);

    /** @param confirming the nodes that know no newer epoch */
    private record Claim(PartitionMembers members, Set<Integer> confirming) {

        boolean isConfirmed() {
            return isMajority(members.current()) && (members.next().isEmpty() || isMajority(members.next()));
        }

        private boolean isMajority(List<ReplicaName> voters) {
            return 2
                            * voters.stream()
                                    .filter(voter -> confirming.contains(voter.node()))
                                    .count()
                    > voters.size();
        }
    }

    private final PeerAccess broker;
    private final Map<TopicPartition, Claim> unconfirmed = new HashMap<>();
    private final Set<TopicPartition> fenced = new HashSet<>();
    private final Map<Integer, OffsetForLeaderEpochRequestData> requests = new HashMap<>();

    LeadershipCheck(PeerAccess broker) {
        this.broker = broker;
    }

    /** Adds a partition, before {@link #run}. */
    void add(Partitions.Lookup.Led led, int partition) {
        String topic = led.topic().name();
        PartitionMembers members = led.topic().partitions().get(partition).members();
        Claim claim = new Claim(members, new HashSet<>(Set.of(broker.nodeId())));
        if (claim.isConfirmed() || isWithoutPartner(members)) {
            return;
        }
        unconfirmed.put(new TopicPartition(topic, partition), claim);
        OffsetForLeaderPartition question = new OffsetForLeaderPartition()
                .setPartition(partition)
                .setCurrentLeaderEpoch(led.epoch())
                .setLeaderEpoch(led.epoch());
        Stream.concat(members.current().stream(), members.next().stream())
                .map(ReplicaName::node)
                .filter(node -> node != broker.nodeId())
                .distinct()
                .forEach(node -> questionsTo(node, topic).add(question));
    }

    /** No other leader can commit while the other member of a pair is fenced. This one steps down before it can be fenced itself. */
    private boolean isWithoutPartner(PartitionMembers members) {
        return !broker.isCutOff()
                && members.current().size() == 2
                && members.next().isEmpty()
                && members.current().stream()
                        .allMatch(member -> broker.image().isLive(member.node()) == (member.node() == broker.nodeId()));
    }

    private List<OffsetForLeaderPartition> questionsTo(int node, String topic) {
        var topics = requests.computeIfAbsent(node, _ -> new OffsetForLeaderEpochRequestData())
                .topics();
        if (topics.find(topic) == null) {
            topics.add(new OffsetForLeaderTopic().setTopic(topic));
        }
        return topics.find(topic).partitions();
    }

    /** Returns the partitions that are not confirmed. Does not wait for a node whose answer is not needed, and never fails. */
    CompletableFuture<Set<TopicPartition>> run() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        CompletableFuture<?>[] answers = requests.keySet().stream()
                .flatMap(id -> broker.image().node(id).stream())
                .map(node -> broker.peers()
                        .ask(node, VERSION, requireNonNull(requests.get(node.id())), TIMEOUT)
                        .thenAccept(response -> {
                            if (count(node.id(), (OffsetForLeaderEpochResponseData) response)) {
                                done.complete(true);
                            }
                        }))
                .toArray(CompletableFuture[]::new);
        var _ = CompletableFuture.allOf(answers).whenComplete((_, _) -> done.complete(true));
        return done.thenApply(_ -> remaining());
    }

    /**
     * Counts a node's answer, and returns whether all partitions are decided. A replica that does not run counts too, so that
     * consumers can start on a new partition, and on one whose followers have full disks.
     */
    private synchronized boolean count(int node, OffsetForLeaderEpochResponseData response) {
        for (var topic : response.topics()) {
            for (var answer : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.topic(), answer.partition());
                Claim claim = unconfirmed.get(partition);
                if (answer.errorCode() == Errors.FENCED_LEADER_EPOCH.code()) {
                    fenced.add(partition);
                    unconfirmed.remove(partition);
                } else if (claim != null) {
                    claim.confirming().add(node);
                }
            }
        }
        unconfirmed.values().removeIf(Claim::isConfirmed);
        return unconfirmed.isEmpty();
    }

    private synchronized Set<TopicPartition> remaining() {
        Set<TopicPartition> remaining = new HashSet<>(fenced);
        remaining.addAll(unconfirmed.keySet());
        return remaining;
    }
}
