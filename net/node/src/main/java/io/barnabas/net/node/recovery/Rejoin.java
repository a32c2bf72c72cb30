package io.barnabas.net.node.recovery;

import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.log.replication.ReplicaRetirement;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.identity.RecoveryEpoch.Claim;
import io.barnabas.net.broker.health.rules.RecoveryFindings;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.data.JoinMark;
import io.barnabas.net.node.data.PeersFile;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.raft.AddressBook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Turns a stopped node of a rival or excluded history into a node without data in another history, and erases no record. A refusal
 * is an {@link IOException} whose message says what to do instead.
 */
public final class Rejoin implements AutoCloseable {

    private static final String KEPT = "before-rejoin-";

    /** The files of a data directory that belong to one history. A journal without {@code replicas} would be read again. */
    private static final List<String> OF_HISTORY = Stream.concat(
                    Stream.of(
                            "journal",
                            "replicas",
                            "index",
                            "replica-places",
                            "metadata",
                            "metadata-recovered",
                            "first-users.properties"),
                    IdentityFile.namesIn(IdentityFile.Scope.HISTORY))
            .toList();

    private final NodeConfig config;
    private final DataDirectories directories;
    private final RejoinMark mark;
    private final Side side;

    /** The source of the other side's current state. */
    interface Side {
        OtherSide ask() throws IOException;
    }

    /**
     * The changes that an operator confirms.
     *
     * @param formerNode the id in the data directories, which {@code node} replaces
     * @param from the history of the node's data
     * @param to the history that it joins
     * @param members the nodes of that history, which may still include this one
     * @param replicas the replicas that have files
     * @param unreachable the number of replicas in directories that are no longer in {@code log.dirs}
     */
    public record Plan(
            int node,
            int formerNode,
            String from,
            String to,
            List<Integer> members,
            List<String> replicas,
            int unreachable) {}

    /**
     * The things that the node keeps.
     *
     * @param logs the number of set-aside logs
     * @param directories where this run and earlier ones have put the metadata
     */
    public record Kept(int logs, List<String> directories) {}

    Rejoin(NodeConfig config, Side side) throws DataDirectoryException {
        this.config = config;
        this.side = side;
        this.directories = DataDirectories.open(
                config,
                DataDirectory.identityOf(config.metadataDir())
                        .map(DataDirectory.Identity::nodeId)
                        .orElse(config.nodeId()));
        this.mark = new RejoinMark(directories);
    }

    /**
     * Locks the node's data directories until this is closed.
     *
     * @param to a running node of the history that continues
     */
    public static Rejoin open(NodeConfig config, Voter to) throws IOException, DataDirectoryException {
        if (DataDirectory.isInUse(config.metadataDir())) {
            throw new IOException(
                    "node " + config.nodeId() + " is running. Stop it only if it is on the side that you give up; see "
                            + RecoveryFindings.RIVALS_PAGE);
        }
        if (to.nodeId() == config.nodeId()) {
            throw idInUse(to.nodeId(), to.address().toString());
        }
        // The constructor refuses directories that are not formatted.
        String clusterId = DataDirectories.identityOf(config)
                .map(DataDirectory.Identity::clusterId)
                .orElse("");
        return new Rejoin(config, () -> OtherSide.ask(config, clusterId, to));
    }

    /** Asks the other side, and returns what {@link #apply} would do. */
    public Plan plan() throws IOException {
        return plan(side.ask());
    }

    private Plan plan(OtherSide other) throws IOException {
        for (LogDirectoryConfig directory : directories.logDirectories()) {
            if (directory.offline().isPresent()) {
                throw new IOException("log directory " + directory.path()
                        + " is offline, so its replicas cannot be set aside. Nothing was"
                        + " changed. Mount its disk, or remove it from log.dirs if it is permanently lost. The cause: "
                        + directory.offline().get());
            }
        }
        RecoveryEpoch own = RecoveryFiles.of(directories).epoch();
        if (!isRepeated() && needsNoRejoin(own, other.epoch())) {
            throw new IOException("node " + storedId() + " already belongs to the history of nodes "
                    + other.members().keySet() + " (" + other.epoch()
                    + "). Nothing was changed; start the node, or name a node of the other side in --to");
        }
        String address = other.members().get(config.nodeId());
        if (address != null
                && (other.runsOwnId()
                        || !address.equals(config.raft().metadataAddress().toString()))) {
            throw idInUse(config.nodeId(), address);
        }
        return new Plan(
                config.nodeId(),
                storedId(),
                (isRepeated() ? left() : own).toString(),
                other.epoch().toString(),
                other.members().keySet().stream().sorted().toList(),
                WrittenReplica.allIn(directories).stream()
                        .map(WrittenReplica::name)
                        .sorted()
                        .toList(),
                WrittenReplica.unreachableIn(directories).size());
    }

    private static IOException idInUse(int node, String address) {
        return new IOException("the other side already has a node " + node + ", at " + address
                + ". Nothing was changed. Set an unused node.id in this node's settings, and run the command again");
    }

    private int storedId() {
        return directories.metadata().identity().nodeId();
    }

    /** Whether an earlier run was interrupted, or the node has not joined since. */
    private boolean isRepeated() throws IOException {
        return mark.isUnfinished() || mark.left().isPresent() && NodeRecovery.isBlank(directories);
    }

    /** Whether a start would bring the node into a history with its data. */
    private boolean needsNoRejoin(RecoveryEpoch own, RecoveryEpoch other) throws IOException {
        RecoveryEpoch heard = left();
        return heard.claimOn(storedId(), own) != Claim.EXCLUDED
                && (other.equals(heard)
                        || other.claimOn(storedId(), heard) == Claim.CONTINUES
                                && !mark.left().equals(Optional.of(other)));
    }

    /** Returns the history that the node leaves: its own, or a later one that has claimed it. */
    private RecoveryEpoch left() throws IOException {
        if (isRepeated()) {
            return mark.left().orElse(RecoveryEpoch.NONE);
        }
        return RecoveryFiles.of(directories).newest(storedId());
    }

    /** Makes the changes. Asks the other side again first, since the same command may have run there meanwhile. */
    public Kept apply(Plan agreed, Consumer<String> warnings) throws IOException {
        OtherSide other = side.ask();
        if (!plan(other).equals(agreed)) {
            throw new IOException("the other side has just changed. Nothing was changed here; run the command again");
        }
        mark.begin(left());
        try {
            int logs = ReplicaRetirement.retireAll(
                            directories.logDirectories(),
                            directories.metadata().replicaPlaces(),
                            SegmentFiles.direct(),
                            warnings)
                    .size();
            String name = KEPT + System.currentTimeMillis();
            for (Path directory : config.dataDirectories()) {
                moveHistory(directory, directory.resolve(name));
            }
            Files.createDirectories(directories.metadata().metadata());
            if (!NodeRecovery.isBlank(directories)) {
                throw new IOException("some replicas were not set aside");
            }
            prepareToJoin(other);
            Kept kept = new Kept(logs, keptDirectories());
            mark.finish();
            return kept;
        } catch (IOException e) {
            throw new IOException(
                    "the rejoin is unfinished, and the node does not start until you have repeated the command: " + e,
                    e);
        }
    }

    private static void moveHistory(Path directory, Path kept) throws IOException {
        Files.createDirectory(kept);
        for (String name : OF_HISTORY) {
            if (Files.exists(directory.resolve(name))) {
                Utils.atomicMoveWithFallback(directory.resolve(name), kept.resolve(name));
                Utils.flushDir(directory);
            }
        }
    }

    private void prepareToJoin(OtherSide other) throws IOException {
        JoinMark.write(config.metadataDir());
        // Entries of quorum.voters that are new to the book would replace the members' addresses.
        Map<String, String> configured = new HashMap<>();
        config.raft()
                .voters()
                .forEach(voter -> configured.put(
                        Integer.toString(voter.nodeId()), voter.address().toString()));
        Map<String, String> members = new HashMap<>();
        other.members().forEach((node, address) -> members.put(node.toString(), address));
        members.remove(Integer.toString(config.nodeId()));
        new PeersFile(config.metadataDir()).write(new AddressBook(configured, members, Set.of()));
        // A node without an epoch would follow the first recovered node that it meets.
        RecoveryFiles.of(directories).adopt(other.epoch());
        directories.renew(config.nodeId());
    }

    private List<String> keptDirectories() throws IOException {
        try (Stream<Path> entries = Files.list(config.metadataDir())) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith(KEPT))
                    .map(Path::toString)
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void close() {
        directories.close();
    }
}
