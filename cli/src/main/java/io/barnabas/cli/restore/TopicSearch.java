package io.barnabas.cli.restore;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.feature.backup.MetadataBackup;
import io.barnabas.net.feature.backup.read.OpenReaders;
import io.barnabas.net.feature.backup.read.StoredCluster;
import io.barnabas.net.feature.backup.read.StoredTopic;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * The search for topics in a cluster's directory. The metadata backups and the topics' directories are checked against each other,
 * so that a part that is missing on one side is reported, and is not taken for a topic that never existed.
 */
record TopicSearch(StoredCluster source, long untilMs, Notes notes) {

    /** Whether a backup is that of a cluster which a restore from another one was still filling. */
    static boolean isUnfinishedCluster(StoredCluster cluster, MetadataBackup backup) {
        List<BackupEntry.Topic> topics = backup.all(BackupEntry.Topic.class);
        return !topics.isEmpty()
                && topics.stream()
                        .allMatch(topic -> StoredTopic.markOf(topic)
                                .filter(mark -> !mark.storageId().equals(cluster.id()))
                                .isPresent());
    }

    static boolean isUnfinishedCopy(BackupEntry.Topic topic) {
        return StoredTopic.markOf(topic).isPresent();
    }

    private void skipped(String why) {
        notes.failed(why
                + ", so another metadata backup is used; its topics, settings and group offsets may be out of date");
    }

    /** Returns the metadata backup from which a whole cluster is restored. */
    MetadataBackup clusterBackup() throws IOException {
        List<BackupName> all = source.backups();
        MetadataBackup backup = source.backupAt(untilMs, this::skipped)
                .orElseThrow(() -> new CommandFailedException(
                        !all.isEmpty() && all.getFirst().timeMs() > untilMs
                                ? "the oldest metadata backup is from "
                                        + Notes.time(all.getFirst().timeMs())
                                        + "; use --topic to restore individual topics as of an earlier time"
                                : source.id() + " has no intact metadata backup; use --topic to restore individual"
                                        + " topics without one"));
        if (isUnfinishedCluster(source, backup)) {
            RestoreMark mark = StoredTopic.markOf(
                            backup.all(BackupEntry.Topic.class).getFirst())
                    .orElseThrow();
            throw new CommandFailedException(
                    source.id() + " is the backup of an unfinished restore and is missing records; restore the original"
                            + " with " + mark.options() + ", or individual topics with --topic");
        }
        return backup;
    }

    /** Returns the topics of a whole cluster: those of its backup, and those that were created and uploaded after it. */
    List<StoredTopic> all(MetadataBackup backup) throws IOException {
        List<StoredTopic> topics = new ArrayList<>();
        backup.all(BackupEntry.Topic.class).forEach(topic -> topics.add(new StoredTopic(topic, Optional.of(backup))));
        for (String directory : untilMs == Long.MAX_VALUE ? uploadedAfter(backup) : List.<String>of()) {
            StoredTopic later = source.topic(List.of(directory), untilMs, _ -> false, _ -> {});
            String name = later.entry().name();
            if (later.backup().isPresent()) {
                // An earlier backup has it and the newest does not, so it was deleted.
                continue;
            }
            if (topics.stream().anyMatch(topic -> topic.entry().name().equals(name))) {
                notes.failed("the remote storage has records of " + name
                        + " that are newer than the last metadata backup and are not restored: the topic was"
                        + " re-created or became tiered. Restore them with " + option(directory) + " --as NEW");
            } else {
                undescribed(name);
                topics.add(later);
            }
        }
        topics.forEach(this::noteUnfinished);
        return topics;
    }

    private List<String> uploadedAfter(MetadataBackup backup) throws IOException {
        Set<String> described = backup.all(BackupEntry.Topic.class).stream()
                .map(BackupEntry.Topic::directory)
                .collect(Collectors.toSet());
        return Workers.run(
                        OpenReaders.MOST,
                        source.topicNames().stream()
                                .<Callable<List<String>>>map(name ->
                                        () -> source.directoriesOf(name, described).stream()
                                                .filter(directory -> source.writtenMs(directory)
                                                                > backup.name().timeMs()
                                                        && !source.isDeleted(directory))
                                                .toList())
                                .toList(),
                        () -> notes.progress("listing the topics"))
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the topic that {@code --topic} names. */
    StoredTopic find(String wanted) throws IOException {
        String name = wanted.split("/", -1)[0];
        boolean hasId = !wanted.equals(name);
        List<String> all = source.directoriesOf(name);
        Optional<BackupEntry.Topic> lost = source.describedAt(name, untilMs)
                .filter(topic -> !hasId && !all.contains(topic.directory()) && !isUnfinishedCopy(topic));
        if (lost.isPresent()) {
            long offsets = lost.get().highWatermarks().values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            throw new CommandFailedException("the records of topic '" + name
                    + "' are lost or purged: the metadata backup has"
                    + " the topic" + (offsets > 0 ? " with " + offsets + " offsets" : "") + ", but " + source.id() + "/"
                    + lost.get().directory() + " has no objects. If the store is a copy, complete it"
                    + (all.isEmpty() ? "" : ". Other topics have had this name: " + choices(all)));
        }
        if (all.isEmpty()) {
            List<String> names = source.topicNames();
            throw new CommandFailedException(source.id() + " has no records of a topic '" + name
                    + "': it was not tiered, or was purged. Available topics: "
                    + (names.isEmpty() ? "none" : Notes.named(names)));
        }
        List<String> matching = all.stream()
                .filter(directory -> directory.startsWith(StorageLayout.TOPICS + wanted))
                .toList();
        if (matching.isEmpty()) {
            throw new CommandFailedException("there is no " + wanted + ", only " + choices(all));
        }
        StoredTopic topic = source.topic(matching, untilMs, TopicSearch::isUnfinishedCopy, this::skipped);
        if (!hasId && topic.unfinishedRestore().isPresent()) {
            throw new CommandFailedException(unfinished(topic) + "; "
                    + option(topic.entry().directory()) + " restores the records that it contains");
        }
        noteUnfinished(topic);
        if (topic.backup().isEmpty()) {
            undescribed(name);
        }
        topic.backup()
                .filter(backup -> backup.name().timeMs() > untilMs)
                .ifPresent(later -> notes.add("no metadata backup up to " + Notes.time(untilMs) + " contains " + name
                        + ", so its settings and groups are taken from the backup of "
                        + Notes.time(later.name().timeMs())));
        if (matching.size() > 1) {
            notes.add("there are other backups with the name " + name + ": "
                    + choices(all.stream()
                            .filter(directory -> !directory.equals(topic.entry().directory()))
                            .toList()));
        }
        return topic;
    }

    /** Returns the schedule topic that a topic had at the time of its backup; never that of another topic of the same name. */
    Optional<StoredTopic> scheduleOf(StoredTopic target) {
        String name = ScheduleNames.nameFor(target.entry().name());
        Optional<StoredTopic> schedule = target.backup().stream()
                .flatMap(backup -> backup.all(BackupEntry.Topic.class).stream())
                .filter(topic -> topic.name().equals(name) && ScheduleNames.isSchedule(name, topic.settings()))
                .findFirst()
                .map(topic -> new StoredTopic(topic, target.backup(), target.hasEnded()));
        schedule.ifPresent(this::noteUnfinished);
        return schedule;
    }

    private void undescribed(String name) {
        notes.failed("no metadata backup describes " + name + ", so its settings and groups are not known"
                + (name.equals(RestorePlan.SCHEMAS) ? "" : "; it gets retention.ms=-1"));
    }

    private void noteUnfinished(StoredTopic topic) {
        if (topic.isUploaded() && topic.unfinishedRestore().isPresent()) {
            notes.failed(unfinished(topic));
        }
    }

    private String unfinished(StoredTopic topic) {
        RestoreMark mark = topic.unfinishedRestore().orElseThrow();
        return "topic '" + topic.entry().name() + "' in " + source.id()
                + " is an unfinished restore and may be missing records. Restore the original with " + mark.options()
                + (mark.topic().startsWith(StorageLayout.TOPICS) ? " " + option(mark.topic()) : "");
    }

    static String option(String directory) {
        return "--topic " + directory.substring(StorageLayout.TOPICS.length(), directory.length() - 1);
    }

    private String choices(List<String> directories) {
        return Notes.named(directories.stream()
                .map(directory -> {
                    long writtenMs = source.writtenMs(directory);
                    return option(directory) + (writtenMs > 0 ? " (last uploaded " + Notes.time(writtenMs) + ")" : "");
                })
                .toList());
    }
}
