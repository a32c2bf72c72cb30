package io.barnabas.cli.restore;

import io.barnabas.cli.restore.rules.Uploads;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.feature.backup.MetadataBackup;
import io.barnabas.net.feature.backup.read.PartitionBackup;
import io.barnabas.net.feature.backup.read.StoredCluster;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The positions that groups get on the restored topics, cut to the offsets that exist.
 *
 * <p>A metadata backup may be newer than the last upload of a partition. A program would then skip inputs whose results are not
 * restored. In that case positions are moved back to those of an earlier backup, of whose records none are missing.
 */
final class RestoredPositions {

    /** The positions of each topic's own backup, if it has one. */
    static final RestoredPositions UNMOVED = new RestoredPositions(Set.of(), Optional.empty());

    /** The number of earlier backups that are tried. With the default interval, positions move back by 20 minutes at most. */
    private static final int EARLIER_BACKUPS = 20;

    /** The number of positions that are held in memory at a time. */
    private static final int PAGE = 50_000;

    /** The ids of the topics that lack records of the newest backup's time. */
    private final Set<String> behind;

    private final Optional<MetadataBackup> earlier;

    private record Key(String group, boolean share, String topic, int partition) {}

    private RestoredPositions(Set<String> behind, Optional<MetadataBackup> earlier) {
        this.behind = behind;
        this.earlier = earlier;
    }

    /** Chooses the backups that positions are taken from, and notes the groups that the choice affects. */
    static RestoredPositions choose(StoredCluster source, List<RestorePlan.Topic> topics, long untilMs, Notes notes)
            throws IOException {
        // A cluster that still runs may delete its backups before the records are copied.
        for (MetadataBackup backup : topics.stream()
                .flatMap(topic -> topic.stored().backup().stream())
                .toList()) {
            backup.download();
        }
        Optional<MetadataBackup> newest = topics.stream()
                .flatMap(topic -> topic.stored().backup().stream())
                .filter(backup -> backup.name().timeMs() <= untilMs)
                .max(Comparator.comparing(MetadataBackup::name));
        Uploads uploads = new Uploads(topics.stream()
                .filter(topic -> !topic.isRegistry())
                .collect(Collectors.toMap(
                        topic -> topic.stored().entry().id(),
                        topic -> topic.backups().stream()
                                .map(PartitionBackup::endOffset)
                                .toList())));
        Set<Uploads.Log> behind = newest.map(backup -> uploads.behind(backup.all(BackupEntry.Topic.class)))
                .orElse(Set.of());
        if (behind.isEmpty() || topics.size() == 1) {
            return UNMOVED;
        }
        Set<Uploads.Log> left = behind;
        Optional<MetadataBackup> best = Optional.empty();
        Optional<MetadataBackup> next = newest;
        for (int tried = 0; tried < EARLIER_BACKUPS && !left.isEmpty() && next.isPresent(); tried++) {
            next = source.backupAt(next.get().name().timeMs() - 1, _ -> {});
            Set<Uploads.Log> still = next.map(
                            backup -> uploads.stillBehind(behind, backup.all(BackupEntry.Topic.class)))
                    .orElse(behind);
            if (still.size() < left.size()) {
                left = still;
                best = next;
            }
        }
        if (best.isPresent()) {
            best.get().download();
        }
        RestoredPositions positions = new RestoredPositions(topicIds(behind), best);
        positions.explain(topics, topicIds(left), notes);
        return positions;
    }

    private static Set<String> topicIds(Set<Uploads.Log> logs) {
        return logs.stream().map(Uploads.Log::topicId).collect(Collectors.toSet());
    }

    /** @param unsafe the ids of the topics that lack records of the chosen backup's time too */
    private void explain(List<RestorePlan.Topic> topics, Set<String> unsafe, Notes notes) {
        Set<String> moved = new TreeSet<>();
        forEachPage(topics, moved::add, _ -> {});
        if (!moved.isEmpty()) {
            notes.add("the newest records of " + names(topics, behind)
                    + " are not in the backup. To keep applications from skipping input whose results are"
                    + " missing, each of these groups is moved back to its offsets as of "
                    + Notes.time(earlier.orElseThrow().name().timeMs())
                    + ", or to the start if it had none, and will read some records again: " + Notes.named(moved));
        }
        Set<String> ahead = new TreeSet<>();
        if (!unsafe.isEmpty()) {
            forEachPage(
                    topics.stream()
                            .filter(topic -> isAnotherThan(topic, unsafe))
                            .toList(),
                    page -> page.keySet().forEach(group -> ahead.add(group.name())));
        }
        if (!ahead.isEmpty()) {
            notes.add("warning: " + names(topics, unsafe)
                    + " is missing records that are older than the restored group offsets. An application"
                    + " that writes there will skip the input for those records unless you move its group"
                    + " back with 'barnabas group reset-offsets'. The groups are: " + Notes.named(ahead));
        }
    }

    private static String names(List<RestorePlan.Topic> topics, Set<String> ids) {
        return Notes.named(topics.stream()
                .filter(topic -> ids.contains(topic.stored().entry().id()))
                .map(RestorePlan.Topic::name)
                .toList());
    }

    /** A topic's own missing records only cut the positions on it. */
    private static boolean isAnotherThan(RestorePlan.Topic topic, Set<String> ids) {
        return ids.size() > (ids.contains(topic.stored().entry().id()) ? 1 : 0);
    }

    /** Visits the groups that have positions on some topics, a page at a time, with those positions as they are to be set. */
    void forEachPage(
            List<RestorePlan.Topic> topics, Consumer<Map<CopiedItem, Map<TopicPartition, GroupPosition>>> visitor) {
        forEachPage(topics, _ -> {}, visitor);
    }

    private void forEachPage(
            List<RestorePlan.Topic> topics,
            Consumer<String> moved,
            Consumer<Map<CopiedItem, Map<TopicPartition, GroupPosition>>> visitor) {
        topics.stream()
                .filter(topic -> topic.stored().backup().isPresent())
                .collect(Collectors.groupingBy(
                        topic -> topic.stored().backup().orElseThrow().name()))
                .values()
                .forEach(described -> {
                    Page page = new Page(described, moved, visitor);
                    described.getFirst().stored().backup().orElseThrow().forEachGroup(page::add);
                    page.flush();
                });
    }

    /** Groups of one backup, which are looked up together in the earlier one. */
    private final class Page {
        private final Map<String, RestorePlan.Topic> byOldName = new HashMap<>();
        private final Consumer<String> moved;
        private final Consumer<Map<CopiedItem, Map<TopicPartition, GroupPosition>>> visitor;
        private final Optional<MetadataBackup> before;
        private final Optional<MetadataBackup.GroupSearch> search;
        private final List<BackupEntry.Group> groups = new ArrayList<>();
        private int size;

        Page(
                List<RestorePlan.Topic> topics,
                Consumer<String> moved,
                Consumer<Map<CopiedItem, Map<TopicPartition, GroupPosition>>> visitor) {
            topics.forEach(topic -> byOldName.put(topic.stored().entry().name(), topic));
            this.moved = moved;
            this.visitor = visitor;
            MetadataBackup own = topics.getFirst().stored().backup().orElseThrow();
            this.before = earlier.filter(backup -> backup.name().compareTo(own.name()) < 0);
            this.search = before.map(MetadataBackup::search);
        }

        void add(BackupEntry.Group group) {
            List<BackupEntry.Position> positions = group.positions().stream()
                    .filter(position -> byOldName.containsKey(position.topic())
                            && position.partition() < topicOf(position).partitions()
                            && position.offset() >= 0)
                    .toList();
            if (!positions.isEmpty() && !RestoredTopics.isOfMarks(group.id())) {
                groups.add(new BackupEntry.Group(group.id(), group.share(), positions));
                size += positions.size();
            }
            if (size >= PAGE) {
                flush();
            }
        }

        private RestorePlan.Topic topicOf(BackupEntry.Position position) {
            return Objects.requireNonNull(byOldName.get(position.topic()));
        }

        void flush() {
            if (!groups.isEmpty()) {
                Map<Key, BackupEntry.Position> old =
                        before.map(this::positionsIn).orElse(Map.of());
                Map<CopiedItem, Map<TopicPartition, GroupPosition>> page = new LinkedHashMap<>();
                for (BackupEntry.Group group : groups) {
                    Map<TopicPartition, GroupPosition> positions =
                            page.computeIfAbsent(CopiedItem.group(group.id(), group.share()), _ -> new HashMap<>());
                    for (BackupEntry.Position one : group.positions()) {
                        positions.put(
                                new TopicPartition(topicOf(one).name(), one.partition()), restored(group, one, old));
                    }
                }
                visitor.accept(page);
            }
            groups.clear();
            size = 0;
        }

        /** Returns the earlier positions of this page's groups, except on other topics that had the same names. */
        private Map<Key, BackupEntry.Position> positionsIn(MetadataBackup backup) {
            Set<String> ids = groups.stream().map(BackupEntry.Group::id).collect(Collectors.toSet());
            Set<String> sameTopics = backup.all(BackupEntry.Topic.class).stream()
                    .filter(old -> Optional.ofNullable(byOldName.get(old.name()))
                            .filter(topic -> topic.stored().entry().id().equals(old.id()))
                            .isPresent())
                    .map(BackupEntry.Topic::name)
                    .collect(Collectors.toSet());
            Map<Key, BackupEntry.Position> positions = new HashMap<>();
            search.orElseThrow()
                    .find(
                            ids,
                            group -> group.positions().stream()
                                    .filter(position -> sameTopics.contains(position.topic()))
                                    .forEach(position -> positions.put(key(group, position), position)));
            return positions;
        }

        private GroupPosition restored(
                BackupEntry.Group group, BackupEntry.Position newest, Map<Key, BackupEntry.Position> old) {
            RestorePlan.Topic topic = topicOf(newest);
            int partition = newest.partition();
            BackupEntry.Position taken = newest;
            if (before.isPresent() && isAnotherThan(topic, behind)) {
                BackupEntry.Position then = old.getOrDefault(
                        key(group, newest), new BackupEntry.Position(newest.topic(), partition, 0, ""));
                if (topic.within(partition, then.offset()) < topic.within(partition, newest.offset())) {
                    moved.accept(group.id());
                    taken = then;
                }
            }
            return new GroupPosition(taken.offset(), taken.metadata())
                    .within(topic.within(partition, 0), topic.within(partition, Long.MAX_VALUE), group.id());
        }
    }

    private static Key key(BackupEntry.Group group, BackupEntry.Position position) {
        return new Key(group.id(), group.share(), position.topic(), position.partition());
    }
}
