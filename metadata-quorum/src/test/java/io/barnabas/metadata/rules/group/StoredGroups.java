package io.barnabas.metadata.rules.group;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Keeps the newest value of every key in memory, as the store of a node does on disk. */
final class StoredGroups implements CommittedOffsets {

    private final List<GroupRecord> deciding = new ArrayList<>();
    private final Map<String, Map<List<Object>, GroupRecord>> byGroup = new TreeMap<>();

    void apply(GroupRecord record) {
        Map<List<Object>, GroupRecord> group = byGroup.computeIfAbsent(record.group(), id -> new LinkedHashMap<>());
        switch (record) {
            case GroupRecord.ClassicGroupState state -> group.put(List.of("classic"), state);
            case GroupRecord.ConsumerGroupState state -> group.put(List.of("consumer"), state);
            case GroupRecord.ConsumerMemberState state -> group.put(List.of("member", state.memberId()), state);
            case GroupRecord.TargetAssignment target -> group.put(List.of("target", target.memberId()), target);
            case GroupRecord.CurrentAssignment current -> group.put(List.of("current", current.memberId()), current);
            case GroupRecord.ResolvedRegex regex -> group.put(List.of("regex", regex.regex()), regex);
            case GroupRecord.CommittedOffset offset -> group.put(key(offset.topic(), offset.partition()), offset);
            case GroupRecord.OffsetRemoved removed -> group.remove(key(removed.topic(), removed.partition()));
            case GroupRecord.ConsumerMemberRemoved removed -> {
                group.remove(List.of("member", removed.memberId()));
                group.remove(List.of("target", removed.memberId()));
                group.remove(List.of("current", removed.memberId()));
            }
            case GroupRecord.RegexRemoved removed -> group.remove(List.of("regex", removed.regex()));
            case GroupRecord.MembershipRemoved removed ->
                group.values().removeIf(value -> !(value instanceof GroupRecord.CommittedOffset));
            case GroupRecord.GroupRemoved removed -> byGroup.remove(removed.group());
            case GroupRecord.StreamsGroupState r -> group.put(List.of("streams"), r);
            case GroupRecord.StreamsTopology r -> group.put(List.of("topology"), r);
            case GroupRecord.StreamsMemberState r -> group.put(List.of("thread", r.memberId()), r);
            case GroupRecord.StreamsMemberRemoved r -> group.remove(List.of("thread", r.memberId()));
            case GroupRecord.ShareGroupState state -> group.put(List.of("share"), state);
            case GroupRecord.ShareMemberState state -> group.put(List.of("sharer", state.memberId()), state);
            case GroupRecord.ShareMemberRemoved removed -> group.remove(List.of("sharer", removed.memberId()));
            case GroupRecord.ShareHolder holder ->
                group.put(List.of("holder", holder.topic(), holder.partition()), holder);
            case GroupRecord.ShareHolderRemoved removed -> {
                group.remove(List.of("holder", removed.topic(), removed.partition()));
                group.remove(List.of("progress", removed.topic(), removed.partition()));
            }
            case GroupRecord.ShareChanges changes ->
                group.compute(
                        List.of("progress", changes.topic(), changes.partition()),
                        (_, before) -> ProgressChanges.apply((GroupRecord.ShareProgress) before, changes.runs()));
            case GroupRecord.ShareProgress progress ->
                group.put(List.of("progress", progress.topic(), progress.partition()), progress);
        }
    }

    /** What a coordinator loads. */
    List<GroupRecord.Membership> memberships() {
        List<GroupRecord.Membership> memberships = new ArrayList<>();
        for (Map<List<Object>, GroupRecord> group : byGroup.values()) {
            for (GroupRecord record : group.values()) {
                if (record instanceof GroupRecord.Membership membership) {
                    memberships.add(membership);
                }
            }
        }
        return memberships;
    }

    @Override
    public List<GroupRecord.CommittedOffset> offsets(String group) {
        return byGroup.getOrDefault(group, Map.of()).values().stream()
                .filter(GroupRecord.CommittedOffset.class::isInstance)
                .map(GroupRecord.CommittedOffset.class::cast)
                .toList();
    }

    @Override
    public Optional<GroupRecord.CommittedOffset> offset(String group, String topic, int partition) {
        return Optional.ofNullable((GroupRecord.CommittedOffset)
                byGroup.getOrDefault(group, Map.of()).get(key(topic, partition)));
    }

    @Override
    public List<GroupRecord.ShareProgress> progress(String group) {
        return byGroup.getOrDefault(group, Map.of()).values().stream()
                .filter(GroupRecord.ShareProgress.class::isInstance)
                .map(GroupRecord.ShareProgress.class::cast)
                .toList();
    }

    @Override
    public Optional<GroupRecord.ShareProgress> progress(String group, String topic, int partition) {
        return Optional.ofNullable((GroupRecord.ShareProgress)
                byGroup.getOrDefault(group, Map.of()).get(List.of("progress", topic, partition)));
    }

    /** Has a transaction commit an offset just before the pending ones are next read. */
    void decideAtNextRead(GroupRecord.CommittedOffset offset) {
        deciding.add(offset);
    }

    /** No transaction is under way afterwards. */
    @Override
    public Set<GroupResponse.TopicPartition> pending(String group) {
        deciding.forEach(this::apply);
        deciding.clear();
        return Set.of();
    }

    private static List<Object> key(String topic, int partition) {
        return List.of("offset", topic, partition);
    }
}
