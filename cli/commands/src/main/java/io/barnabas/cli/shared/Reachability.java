package io.barnabas.cli.shared;

import io.barnabas.cli.shared.PortProbe.Answer;
import io.barnabas.net.admin.health.rules.UpgradeFindings;
import io.barnabas.net.admin.report.NodeRelease;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.ClientDnsLookup;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Finds out which addresses of a cluster accept connections, and explains why it does not answer. */
final class Reachability {

    private static final Duration LEVEL_TIMEOUT = Duration.ofSeconds(1);

    private final ClusterClient cluster;

    /** Whether the cluster has answered this client before, so that its address is right. */
    private volatile boolean hasAnswered;

    Reachability(ClusterClient cluster) {
        this.cluster = cluster;
    }

    void noteAnswer() {
        hasAnswered = true;
    }

    /**
     * Returns the bootstrap servers without those that are silent while another accepts connections, and fails when all refuse
     * them. Kafka's clients would try both kinds until their timeouts, and a person should not have to wait for that.
     */
    String responsiveServers() {
        List<InetSocketAddress> addresses = addresses();
        List<Answer> answers = PortProbe.askAll(addresses);
        if (answers.stream().allMatch(Answer.REFUSED::equals)) {
            throw refused(null);
        }
        if (!answers.contains(Answer.ACCEPTED) || !answers.contains(Answer.NONE)) {
            return cluster.bootstrap();
        }
        return IntStream.range(0, addresses.size())
                .filter(i -> answers.get(i) != Answer.NONE)
                .mapToObj(addresses::get)
                .map(address -> Utils.formatAddress(address.getHostString(), address.getPort()))
                .distinct()
                .collect(Collectors.joining(","));
    }

    private List<InetSocketAddress> addresses() {
        return ClientUtils.parseAndValidateAddresses(
                List.of(cluster.bootstrap().split(",")), ClientDnsLookup.USE_ALL_DNS_IPS.toString());
    }

    CommandFailedException noAnswer(Exception cause) {
        Optional<String> other = cluster.tls() ? Optional.empty() : ListenerProbe.otherProtocol(addresses());
        if (other.isPresent()) {
            return new CommandFailedException(other.get(), cause);
        }
        Optional<Integer> level = addresses().parallelStream()
                .flatMap(address -> levelToRaise(address).stream())
                .findFirst();
        if (level.isPresent()) {
            return new CommandFailedException(
                    cluster.advise(UpgradeFindings.unfinished(level.get()).line()), cause);
        }
        List<InetSocketAddress> refusing = addresses().stream()
                .filter(address -> PortProbe.ask(address) == Answer.REFUSED)
                .toList();
        if (refusing.size() == addresses().size()) {
            return refused(cause);
        }
        return new CommandFailedException(
                "the request to " + cluster.bootstrap() + " timed out"
                        + (refusing.isEmpty()
                                ? ": the cluster is busy, or a majority of its nodes is down"
                                : ", and no node accepts clients at "
                                        + refusing.stream()
                                                .map(address -> address.getHostString() + ":" + address.getPort())
                                                .collect(Collectors.joining(" and "))
                                        + ": a majority of the nodes is down, or the cluster is busy")
                        + ". It may still be carried out",
                cause);
    }

    /** Returns the cluster's feature level, if a node says that it serves nothing until that is raised. */
    private Optional<Integer> levelToRaise(InetSocketAddress address) {
        try (KafkaConnection connection =
                cluster.connect(new Node(-1, address.getHostString(), address.getPort()), LEVEL_TIMEOUT)) {
            ApiVersionsResponseData answer = connection.call(
                    ApiKeys.API_VERSIONS,
                    NodeRelease.API_VERSION,
                    NodeRelease.question(),
                    ApiVersionsResponseData.class);
            return Optional.ofNullable(answer.finalizedFeatures().find(NodeRelease.LEVELS))
                    .map(feature -> (int) feature.maxVersionLevel())
                    .filter(level -> NodeRelease.awaitsUpgrade(
                            level, NodeRelease.of(answer).newestLevel()));
        } catch (IOException | KafkaException e) {
            return Optional.empty();
        }
    }

    private CommandFailedException refused(@Nullable Exception cause) {
        if (hasAnswered) {
            return new CommandFailedException(
                    "the cluster at " + cluster.bootstrap()
                            + " has stopped responding; start its nodes, and run the command again",
                    cause);
        }
        return new CommandFailedException(
                "no cluster answers at " + cluster.name()
                        + "; check that its nodes have started, or specify another address with --bootstrap-server"
                        + (cluster.options().chosen().servers().isPresent()
                                ? ""
                                : ". If you have no cluster yet, run 'barnabas start'"),
                cause);
    }
}
