package io.barnabas.net.feature.verify;

import io.barnabas.log.rules.DigestPage;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.net.admin.message.VerifyMessages;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.common.rules.DifferingReplicas;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.verify.rules.ReplicaComparison;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the replicas of a partition from this node, and stores the result. Its methods block. */
final class PartitionVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionVerifier.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    /** A throttled read waits behind the scrubber, and behind the comparisons of other nodes. */
    private static final Duration THROTTLED_TIMEOUT = Duration.ofMinutes(10);

    private static final long PAUSE_MS = 100;

    /** A node runs at most two comparisons at a time: one in the background, and one on request. */
    private static final long MEMORY_BYTES = Runtime.getRuntime().maxMemory() / 32;

    private final PeerAccess broker;
    private final MetadataQuorum quorum;

    PartitionVerifier(PeerAccess broker, MetadataQuorum quorum) {
        this.broker = broker;
        this.quorum = quorum;
    }

    /**
     * Runs a comparison. Only one that finds all replicas equal resolves a stored difference.
     *
     * @param progress may end the comparison with an exception
     * @throws AdminException when the result cannot be stored or is outdated, or the thread is interrupted
     */
    Verification verify(UUID partitionId, boolean isThrottled, Consumer<VerifyMessages.Status> progress) {
        MetadataImage before = broker.image();
        List<ReplicaName> names = names(before, partitionId);
        Verification result =
                ReplicaComparison.run(names, new Nodes(broker, partitionId, isThrottled, progress), MEMORY_BYTES);
        Optional<String> known = DifferingReplicas.of(before, partitionId);
        boolean differs = result.outcome() == Verification.Outcome.DIFFERENT;
        if (!differs && (known.isEmpty() || result.outcome() == Verification.Outcome.INCOMPLETE)) {
            return result;
        }
        MetadataImage image = currentImage();
        if (!Set.copyOf(names(image, partitionId)).equals(Set.copyOf(names))) {
            throw AdminException.unavailable("replicas were moved or replaced during the comparison");
        }
        if (differs) {
            LOG.warn(Verification.DIFFERENCE_LOG, name(image, partitionId), result.summary());
            propose(new SafetyCommand.StoreDifference(partitionId, String.join("; ", result.differences())));
        } else if (known.equals(DifferingReplicas.of(image, partitionId))) {
            propose(new SafetyCommand.ResolveDifference(partitionId));
            LOG.info("the replicas of {} no longer differ", name(image, partitionId));
        }
        return result;
    }

    DigestPage.State state(UUID partitionId, int node) {
        try {
            return new Nodes(broker, partitionId, false, _ -> {})
                    .read(node, DigestPage.Query.STATE)
                    .state();
        } catch (IOException e) {
            throw AdminException.unavailable("the replica on node " + node + " cannot be read: " + e.getMessage());
        }
    }

    private static List<ReplicaName> names(MetadataImage image, UUID partitionId) {
        PartitionInfo partition =
                image.partitionOf(partitionId).orElseThrow(() -> AdminException.notFound("the topic was deleted"));
        return partition.replicas().stream()
                .map(node -> partition.members().nameOn(node).orElseThrow())
                .toList();
    }

    static String name(MetadataImage image, UUID partitionId) {
        return image.topicOf(partitionId).orElseThrow().name() + ":" + PartitionIds.partition(partitionId);
    }

    static UUID partitionId(MetadataImage image, String topic, int partition) {
        return image.topic(topic)
                .filter(known -> known.partition(partition).isPresent())
                .map(known -> PartitionIds.of(known.id(), partition))
                .orElseThrow(() -> AdminException.notFound("there are no replicas of " + topic + ":" + partition));
    }

    /** Returns an image with every change that was committed before the call. */
    MetadataImage currentImage() {
        await("a read", quorum.catchUp());
        return broker.image();
    }

    /** The limit on stored settings does not apply, since it must not hide a difference. */
    void propose(MetadataCommand command) {
        await(command, quorum.propose(command));
    }

    private static void await(Object what, CompletableFuture<CommandResult> result) {
        if (Proposals.answer(what, result).join() instanceof Proposals.Answer.Failed failed) {
            throw AdminException.unavailable(failed.message());
        }
    }

    static AdminException interrupted() {
        Thread.currentThread().interrupt();
        return AdminException.unavailable("the node is stopping");
    }

    private record Nodes(
            PeerAccess broker, UUID partitionId, boolean isThrottled, Consumer<VerifyMessages.Status> listener)
            implements ReplicaComparison.Source {
        @Override
        public DigestPage read(int node, DigestPage.Query query) throws IOException {
            NodeInfo peer = broker.image()
                    .node(node)
                    .filter(known -> !known.fenced())
                    .orElseThrow(() -> new IOException("its node is not live"));
            Duration timeout = isThrottled ? THROTTLED_TIMEOUT : TIMEOUT;
            try {
                return broker.peers()
                        .ask(
                                peer,
                                AdminApis.REPLICA_DIGESTS,
                                new VerifyMessages.Read(partitionId, query, isThrottled),
                                timeout)
                        .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw new IOException(Causes.message(e), e);
            } catch (TimeoutException e) {
                throw new IOException("its node does not respond", e);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        @Override
        public void pause() {
            try {
                Thread.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        @Override
        public void progress(long done, long total) {
            listener.accept(new VerifyMessages.Status(done, total, null));
        }
    }
}
