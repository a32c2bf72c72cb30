package io.barnabas.net.node.recovery;

import io.barnabas.metadata.StoredMetadata;
import io.barnabas.metadata.rules.OffsetRewind;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.QuorumRecoveryRules.Fate;
import io.barnabas.metadata.rules.QuorumSurvey;
import io.barnabas.metadata.rules.QuorumSurvey.Answer;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.objectstore.OwnerWatch;
import io.barnabas.net.feature.backup.BackupComparison;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.data.PeersFile;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.raft.CallerWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the recovery of the metadata quorum on a stopped survivor, and replaces its metadata. The node's next start finishes
 * the recovery. A refusal is an {@link IOException} whose message says what to do instead.
 */
public final class QuorumRecovery implements AutoCloseable {

    /** The feature level that a recovered cluster has at least. */
    public static final int FEATURE_LEVEL = FeatureLevels.PREVIOUS;

    private final NodeConfig config;
    private final DataDirectories directories;
    private final RecoveryEpoch epoch;
    private final StoredMetadata metadata;
    private final SurvivorSearch search;
    private final CallerWatch callers;
    private final Set<Integer> declaredLost;
    private OwnerWatch storageOwner = OwnerWatch.UNKNOWN;
    private final boolean isCopy;

    private QuorumRecovery(NodeConfig config, DataDirectories directories, Set<Integer> declaredLost, boolean isCopy)
            throws IOException {
        this.config = config;
        this.declaredLost = Set.copyOf(declaredLost);
        this.isCopy = isCopy;
        this.directories = directories;
        this.epoch = NodeRecovery.settle(directories);
        Path storage = directories.metadata().metadata();
        if (!StoredMetadata.exists(storage)) {
            throw noMetadata(storage);
        }
        this.metadata = StoredMetadata.read(storage, RaftSettings.metadata(config.raft()));
        if (metadata.image().node(config.nodeId()).isEmpty()) {
            throw noMetadata(storage);
        }
        this.search =
                new SurvivorSearch(config, directories.metadata().identity().clusterId(), epoch);
        this.callers = search.listen();
    }

    private static IOException noMetadata(Path storage) {
        return new IOException(
                storage + " contains no metadata of a cluster that includes this node. Run the command on a node"
                        + " whose disks are intact; if there is none, see docs/operate/back-up.md#restore-a-cluster");
    }

    /**
     * Locks the node's data directories until this is closed, and reads its metadata.
     *
     * @param declaredLost nodes that count as lost when they do not answer, even if a process is at their address
     * @param isCopy whether the only voter was restored from a copy, so that the newest changes and records are lost
     */
    public static QuorumRecovery open(NodeConfig config, Set<Integer> declaredLost, boolean isCopy)
            throws IOException, DataDirectoryException, InterruptedException {
        if (DataDirectory.isInUse(config.metadataDir())) {
            throw new IOException(refusalOfRunningNode(config));
        }
        OldData.find(config).requireNoOlderNode();
        DataDirectories directories = DataDirectories.open(config);
        try {
            return new QuorumRecovery(config, directories, declaredLost, isCopy);
        } catch (IOException | RuntimeException e) {
            directories.close();
            throw e;
        }
    }

    /** An operator should not stop a node only to learn that its quorum works. */
    private static String refusalOfRunningNode(NodeConfig config)
            throws IOException, DataDirectoryException, InterruptedException {
        String clusterId = DataDirectories.identityOf(config).orElseThrow().clusterId();
        RecoveryEpoch epoch = new RecoveryFiles(DataDirectory.metadataIn(config.metadataDir()), List.of()).epoch();
        Map<Integer, String> self =
                Map.of(config.nodeId(), config.raft().metadataAddress().toString());
        return QuorumSurvey.leaderObjection(new SurvivorSearch(config, clusterId, epoch)
                        .ask(List.of(self))
                        .answers())
                .orElse("node " + config.nodeId()
                        + " is running. Stop it with SIGTERM or its service manager, leave all other surviving"
                        + " nodes running, and run the command again");
    }

    /** Asks all known nodes, and returns what a recovery would do. Changes nothing. */
    public RecoveryPlan plan() throws IOException, InterruptedException {
        QuorumSurvey survey = survey(search.ask(addresses(), callers));
        storageOwner = OwnerWatch.beforeRecovery(metadata.image(), System.currentTimeMillis());
        BackupComparison backup = BackupComparison.of(metadata.image(), metadata.lastTerm());
        return plan(
                survey,
                rewind(survey),
                storageOwner.warning().map(backup::withFirstNote).orElse(backup));
    }

    /** Returns the places where nodes may be, the most likely first. */
    private List<Map<Integer, String>> addresses() throws IOException {
        Map<Integer, String> registered = new HashMap<>();
        metadata.image().nodes().forEach((id, node) -> registered.put(id, node.metadataAddress()));
        Map<Integer, String> configured = new HashMap<>();
        config.raft()
                .voters()
                .forEach(voter -> configured.put(voter.nodeId(), voter.address().toString()));
        Map<Integer, String> reached = new HashMap<>(metadata.members());
        new PeersFile(config.metadataDir())
                .read()
                .members()
                .forEach((node, address) -> reached.put(Integer.valueOf(node), address));
        List<Map<Integer, String>> all = List.of(registered, configured, reached);
        all.forEach(addresses -> addresses.remove(config.nodeId()));
        return all;
    }

    private QuorumSurvey survey(SurvivorSearch.Result found) throws IOException {
        SortedMap<Integer, Answer> answers = new TreeMap<>(found.answers());
        answers.put(config.nodeId(), new Answer.Holds(metadata.lastTerm(), metadata.lastIndex(), Optional.empty()));
        QuorumSurvey survey = new QuorumSurvey(config.nodeId(), metadata.voters(), metadata.formerVoters(), answers);
        Optional<String> objection = objection(survey);
        if (objection.isPresent()) {
            throw new IOException(objection.get() + whoKnowsLeader(found));
        }
        requireClearAnswers(answers);
        return survey;
    }

    /** A copy of a node remembers the original's nodes, whatever its settings say. The address shows whose leader was found. */
    private static String whoKnowsLeader(SurvivorSearch.Result found) {
        return found.answers().entrySet().stream()
                .filter(answer -> answer.getValue() instanceof Answer.Holds holds
                        && holds.leader().isPresent())
                .findFirst()
                .map(answer -> ". Node " + answer.getKey() + " at "
                        + found.addresses().get(answer.getKey())
                        + " has reported that leader. To rehearse on a copy, cut the copy off from that address")
                .orElse("");
    }

    private Optional<String> objection(QuorumSurvey survey) {
        if (isRepeated()) {
            return QuorumSurvey.leaderObjection(survey.answers());
        }
        return isCopy ? survey.objectionToCopy() : survey.objection();
    }

    /** Returns the new history. If its plan has no room for the lost nodes, they count as rivals when they return. */
    private RecoveryEpoch nextEpoch(Set<Integer> survivors, Set<Integer> lost) throws IOException {
        return Stream.of(lost, Set.<Integer>of())
                .map(excluded -> epoch.next(System.currentTimeMillis(), new SecureRandom(), survivors, excluded))
                .filter(next -> next.text().length() <= RecoveryEpoch.MAX_LENGTH)
                .findFirst()
                .orElseThrow(() -> new IOException("the ids of the " + survivors.size()
                        + " surviving nodes have too many gaps to be listed in a recovery. Nothing was changed"));
    }

    /** A cluster that works looks lost to a survivor whose certificate has expired, and the recovery would stop it for good. */
    private void requireClearAnswers(SortedMap<Integer, Answer> answers) throws IOException {
        List<String> nodes = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        answers.forEach((node, answer) -> {
            if (answer instanceof Answer.Silent(String reason, boolean mayRun)
                    && mayRun
                    && !declaredLost.contains(node)) {
                nodes.add(node.toString());
                reasons.add(reason);
            }
        });
        if (!nodes.isEmpty()) {
            throw new IOException("some nodes do not respond but may still be running: " + String.join("; ", reasons)
                    + ". Nothing was changed. Check those nodes, and check this node's certificate if TLS fails."
                    + " If they are permanently lost, stop them, or add --lost " + String.join(",", nodes));
        }
    }

    /** Until its recovery is finished this node is the only voter, and no other log can be ahead of its own. */
    private boolean isRepeated() {
        return RecoveryState.of(metadata.image()).progress().finishingNode() == config.nodeId()
                && metadata.voters().equals(Set.of(config.nodeId()));
    }

    private RecoveryPlan plan(QuorumSurvey survey, OffsetRewind rewind, BackupComparison backup) throws IOException {
        SortedSet<Integer> withoutMetadata = survey.survivors();
        withoutMetadata.removeAll(survey.holders());
        SortedMap<Integer, String> shutOut = new TreeMap<>();
        survey.answers().forEach((node, answer) -> {
            if (answer instanceof Answer.Silent(String reason, boolean _)) {
                shutOut.put(node, reason);
            }
        });
        MetadataImage image = metadata.image();
        return new RecoveryPlan(
                image.clusterId(),
                metadata.lastIndex(),
                image.topics().size(),
                image.featureLevel(),
                isRepeated(),
                directories.logDirectories().stream()
                        .flatMap(directory -> directory.offline().stream())
                        .toList(),
                new RecoveryPlan.Nodes(
                        config.nodeId(), new TreeSet<>(metadata.voters()), survey.holders(), withoutMetadata, shutOut),
                partitions(image, survey.holders()),
                RecoveryPlan.Groups.of(rewind),
                backup);
    }

    /** The log of an unfinished recovery has no earlier offsets, and its first attempt has rewound the groups. */
    private OffsetRewind rewind(QuorumSurvey survey) {
        return RecoveryState.of(metadata.image()).isUnfinished()
                ? OffsetRewind.NONE
                : metadata.offsetRewind(survey.holders(), config.log().lagTime());
    }

    private RecoveryPlan.Partitions partitions(MetadataImage image, Set<Integer> survivors) throws IOException {
        List<WrittenReplica> files = WrittenReplica.allIn(directories);
        Set<UUID> onDisk = files.stream().map(WrittenReplica::partitionId).collect(Collectors.toSet());
        Set<UUID> unreachable = WrittenReplica.unreachableIn(directories);
        Set<Integer> others = new TreeSet<>(survivors);
        others.remove(config.nodeId());
        Map<UUID, Set<Integer>> incomplete = RecoveryState.of(image).progress().incomplete();
        Map<UUID, Set<Integer>> salvaged = RecoveryState.of(image).progress().salvaged();
        int complete = 0;
        List<String> minority = new ArrayList<>();
        List<String> withoutReplica = new ArrayList<>();
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                UUID id = PartitionIds.of(topic.id(), partition.partition());
                Fate fate = QuorumRecoveryRules.fate(partition, unreachable.contains(id) ? others : survivors);
                String name = topic.name() + ":" + partition.partition();
                if (salvaged.getOrDefault(topic.id(), Set.of()).contains(partition.partition())) {
                    withoutReplica.add(name);
                } else if (fate == Fate.COMPLETE
                        && !isCopy
                        && !incomplete.getOrDefault(topic.id(), Set.of()).contains(partition.partition())) {
                    complete++;
                } else if (fate != Fate.NO_REPLICA || onDisk.contains(id)) {
                    minority.add(name);
                } else {
                    withoutReplica.add(name);
                }
            }
        }
        List<String> unknown = files.stream()
                .filter(replica -> image.partitionOf(replica.partitionId()).isEmpty())
                .map(WrittenReplica::name)
                .sorted()
                .toList();
        return new RecoveryPlan.Partitions(complete, minority, withoutReplica, unknown);
    }

    /**
     * Replaces the node's metadata. Asks all nodes again first, since the operator may have taken a long time to agree.
     *
     * @return the directory in which the old metadata is kept
     */
    public Path apply(RecoveryPlan agreed) throws IOException, InterruptedException {
        SurvivorSearch.Result found = search.ask(addresses(), callers);
        QuorumSurvey survey = survey(found);
        OffsetRewind rewind = rewind(survey);
        RecoveryPlan.Nodes nodes = plan(survey, rewind, agreed.backup()).nodes();
        if (!nodes.survivors().equals(agreed.nodes().survivors())
                || !nodes.withoutMetadata().equals(agreed.nodes().withoutMetadata())) {
            throw new IOException("the set of responding nodes has just changed to " + survey.survivors()
                    + ". Nothing was changed; run the command again");
        }
        Map<Integer, String> addresses = new HashMap<>(found.addresses());
        addresses.put(config.nodeId(), config.raft().metadataAddress().toString());
        search.catchUp(only(addresses, survey.survivors()));
        MetadataImage recovered = QuorumRecoveryRules.recover(
                metadata.image(),
                config.nodeId(),
                only(addresses, survey.survivors()),
                only(addresses, nodes.shutOut().keySet()),
                metadata.lastIndex() + QuorumRecoveryRules.SKIPPED_INDEXES,
                new SecureRandom().nextLong());
        recovered = storageOwner.appliedTo(QuorumRecoveryRules.withRewind(recovered, rewind), metadata.lastIndex());
        if (isCopy) {
            recovered = QuorumRecoveryRules.withRepairs(recovered);
        }

        RecoveryFiles files = RecoveryFiles.of(directories);
        RecoveryEpoch next =
                nextEpoch(survey.survivors(), agreed.nodes().shutOut().keySet());
        Path draft = files.newDraft();
        metadata.writeRecovered(draft, recovered, rewind, config.nodeId(), only(addresses, survey.holders()));
        // An earlier release must not open the directory from now on: it would not know the epoch.
        directories.metadata().follow(recovered);
        files.commit(draft, next);
        return files.keptStorage(next);
    }

    private static Map<Integer, String> only(Map<Integer, String> addresses, Set<Integer> nodes) {
        Map<Integer, String> some = new TreeMap<>(addresses);
        some.keySet().retainAll(nodes);
        return some;
    }

    @Override
    public void close() {
        callers.close();
        directories.close();
    }
}
