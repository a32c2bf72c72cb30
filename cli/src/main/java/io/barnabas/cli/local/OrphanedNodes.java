package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.config.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Looks beside the directory of a new cluster for nodes that expect a voter at its address. If that voter's directory was
 * erased, the new cluster would serve the old one's clients without its topics.
 */
public final class OrphanedNodes {

    /** Keeps the start fast beside a great many directories. */
    private static final int MOST_DIRECTORIES = 200;

    private OrphanedNodes() {}

    /**
     * Warns of such a node if it is stopped, since its voter may only be kept elsewhere.
     *
     * @throws CommandFailedException when such a node runs
     */
    public static void check(Path directory, Site site, int firstPort, int count, Consumer<String> warning) {
        HostPort address = site.address(NodePorts.preferredRaftPort(firstPort, count));
        List<LocalNode> beside = nodesBeside(directory);
        List<LocalNode> orphans =
                beside.stream().filter(node -> isOrphan(node, address, beside)).toList();
        Optional<LocalNode> running =
                orphans.stream().filter(node -> node.process().isPresent()).findFirst();
        String advice = " belongs to a cluster that had a node at " + site.address(firstPort)
                + ". If the data of that node is lost, see docs/operate/recover/majority-lost.md";
        if (running.isPresent()) {
            throw new CommandFailedException("no new cluster was created, because the running node in "
                    + running.get().home() + advice
                    + ". To create a new cluster, stop that node or choose another --port");
        }
        if (!orphans.isEmpty()) {
            warning.accept("this is a new, empty cluster. The node in "
                    + orphans.getFirst().home() + advice);
        }
    }

    private static boolean isOrphan(LocalNode node, HostPort address, List<LocalNode> beside) {
        try {
            Optional<String> cluster = node.clusterId();
            return cluster.isPresent()
                    && node.config().raft().voters().stream()
                            .filter(voter -> voter.address().overlaps(address))
                            .anyMatch(voter -> beside.stream()
                                    .noneMatch(other -> other.id() == voter.nodeId()
                                            && other.clusterId().equals(cluster)));
        } catch (CommandFailedException e) {
            // A node that cannot be read is no reason to refuse another cluster.
            return false;
        }
    }

    private static List<LocalNode> nodesBeside(Path directory) {
        try (Stream<Path> entries =
                Files.list(directory.toAbsolutePath().resolve("..").normalize())) {
            return entries.filter(Files::isDirectory)
                    .limit(MOST_DIRECTORIES)
                    .flatMap(OrphanedNodes::nodesIn)
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    /** Any directory may be beside a cluster's, also one of another user or program. */
    private static Stream<LocalNode> nodesIn(Path directory) {
        try {
            return LocalCluster.find(directory).stream().flatMap(cluster -> cluster.nodes().stream());
        } catch (CommandFailedException | UncheckedIOException | IllegalArgumentException e) {
            return Stream.empty();
        }
    }
}
