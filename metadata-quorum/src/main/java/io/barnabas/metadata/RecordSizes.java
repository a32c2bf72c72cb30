package io.barnabas.metadata;

import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest.Protocol;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Estimates how many bytes records take in a command, well enough to keep commands far below the size that Raft carries. */
public final class RecordSizes {

    /** Numbers, ids and lengths of one record, rounded up. */
    private static final int FIXED = 64;

    private static final int NUMBER = 5;

    private RecordSizes() {}

    public static int of(GroupRecord record) {
        int size = FIXED + record.group().length();
        return switch (record) {
            case GroupRecord.CommittedOffset r ->
                size + r.topic().length() + r.metadata().length();
            case GroupRecord.ClassicGroupState r ->
                size
                        + r.members().stream()
                                .mapToInt(member -> FIXED
                                        + member.memberId().length()
                                        + member.clientId().length()
                                        + member.clientHost().length()
                                        + protocols(member.protocols())
                                        + member.assignment().size())
                                .sum();
            case GroupRecord.ConsumerMemberState r ->
                size
                        + FIXED
                        + r.clientId().length()
                        + r.clientHost().length()
                        + names(r.subscribedTopics())
                        + r.classic().map(side -> protocols(side.protocols())).orElse(0);
            case GroupRecord.TargetAssignment r -> size + FIXED + partitions(r.partitions());
            case GroupRecord.CurrentAssignment r -> size + FIXED + partitions(r.assigned()) + partitions(r.revoking());
            case GroupRecord.ResolvedRegex r -> size + r.regex().length() + names(r.topics());
            case GroupRecord.ConsumerGroupState r -> size;
            case GroupRecord.OffsetRemoved r -> size + r.topic().length();
            case GroupRecord.ConsumerMemberRemoved r -> size + r.memberId().length();
            case GroupRecord.RegexRemoved r -> size + r.regex().length();
            case GroupRecord.MembershipRemoved r -> size;
            case GroupRecord.GroupRemoved r -> size;
            case GroupRecord.StreamsGroupState r ->
                size + r.shutdownBy().orElse("").length();
            case GroupRecord.StreamsTopology r -> size + (int) r.topology().size();
            case GroupRecord.StreamsMemberState r ->
                size
                        + r.memberId().length()
                        + (int) r.client().size()
                        + tasks(r.target())
                        + 3 * (tasks(r.current().assigned()) + tasks(r.current().revoking()));
            case GroupRecord.StreamsMemberRemoved r -> size + r.memberId().length();
            case GroupRecord.ShareGroupState r ->
                size + names(r.firstPartitions().keySet());
            case GroupRecord.ShareMemberState r ->
                size + FIXED + r.clientId().length() + r.clientHost().length() + names(r.subscribedTopics());
            case GroupRecord.ShareMemberRemoved r -> size + r.memberId().length();
            case GroupRecord.ShareHolder r -> size + r.topic().length();
            case GroupRecord.ShareHolderRemoved r -> size + r.topic().length();
            case GroupRecord.ShareChanges r ->
                size + r.topic().length() + 6 * NUMBER * r.runs().size();
            case GroupRecord.ShareProgress r ->
                size + r.topic().length() + 2 * NUMBER * r.runs().size();
        };
    }

    public static int of(TransactionRecord record) {
        int size = FIXED + record.transactionalId().length();
        return switch (record) {
            case TransactionRecord.State r -> size + FIXED;
            case TransactionRecord.PartitionsAdded r ->
                size + FIXED * r.partitions().size();
            case TransactionRecord.GroupAdded r -> size + r.group().length();
            case TransactionRecord.OffsetPending r -> size + of(r.offset());
            case TransactionRecord.OffsetsDecided r -> size + r.group().length();
            case TransactionRecord.Forgotten r -> size;
        };
    }

    private static int protocols(List<Protocol> protocols) {
        return protocols.stream()
                .mapToInt(protocol ->
                        NUMBER + protocol.name().length() + protocol.metadata().size())
                .sum();
    }

    private static int names(Collection<String> names) {
        return names.stream().mapToInt(name -> NUMBER + name.length()).sum();
    }

    private static int tasks(Map<TaskRole, Set<Integer>> tasks) {
        return partitions(tasks)
                + names(tasks.keySet().stream().map(TaskRole::subtopology).toList());
    }

    private static int partitions(Map<?, Set<Integer>> partitions) {
        return partitions.values().stream()
                .mapToInt(numbers -> FIXED + NUMBER * numbers.size())
                .sum();
    }
}
