package io.barnabas.cli.restore;

import io.barnabas.cli.restore.rules.ClusterChoice;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.feature.backup.read.BackupStore;
import io.barnabas.net.feature.backup.read.StoredCluster;
import io.barnabas.net.feature.backup.read.StoredTopic;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The search for the cluster in a store whose backup is restored. */
final class SourceCluster {

    private SourceCluster() {}

    /**
     * @param target empty in a dry run without a cluster
     * @param verifies whether a backup is only verified. An older directory must then not stand in for an unfinished one
     */
    static StoredCluster find(
            StorageUrl url,
            BackupStore store,
            RestoreRequest request,
            Optional<TargetCluster> target,
            boolean verifies,
            Notes notes)
            throws IOException {
        List<StoredCluster> all = store.clusters();
        if (all.isEmpty()) {
            throw new CommandFailedException(
                    "there is no backup at " + url + "; specify the storage.url of the cluster that wrote it");
        }
        Optional<String> chosen = request.storageId().map(id -> id.replaceFirst("/$", ""));
        if (chosen.isEmpty()) {
            chosen = all.size() == 1
                    ? Optional.of(all.getFirst().id())
                    : choose(store, request, target, verifies, notes);
        }
        for (StoredCluster cluster : all) {
            if (chosen.equals(Optional.of(cluster.id()))) {
                return cluster;
            }
        }
        Optional<String> own = target.flatMap(TargetCluster::storageId);
        StringBuilder choices = new StringBuilder();
        for (StoredCluster cluster : all) {
            choices.append(line(cluster)).append(own.equals(Optional.of(cluster.id())) ? " (this cluster)" : "");
        }
        throw new CommandFailedException(
                chosen.map(id -> url + " has no directory " + id).orElse("several clusters have backups at " + url)
                        + "; choose one:"
                        + choices);
    }

    private static String line(StoredCluster cluster) throws IOException {
        return "\n  --cluster " + cluster.id()
                + (cluster.hasMarker() ? "   cluster id " + cluster.clusterId() : "   no cluster.json") + ", "
                + (cluster.backups().isEmpty()
                        ? "no metadata backup"
                        : "last backup "
                                + Notes.time(cluster.backups().getLast().timeMs()))
                + cluster.ownerNodes().map(nodes -> ", last used from " + nodes).orElse("");
    }

    private static Optional<String> choose(
            BackupStore store, RestoreRequest request, Optional<TargetCluster> target, boolean verifies, Notes notes)
            throws IOException {
        Optional<StoredCluster> own = target.flatMap(TargetCluster::storageId)
                .flatMap(id -> store.clusters().stream()
                        .filter(cluster -> cluster.id().equals(id))
                        .findFirst());
        List<String> names = request.newName().map(List::of).orElse(request.names());
        Set<String> resumed = target.stream()
                .flatMap(cluster ->
                        cluster.settingsOf(name -> names.isEmpty() || names.contains(name)).values().stream())
                .flatMap(settings -> Follows.of(settings).restore().stream())
                .map(RestoreMark::storageId)
                .collect(Collectors.toSet());
        long untilMs = request.untilMs().orElse(Long.MAX_VALUE);
        Set<String> complete = new TreeSet<>();
        Set<String> originals = new HashSet<>();
        for (StoredCluster cluster : store.clusters()) {
            Optional<List<RestoreMark>> marks = request.isWholeCluster()
                    ? marksOfCluster(cluster, untilMs)
                    : marksOfTopics(cluster, request.topics(), untilMs);
            if (verifies
                    ? request.isWholeCluster() || marks.isPresent()
                    : marks.filter(List::isEmpty).isPresent()) {
                complete.add(cluster.id());
            }
            if (own.equals(Optional.of(cluster))) {
                marks.ifPresent(unfinished -> unfinished.forEach(mark -> originals.add(mark.storageId())));
            }
        }
        Set<String> preferred = resumed.isEmpty() ? originals : resumed;
        Optional<String> chosen = ClusterChoice.of(
                store.clusters().stream()
                        .map(cluster -> new ClusterChoice.Candidate(
                                cluster.id(),
                                // At an earlier time, the topic belonged to the cluster that this one was restored or
                                // forked from.
                                own.equals(Optional.of(cluster))
                                        && (request.isWholeCluster()
                                                || cluster.created().toEpochMilli() <= untilMs),
                                preferred.contains(cluster.id()),
                                complete.contains(cluster.id()),
                                own.filter(ours -> ranBeside(cluster, ours)).isPresent()))
                        .toList(),
                request.isWholeCluster());
        chosen.ifPresent(complete::remove);
        if (chosen.isPresent() && !request.isWholeCluster() && !complete.isEmpty()) {
            notes.add("using the backup of " + chosen.get() + "; other clusters also have backups with that name: "
                    + Notes.named(complete.stream().map(id -> "--cluster " + id).toList()));
        }
        return chosen;
    }

    /** Returns the marks of a cluster that is itself an unfinished restore, none for another, and empty if it has uploaded nothing. */
    private static Optional<List<RestoreMark>> marksOfCluster(StoredCluster cluster, long untilMs) throws IOException {
        if (cluster.backups().isEmpty() && cluster.topicNames().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(cluster.backupAt(untilMs, _ -> {}).stream()
                .filter(backup -> TopicSearch.isUnfinishedCluster(cluster, backup))
                .flatMap(backup -> backup.all(BackupEntry.Topic.class).stream())
                .flatMap(topic -> StoredTopic.markOf(topic).stream())
                .toList());
    }

    /** Returns the marks of the wanted topics of which a cluster has only an unfinished copy; empty when it never had one of them. */
    private static Optional<List<RestoreMark>> marksOfTopics(StoredCluster cluster, List<String> topics, long untilMs)
            throws IOException {
        List<RestoreMark> marks = new ArrayList<>();
        for (String wanted : topics) {
            String name = wanted.split("/", -1)[0];
            // A topic whose objects are lost still belongs to this cluster, and another cluster's must not stand in for
            // it.
            List<String> directories = Stream.concat(
                            cluster.directoriesOf(name).stream(),
                            cluster.describedAt(name, untilMs).map(BackupEntry.Topic::directory).stream())
                    .filter(directory -> directory.startsWith(StorageLayout.TOPICS + wanted))
                    .toList();
            if (directories.isEmpty()) {
                return Optional.empty();
            }
            if (wanted.equals(name)) {
                cluster.topic(directories, untilMs, TopicSearch::isUnfinishedCopy, _ -> {})
                        .unfinishedRestore()
                        .ifPresent(marks::add);
            }
        }
        return Optional.of(marks);
    }

    /** Whether a cluster has written a backup since another got its directory, so that the other has not replaced it. */
    private static boolean ranBeside(StoredCluster cluster, StoredCluster other) {
        return !cluster.equals(other)
                && !cluster.backups().isEmpty()
                && cluster.backups().getLast().timeMs() > other.created().toEpochMilli();
    }
}
