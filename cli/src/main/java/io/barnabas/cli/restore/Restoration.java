package io.barnabas.cli.restore;

import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Difference;
import io.barnabas.net.feature.backup.MetadataBackup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.TopicConfig;

/** The steps that carry a plan out. Each may be repeated, so a run that was stopped goes on when it is started again. */
final class Restoration {

    private Restoration() {}

    /**
     * The result of a run.
     *
     * @param groups the groups whose positions it has set
     * @param hasAcls whether the cluster has taken the backup's ACLs
     * @param bytes the records that it has sent while {@code copying}
     * @param comparison the differences between the backup and the cluster
     */
    record Done(int groups, boolean hasAcls, long bytes, Duration copying, Comparison comparison) {}

    static Done run(RestorePlan plan, RestoreRequest request, TargetCluster target, Notes notes) {
        plan.requireReadable();
        RestoredTopics topics = new RestoredTopics(plan.topics(), request, target, notes);
        List<RestorePlan.Topic> unfinished = topics.check();
        Optional<RestoredSettings> cluster =
                plan.cluster().map(backup -> new RestoredSettings(backup, target, notes, false));
        cluster.ifPresent(settings -> {
            settings.beginHistory();
            settings.storageUrl(plan.root());
            settings.settings();
        });
        boolean canTier = topics.create(unfinished);
        BackupTallies source = new BackupTallies();
        try (RecordCopy records = new RecordCopy(target, topics::requireSame, notes)) {
            RestoreVerification verification =
                    new RestoreVerification(plan.topics(), plan.positions(), target, source, notes);
            RestoredRetention.extensions(unfinished, request, verification::setting, notes)
                    .forEach((name, ms) -> target.set(
                            Copies.resource(name), Map.of(TopicConfig.RETENTION_MS_CONFIG, ms.toString()), false));
            long begunNs = System.nanoTime();
            long bytes = records.copy(RestorePlan.partitionsOf(unfinished), source, verification::rangeOf);
            Duration copying = Duration.ofNanos(System.nanoTime() - begunNs);
            topics.requireSame();
            topics.trim(unfinished);
            if (cluster.isEmpty()) {
                queueSettings(plan, unfinished, target, notes);
            }
            RestoredGroups positions = new RestoredGroups(target, request, notes);
            int groups = positions.set(plan.positions(), unfinished).size();
            List<Difference> differences = new ArrayList<>(positions
                    .explained(verification.compare(unfinished, request, canTier))
                    .differences());
            topics.requireSame();
            differences.addAll(new RestoredSchemaIds(plan, source.schemaIds(), notes)
                    .protect(target, Optional.of(records))
                    .differences());
            cluster.ifPresent(RestoredSettings::users);
            topics.open(unfinished);
            cluster.ifPresent(RestoredSettings::quotas);
            cluster.ifPresent(RestoredSettings::spaces);
            boolean hasAcls = cluster.isPresent() && cluster.get().acls();
            if (hasAcls) {
                topics.forgetMarks();
            }
            return new Done(groups, hasAcls, bytes, copying, new Comparison(differences));
        } catch (CommandFailedException e) {
            notes.progress("the restore did not finish; run the same command to resume it");
            throw e;
        }
    }

    /** Comes before the positions, which create the groups. */
    private static void queueSettings(
            RestorePlan plan, List<RestorePlan.Topic> topics, TargetCluster target, Notes notes) {
        Map<MetadataBackup, List<RestorePlan.Topic>> byBackup = topics.stream()
                .filter(topic -> topic.stored().backup().isPresent())
                .collect(Collectors.groupingBy(
                        topic -> topic.stored().backup().orElseThrow(),
                        () -> new TreeMap<>(
                                Comparator.comparing(MetadataBackup::name).reversed()),
                        Collectors.toList()));
        byBackup.forEach((backup, described) -> {
            Set<String> queues = new HashSet<>();
            plan.positions()
                    .forEachPage(
                            described,
                            page -> page.keySet().stream()
                                    .filter(group -> group.kind() == CopiedItem.Kind.SHARE_GROUP)
                                    .forEach(group -> queues.add(group.name())));
            new RestoredSettings(backup, target, notes, false).queues(queues);
        });
    }
}
