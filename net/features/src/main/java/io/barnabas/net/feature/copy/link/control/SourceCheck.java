package io.barnabas.net.feature.copy.link.control;

import static java.util.Objects.requireNonNullElse;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkSpec;
import io.barnabas.net.admin.message.link.SourceProbe;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.kafkaclient.BoundedClients;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import io.barnabas.net.feature.copy.link.source.SourceProblems;
import io.barnabas.net.feature.copy.link.source.SourceSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;

/** Checks that every live node reaches a source cluster and can log in there, since each will fetch its own partitions. */
public final class SourceCheck {

    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final int MOST_ADDRESSES = 64;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

    private SourceCheck() {}

    /** A definition whose source has answered. */
    public record Checked(Link.Definition definition, List<String> warnings) {}

    /** Work with a client for the source. */
    interface Work<T> {
        T run(Admin admin) throws ExecutionException, InterruptedException;
    }

    /**
     * Turns what a command has sent into the definition of a link, with the id of the cluster that answers at its addresses.
     *
     * @throws AdminException when it is invalid, or a node cannot use it
     */
    public static Checked check(PeerAccess broker, String name, LinkSpec spec) {
        LinkSource given = sourceOf(spec);
        MetadataImage image = broker.image();

        Map<Integer, CompletableFuture<SourceProbe>> others = new TreeMap<>();
        for (NodeInfo node : image.nodes().values()) {
            if (!node.fenced() && node.id() != broker.nodeId()) {
                others.put(
                        node.id(),
                        broker.peers().ask(node, AdminApis.LINK_PROBE, LinkRequest.of(name, spec), PROBE_TIMEOUT));
            }
        }
        SourceProbe own = probe(name, spec);
        if (own.clusterId().equals(image.clusterId())) {
            throw AdminException.refused(String.join(",", given.addresses())
                    + " is this cluster itself; specify the address of the other cluster");
        }
        List<String> warnings = new ArrayList<>();
        compare(broker.nodeId(), own, own, warnings);
        others.forEach((node, answer) -> {
            try {
                compare(node, LinkCalls.await(answer), own, warnings);
            } catch (AdminException e) {
                if (!e.isRetriable()) {
                    throw AdminException.refused("node " + broker.nodeId() + " can reach the source, but node " + node
                            + " cannot. " + e.getMessage());
                }
                warnings.add("could not ask node " + node + " whether it can reach the source");
            }
        });
        return new Checked(
                new Link.Definition(
                        new LinkSource(own.clusterId(), given.addresses(), given.secretSettings()),
                        requireNonNullElse(spec.topics(), List.of()),
                        Optional.ofNullable(spec.replicationFactor())),
                warnings);
    }

    private static void compare(int node, SourceProbe found, SourceProbe own, List<String> warnings) {
        if (!found.clusterId().equals(own.clusterId())) {
            throw AdminException.refused("That node finds cluster " + found.clusterId()
                    + " at those addresses instead of " + own.clusterId() + ".");
        }
        if (!found.unreachable().isEmpty()) {
            warnings.add("node " + node + " cannot connect to the source broker at " + Words.some(found.unreachable())
                    + ", so it cannot mirror the partitions that this broker leads");
        }
    }

    /** Contacts the source from this node. */
    public static SourceProbe probe(String name, LinkSpec spec) {
        LinkSource source = sourceOf(spec);
        // Kafka's clients would try a closed port until their timeout.
        if (unreachable(source.addresses()).size() == source.addresses().size()) {
            throw AdminException.refused("the nodes cannot connect to " + String.join(",", source.addresses())
                    + "; check that the source is running and that this cluster can reach it at this address");
        }
        return with(name, source, admin -> {
            DescribeClusterResult cluster = admin.describeCluster();
            List<String> brokers = cluster.nodes().get().stream()
                    .map(node -> Utils.formatAddress(node.host(), node.port()))
                    .toList();
            return new SourceProbe(requireNonNullElse(cluster.clusterId().get(), ""), unreachable(brokers));
        });
    }

    static <T> T with(String name, LinkSource source, Work<T> work) {
        try {
            Admin admin = BoundedClients.admin(SourceClients.settings(name, source));
            try {
                return work.run(admin);
            } finally {
                admin.close(Duration.ZERO);
            }
        } catch (ExecutionException | KafkaException e) {
            LinkProblem problem = SourceProblems.of(source, e);
            boolean mayNeedLogin = problem.kind() == LinkProblem.Kind.SOURCE_UNREACHABLE
                    && source.secretSettings().isEmpty();
            throw AdminException.refused((problem.text() + " " + problem.advice()).strip()
                    + (mayNeedLogin ? " A source with TLS or authentication needs --source-config FILE." : ""));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw AdminException.unavailable("the node is stopping");
        }
    }

    /** Returns a source without a cluster id, whose settings are safe to give to a client. */
    private static LinkSource sourceOf(LinkSpec spec) {
        List<String> addresses = requireNonNullElse(spec.addresses(), List.of());
        if (addresses.isEmpty() || addresses.size() > MOST_ADDRESSES) {
            throw AdminException.refused("a link needs 1 to " + MOST_ADDRESSES + " source addresses");
        }
        for (String address : addresses) {
            if (!address.matches("(\\[[\\w:.%]+]|[\\w.-]{1,253}):\\d{1,5}") || Utils.getPort(address) > 0xFFFF) {
                throw AdminException.refused("'" + address + "' is not a valid address; expected HOST:PORT");
            }
        }
        Map<String, String> settings = requireNonNullElse(spec.settings(), Map.of());
        SourceSettings.validationError(settings).ifPresent(error -> {
            throw AdminException.refused(error);
        });
        return new LinkSource("", addresses, settings);
    }

    private static List<String> unreachable(List<String> addresses) {
        return addresses.stream()
                .gather(Gatherers.<String, Optional<String>>mapConcurrent(
                        MOST_ADDRESSES, address -> accepts(address) ? Optional.empty() : Optional.of(address)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean accepts(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(Utils.getHost(address), Utils.getPort(address)), CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
