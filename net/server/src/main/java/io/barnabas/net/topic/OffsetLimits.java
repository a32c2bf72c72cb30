package io.barnabas.net.topic;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Gatherers;
import org.apache.kafka.common.TopicPartition;

/**
 * Lowers the offsets of groups and queues that have read further than a shortened log goes. New records get the offsets of the
 * removed ones, and those groups would skip them.
 */
public record OffsetLimits(MetadataQuorum quorum) {

    private static final int RECORDS_AT_ONCE = 500;

    /** An offset of a group that was lowered. */
    public record Lowered(String group, String topic, int partition, long from, long to) {}

    /**
     * Lowers all offsets that are above the end of their partition.
     *
     * @throws ExecutionException when the offsets were not written
     */
    public List<Lowered> lowerTo(Map<TopicPartition, Long> ends) throws InterruptedException, ExecutionException {
        GroupRecords store = quorum.groupRecords();
        List<Lowered> changes = new ArrayList<>();
        for (int shard = 0; shard < GroupShards.COUNT; shard++) {
            List<GroupRecord> records = new ArrayList<>();
            for (String group : store.groupsWithPositions(shard)) {
                for (GroupRecord.CommittedOffset offset : store.offsets(group)) {
                    Long end = ends.get(new TopicPartition(offset.topic(), offset.partition()));
                    if (end != null
                            && offset.offset() > end
                            && quorum.image().topic(offset.topicId()).isPresent()) {
                        records.add(offset.movedTo(end));
                        changes.add(new Lowered(group, offset.topic(), offset.partition(), offset.offset(), end));
                    }
                }
                for (GroupRecord.ShareProgress progress : store.progress(group)) {
                    Long end = ends.get(new TopicPartition(progress.topic(), progress.partition()));
                    if (end != null && progress.endOffset() > end) {
                        records.add(progress.upTo(end));
                        changes.add(
                                new Lowered(group, progress.topic(), progress.partition(), progress.endOffset(), end));
                    }
                }
            }
            for (List<GroupRecord> some : records.stream()
                    .gather(Gatherers.windowFixed(RECORDS_AT_ONCE))
                    .toList()) {
                write(shard, some);
            }
        }
        return changes;
    }

    private void write(int shard, List<GroupRecord> records) throws InterruptedException, ExecutionException {
        MetadataImage image = quorum.image();
        CommandResult result = quorum.propose(
                        new MetadataCommand.AppendGroupRecords(List.of(new MetadataCommand.ShardRecords(
                                shard, image.coordinators().get(shard).epoch(), records))))
                .get();
        if (!(result instanceof CommandResult.Accepted accepted
                && accepted.reply().equals(new CommandReply.GroupRecordsAppended(List.of())))) {
            throw new ExecutionException(new IOException("the coordinator of some groups has changed"));
        }
    }
}
