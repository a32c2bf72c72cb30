package io.barnabas.net.feature.loss.rules;

import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.message.LossMessages.Move;
import io.barnabas.net.admin.message.LossMessages.Preview;
import io.barnabas.net.admin.message.LossMessages.Space;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.apache.kafka.common.TopicPartition;

/**
 * Predicts what a topic loses with its records.
 *
 * @param space the nodes that have replicas; empty for those that have not answered
 */
public record RecordLosses(
        String topic, Cuts cuts, SortedMap<Integer, Optional<Space>> space, Readers readers, Copies copies) {

    /** @param others the offsets in the partitions that are not selected; empty if they are not known */
    public Preview ofTrim(OptionalLong others) {
        List<TopicPartition> losing = cuts.selected().stream()
                .filter(one -> !(cuts.known().get(one) instanceof Cut cut) || cut.offset() > cut.start())
                .toList();
        if (losing.isEmpty()) {
            return new Preview(null, false, List.of("There are no such records, so nothing is deleted."), moves(true));
        }
        List<String> sentences = new ArrayList<>();
        sentences.add("This deletes " + deleted("records") + " of " + Cuts.names(losing) + ".");
        if (others.isPresent() && cuts.unknown().isEmpty()) {
            sentences.add("The topic keeps "
                    + Cuts.records(others.getAsLong() + cuts.sum(cut -> cut.end() - cut.offset())) + ".");
        }
        return complete(sentences, true);
    }

    /**
     * @param hasSchedule whether records for delayed delivery are deleted too
     * @param isKept whether the replicas stay on the disks for now
     */
    public Preview ofDeletion(boolean hasSchedule, boolean isKept) {
        List<String> sentences = new ArrayList<>();
        sentences.add("This deletes topic " + topic + " with "
                + Words.count(cuts.selected().size(), "partition") + " and " + deleted("all its records")
                + ", its settings, and the offsets that groups have committed for it.");
        if (hasSchedule) {
            sentences.add(ScheduleNames.WAITING_RECORDS_LOST);
        }
        if (topic.equals(TopicNames.SCHEMAS)) {
            sentences.add("This topic holds the schema registry. All schemas are lost.");
        }
        if (isKept) {
            sentences.add("For a day, 'barnabas topic undelete " + topic
                    + "' brings it back. Its files are erased after that day, or when a disk begins to fill up.");
        }
        return complete(sentences, false);
    }

    /** Continues the sentence about a setting. Retention and compaction free space later, and in amounts of their own. */
    public Preview ofExpiry(boolean hasTargets) {
        List<String> sentences = new ArrayList<>();
        if (hasTargets && !cuts.known().isEmpty()) {
            sentences.add("That is up to " + cuts.sum(cut -> cut.offset() - cut.start()) + " of the "
                    + Words.count(cuts.sum(cut -> cut.end() - cut.start()), "record") + " that the topic has now.");
        }
        return complete(sentences, false);
    }

    /** A part must not look like the whole. */
    private String deleted(String ifUnknown) {
        return cuts.offsetsBelow().stream().mapToObj(Cuts::records).findFirst().orElse(ifUnknown);
    }

    private Preview complete(List<String> sentences, boolean hasNewStarts) {
        cuts.omission().ifPresent(sentences::add);
        sentences.addAll(SpaceRule.sentences(topic, space));
        sentences.addAll(readers.sentences());
        sentences.addAll(copies.sentences());
        return new Preview(null, true, sentences, moves(hasNewStarts));
    }

    private List<Move> moves(boolean hasNewStarts) {
        return cuts.selected().stream()
                .filter(_ -> hasNewStarts)
                .map(one -> cuts.known().get(one) instanceof Cut cut
                        ? new Move(topic, one.partition(), cut.start(), cut.offset())
                        : new Move(topic, one.partition(), null, null))
                .toList();
    }
}
