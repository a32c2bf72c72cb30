package io.barnabas.cli.restore;

import io.barnabas.cli.compare.ReadProgress;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.RecordTally;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The checks of a {@link Restoration} without its changes. Where a real run would stop, a dry run notes the reason and goes on, so
 * that the report on the backup is complete.
 *
 * @param target empty when no cluster is asked
 */
record DryRun(RestorePlan plan, RestoreRequest request, Optional<TargetCluster> target, Notes notes) {

    /**
     * Returns the dry run against the cluster that has answered, unless that is the original of a whole cluster. It cannot be
     * the target of its own restore, and this is how its backup is watched.
     */
    static DryRun of(RestorePlan plan, RestoreRequest request, Optional<TargetCluster> answered, Notes notes) {
        if (isOnOriginal(plan, answered)) {
            notes.add("only the backup was checked, because the cluster at "
                    + answered.get().cluster().bootstrap() + " wrote it; a real restore requires an empty cluster");
            return new DryRun(plan, request, Optional.empty(), notes);
        }
        return new DryRun(plan, request, answered, notes);
    }

    /** Whether a whole cluster's backup is checked against the cluster that wrote it. */
    static boolean isOnOriginal(RestorePlan plan, Optional<TargetCluster> answered) {
        return plan.cluster().isPresent()
                && answered.filter(cluster -> isOriginal(cluster, plan)).isPresent();
    }

    private static boolean isOriginal(TargetCluster cluster, RestorePlan plan) {
        Map<String, Uuid> ids = cluster.topicIds();
        return plan.topics().stream()
                .anyMatch(
                        topic -> ids.containsKey(topic.name()) && topic.stored().hasId(ids.get(topic.name())));
    }

    /** @param readsRecords whether the records are downloaded and checked, and not only the sizes of their objects */
    Restoration.Done run(boolean readsRecords) {
        check(plan::requireReadable);
        int failures = notes.failures().size();
        target.ifPresent(this::askCluster);
        if (notes.failures().size() > failures) {
            notes.progress("--backup-only checks the backup without contacting a cluster");
        }
        RestoredRetention.extensions(plan.topics(), request, plan::setting, notes);
        Comparison schemas = readsRecords ? readRecords() : new Comparison(List.of());
        Set<String> groups = new HashSet<>();
        plan.positions().forEachPage(plan.topics(), page -> page.keySet().forEach(group -> groups.add(group.name())));
        target.ifPresent(cluster -> check(() -> new RestoredGroups(cluster, request, notes).requireIdle(groups)));
        long bytes = RestorePlan.partitionsOf(plan.topics()).stream()
                .mapToLong(partition -> partition.backup().bytesFrom(0))
                .sum();
        return new Restoration.Done(groups.size(), true, bytes, Duration.ZERO, schemas);
    }

    private void check(Runnable step) {
        try {
            step.run();
        } catch (CommandFailedException e) {
            e.rethrowUnlessRefusal();
            notes.failed("a real restore would be rejected: " + e.getMessage());
        }
    }

    private void askCluster(TargetCluster cluster) {
        check(() -> {
            RestoredTopics topics = new RestoredTopics(plan.topics(), request, cluster, notes);
            topics.noteChanges(
                    topics.check(), plan.cluster().isPresent() && plan.root().isPresent());
        });
        plan.cluster()
                .map(backup -> new RestoredSettings(backup, cluster, notes, true))
                .ifPresent(settings -> {
                    check(settings::beginHistory);
                    check(() -> settings.storageUrl(plan.root()));
                    check(settings::settings);
                    check(settings::users);
                    check(settings::quotas);
                    check(settings::acls);
                });
    }

    private Comparison readRecords() {
        BackupTallies records = new BackupTallies();
        List<RestorePlan.Partition> partitions = RestorePlan.partitionsOf(plan.topics());
        long offsets =
                partitions.stream().mapToLong(RestorePlan.Partition::offsets).sum();
        records.read(
                partitions.stream()
                        .collect(Collectors.toMap(
                                partition -> partition,
                                partition -> new RecordTally.Range(
                                        partition.backup().startOffset(),
                                        partition.backup().endOffset(),
                                        false))),
                new ReadProgress(notes.progress(), "Reading the backup", offsets));
        plan.topics().forEach(topic -> checkBatchSizes(topic, records));
        RestoredSchemaIds ids = new RestoredSchemaIds(plan, records.schemaIds(), notes);
        if (target.isEmpty()) {
            ids.noteUnknownIds();
        }
        return target.map(cluster -> ids.protect(cluster, Optional.empty())).orElse(new Comparison(List.of()));
    }

    private void checkBatchSizes(RestorePlan.Topic topic, BackupTallies records) {
        String key = TopicConfig.MAX_MESSAGE_BYTES_CONFIG;
        if (target.isEmpty() && !topic.inForce().containsKey(key)) {
            return;
        }
        for (RestorePlan.Partition partition : RestorePlan.partitionsOf(List.of(topic))) {
            int largest = records.of(partition.id()).largestBatch();
            if (largest > Integer.parseInt(plan.setting(topic, key))) {
                notes.failed("a real restore would be rejected: " + PartitionRef.name(partition.id())
                        + " has a batch of " + largest + " bytes, more than " + key + " allows; add --config " + key
                        + "=" + largest);
            }
        }
    }
}
