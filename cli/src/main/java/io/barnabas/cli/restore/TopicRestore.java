package io.barnabas.cli.restore;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.feature.backup.read.StoredTopic;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.copy.batch.RecordSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.Admin;

/**
 * The steps of a {@link Restoration} for one topic whose records do not come from a backup.
 *
 * @param mark identifies the records, so that only a run with the same ones resumes the copy
 * @param replicationFactor empty for the cluster's default
 * @param partitions the records by partition number
 */
public record TopicRestore(
        String name,
        RestoreMark mark,
        Optional<Short> replicationFactor,
        Map<String, String> settings,
        List<? extends RecordSource> partitions) {

    /** Fails if the topic can be neither created nor resumed. Changes nothing. */
    public void check(ClusterClient cluster, Admin admin, Progress progress) {
        Notes notes = new Notes(progress);
        TargetCluster target = new TargetCluster(cluster, admin, new RestoreBackoff(notes), MetadataLag.USUAL);
        new RestoredTopics(List.of(topic()), request(), target, notes).check();
    }

    /** Creates or resumes the topic, fills it and opens it to clients. Returns how it differs from its source. */
    public Comparison run(ClusterClient cluster, Admin admin, Progress progress) {
        Notes notes = new Notes(progress);
        TargetCluster target = new TargetCluster(cluster, admin, new RestoreBackoff(notes), MetadataLag.USUAL);
        RestoreRequest request = request();
        List<RestorePlan.Topic> topic = List.of(topic());
        RestoredTopics copy = new RestoredTopics(topic, request, target, notes);
        boolean canTier = copy.create(copy.check());
        BackupTallies source = new BackupTallies();
        try (RecordCopy records = new RecordCopy(target, copy::requireSame, notes)) {
            RestoreVerification verification =
                    new RestoreVerification(topic, RestoredPositions.UNMOVED, target, source, notes);
            records.copy(RestorePlan.partitionsOf(topic), source, verification::rangeOf);
            copy.requireSame();
            copy.trim(topic);
            Comparison comparison = verification.compare(topic, request, canTier);
            copy.requireSame();
            copy.open(topic);
            return comparison;
        } catch (CommandFailedException e) {
            notes.progress("the restore did not finish; run the same command to resume it");
            throw e;
        }
    }

    private RestoreRequest request() {
        return new RestoreRequest(
                List.of(name), Optional.empty(), OptionalLong.empty(), Optional.empty(), replicationFactor, settings);
    }

    private RestorePlan.Topic topic() {
        StoredTopic withoutBackup = new StoredTopic(
                new BackupEntry.Topic("", name, partitions.size(), 0, settings, "", Map.of()), Optional.empty());
        return new RestorePlan.Topic(name, withoutBackup, mark, partitions.size(), settings, Map.of(), partitions);
    }
}
