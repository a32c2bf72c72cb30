package io.barnabas.cli.shared;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InconsistentClusterIdException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Finds the addresses of a profile at which its cluster answers. A node knows its cluster's id without a quorum. */
final class ProfileCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** The clients that a command creates at its start share one check. */
    private static final Duration VALID_FOR = Duration.ofSeconds(5);

    private final ClusterClient cluster;
    private List<Node> confirmed = List.of();
    private long confirmedNanos;

    private record Answer(
            Node node, @Nullable String clusterId, @Nullable Exception failure) {}

    ProfileCheck(ClusterClient cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns those of the nodes that a client may start from: all, unless the profile has a cluster id.
     *
     * @throws CommandFailedException if the profile's cluster answers at none of them
     */
    synchronized List<Node> confirm(List<Node> nodes) {
        Optional<Profile> profile =
                cluster.profile().filter(used -> used.clusterId().isPresent());
        if (profile.isEmpty()) {
            return nodes;
        }
        if (confirmed.isEmpty() || System.nanoTime() - confirmedNanos > VALID_FOR.toNanos()) {
            String id = profile.get().clusterId().orElseThrow();
            Predicate<Answer> isOwn = answer -> id.equals(answer.clusterId());
            List<Answer> answers = PortProbe.askAll(nodes, this::ask, isOwn).stream()
                    .flatMap(Optional::stream)
                    .toList();
            confirmed = answers.stream().filter(isOwn).map(Answer::node).toList();
            confirmedNanos = System.nanoTime();
            if (confirmed.isEmpty()) {
                throw refusal(profile.get(), answers);
            }
        }
        return confirmed;
    }

    /** Returns a guard that continues the check for as long as a client runs. */
    ClientGuard guard() {
        return new ClientGuard(id -> cluster.profile()
                .filter(used -> !used.clusterId().orElse(id).equals(id))
                .map(used -> otherCluster(used, id, cluster.bootstrap())));
    }

    private Answer ask(Node node) {
        try (KafkaConnection connection = cluster.connect(node, TIMEOUT)) {
            connection.send(new MetadataRequest.Builder(List.of(), false));
            return new Answer(node, ((MetadataResponse) connection.receive().responseBody()).clusterId(), null);
        } catch (IOException | KafkaException e) {
            return new Answer(node, null, e);
        }
    }

    private RuntimeException refusal(Profile profile, List<Answer> answers) {
        for (Answer other : answers) {
            if (other.clusterId() != null) {
                return otherCluster(
                        profile,
                        other.clusterId(),
                        Utils.formatAddress(other.node().host(), other.node().port()));
            }
        }
        for (Answer answer : answers) {
            if (answer.failure() instanceof KafkaException invalidSettings) {
                return invalidSettings;
            }
            if (answer.failure() != null && answer.failure().getCause() instanceof AuthenticationException refused) {
                return new CommandFailedException(Failures.line(refused), refused);
            }
        }
        return new CommandFailedException(
                "no node at " + cluster.name()
                        + " reports its cluster id; check that the nodes have started, and that the profile has their security.protocol",
                new NetworkException(answers.getFirst().failure()));
    }

    private static CommandFailedException otherCluster(Profile profile, String otherId, String address) {
        return new CommandFailedException(
                "profile " + profile.name() + " is for cluster "
                        + profile.clusterId().orElseThrow() + ", but cluster " + otherId
                        + " answers at " + address
                        + ". If that is intended, as after a failover or a rebuild, run '"
                        + Program.line("barnabas profile add " + profile.name() + " --replace --bootstrap-server "
                                + Program.quoted(address))
                        + profile.clientConfig()
                                .map(file -> " --client-config " + Program.quoted(file))
                                .orElse("")
                        + "'",
                new InconsistentClusterIdException(otherId));
    }
}
