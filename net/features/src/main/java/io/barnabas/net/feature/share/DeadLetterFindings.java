package io.barnabas.net.feature.share;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.StuckLetters;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.NodeReport;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports records that a share group has given up, and that cannot be written to its dead letter topic. */
final class DeadLetterFindings {

    private DeadLetterFindings() {}

    static List<Finding> of(Map<Integer, NodeReport> reports) {
        return new TreeMap<>(reports)
                .entrySet().stream()
                        .flatMap(report ->
                                report.getValue().deadLetters().stream().map(stuck -> finding(report.getKey(), stuck)))
                        .toList();
    }

    /** Reports the holds from the metadata, since they also apply while no leader reports their letters. */
    static List<Finding> ofHolds(MetadataImage image) {
        List<String> topics = StuckLetters.all(image).stream()
                .flatMap(hold -> image.topic(hold.topicId()).stream())
                .map(TopicInfo::name)
                .distinct()
                .sorted()
                .toList();
        if (topics.isEmpty()) {
            return List.of();
        }
        return List.of(new Finding(
                Severity.WARNING,
                Finding.Kind.DEAD_LETTERS_UNWRITTEN,
                "Retention and compaction are paused for " + Words.count(topics.size(), "topic")
                        + " with unwritten dead letters, which can fill the disks: " + Words.some(topics) + ".",
                "They resume when the letters are written, or when you give them up by deleting the group or unsetting its"
                        + " errors.deadletterqueue.topic.name. To free space before that, delete the records before the first letter with 'barnabas partition trim'."
                        + " For a mirror topic, act at its source",
                List.of(),
                StuckLetters.all(image).stream()
                        .flatMap(hold ->
                                image
                                        .topic(hold.topicId())
                                        .map(topic -> topic.name() + ":" + hold.partition())
                                        .stream())
                        .sorted()
                        .toList()));
    }

    private static Finding finding(int node, DeadLetterCondition stuck) {
        String partition = stuck.topic() + ":" + stuck.partition();
        return new Finding(
                Severity.WARNING,
                Finding.Kind.DEAD_LETTERS_UNWRITTEN,
                Words.count(stuck.records(), "dead letter") + " of group " + Controls.line(stuck.group())
                        + " cannot be written to "
                        + stuck.destination() + ", starting with offset " + stuck.offset() + " of " + partition + ": "
                        + stuck.reason().replaceFirst("\\.$", "") + ".",
                "Writing is retried. Fix the cause, or set the group's"
                        + " errors.deadletterqueue.copy.record.enable to false for dead letters without content",
                List.of(node),
                List.of(partition));
    }
}
