package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.limit.StateLimit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The state machine of one shard of groups, run by the shard's coordinator. Its memory changes at once. The records of
 * a {@link GroupStep} make the change last, and until they are committed no client may see its answers. Not safe for use by
 * several threads at a time.
 *
 * <p>A coordinator that takes over calls {@link #replay} with every record of the shard in any order, then
 * {@link #loaded}; only then requests.
 */
public final class GroupMachine {

    private final Groups groups;
    private final ClassicGroups classic;
    private final ConsumerGroups consumer;
    private final ShareGroups share;
    private final StreamsGroups streams;
    private final OffsetRules offsets;
    private final OffsetExpiry expiry;

    /**
     * Creates a shard without groups.
     *
     * @param randomIds for member ids that the coordinator hands out
     */
    public GroupMachine(Supplier<GroupSettings> settings, CommittedOffsets offsets, Supplier<UUID> randomIds) {
        this.groups = new Groups(settings, offsets, randomIds);
        this.classic = new ClassicGroups(groups);
        this.consumer = new ConsumerGroups(groups);
        this.share = new ShareGroups(groups);
        this.streams = new StreamsGroups(groups);
        this.expiry = new OffsetExpiry(groups);
        this.offsets = new OffsetRules(groups, expiry);
    }

    /** Applies a record of an earlier coordinator. */
    public void replay(GroupRecord.Membership record) {
        switch (record) {
            case GroupRecord.ClassicGroupState state -> classic.replay(state);
            case GroupRecord.GroupRemoved removed -> groups.remove(removed.group());
            case GroupRecord.MembershipRemoved removed -> groups.remove(removed.group());
            case GroupRecord.OfShareGroup value -> share.replay(value);
            case GroupRecord.OfStreamsGroup value -> streams.replay(value);
            default -> consumer.replay(record);
        }
    }

    /** Ends the loading: every member's session begins anew, for no coordinator can have heard of it meanwhile. */
    public GroupStep loaded(long nowMs, MetadataImage image) {
        Turn turn = Turn.at(nowMs, image);
        groups.all().forEach(group -> group.loaded(turn));
        expiry.loaded(nowMs);
        share.startAddedPartitions(true, turn);
        return turn.out().build();
    }

    /**
     * Serves a request.
     *
     * @param ticket identifies the request in {@link GroupStep.Answer}, of this step or of a later one
     */
    public GroupStep handle(GroupRequest request, long ticket, long nowMs, MetadataImage image) {
        Turn turn = Turn.at(nowMs, image);
        switch (request) {
            case GroupRequest.Join join -> classic.join(join, ticket, turn);
            case GroupRequest.Sync sync -> classic.sync(sync, ticket, turn);
            case GroupRequest.Heartbeat heartbeat -> classic.heartbeat(heartbeat, ticket, turn);
            case GroupRequest.Leave leave -> classic.leave(leave, ticket, turn);
            case GroupRequest.DescribeClassic describe -> classic.describe(describe, ticket, turn);
            case GroupRequest.ConsumerHeartbeat heartbeat -> consumer.heartbeat(heartbeat, ticket, turn);
            case GroupRequest.DescribeConsumer describe -> consumer.describe(describe, ticket, turn);
            case GroupRequest.OfShareGroup asked -> share.handle(asked, ticket, turn);
            case GroupRequest.StreamsHeartbeat heartbeat -> streams.heartbeat(heartbeat, ticket, turn);
            case GroupRequest.DescribeStreams describe -> streams.describe(describe, ticket, turn);
            case GroupRequest.CommitOffsets commit -> offsets.commit(commit, ticket, turn);
            case GroupRequest.CommitInTransaction commit -> offsets.commitInTransaction(commit, ticket, turn);
            case GroupRequest.MirrorOffsets mirror -> mirror(mirror, ticket, turn);
            case GroupRequest.ReadOffsets read -> offsets.read(read, ticket, turn);
            case GroupRequest.DeleteOffsets delete -> offsets.delete(delete, ticket, turn);
            case GroupRequest.DeleteGroup delete -> offsets.deleteGroup(delete, ticket, turn);
        }
        return turn.out().build();
    }

    private void mirror(GroupRequest.MirrorOffsets request, long ticket, Turn turn) {
        boolean isMirrored = turn.image()
                .links()
                .withId(request.linkId())
                .filter(link -> link.state() == Link.State.ACTIVE)
                .filter(link -> request.offsets().stream()
                        .allMatch(offset -> link.mirror(offset.topicId()).isPresent()))
                .isPresent();
        if (!isMirrored) {
            turn.fail(ticket, GroupError.FENCED_LEADER_EPOCH, "The link is not currently mirroring these topics.");
        } else if (request.isShare()) {
            List<GroupRequest.SharePosition> positions = request.offsets().stream()
                    .map(to -> new GroupRequest.SharePosition(to.topicId(), to.topic(), to.partition(), to.offset()))
                    .toList();
            share.handle(new GroupRequest.MoveShares(request.group(), positions), ticket, turn);
        } else {
            offsets.mirror(request, ticket, turn);
        }
    }

    /** Offsets do not expire while the time is unknown. */
    public void setTimeKnown(boolean isKnown) {
        expiry.setTimeKnown(isKnown);
    }

    /** Handles what is due: sessions and rebalances that time out, offsets that expire. */
    public GroupStep tick(long nowMs, MetadataImage image) {
        Turn turn = Turn.at(nowMs, image);
        Optional<Deadlines.Deadline> passed = groups.deadlines().nextPassed(nowMs);
        while (passed.isPresent()) {
            Deadlines.Deadline deadline = passed.get();
            groups.find(deadline.group()).ifPresent(group -> group.passed(deadline, turn));
            passed = groups.deadlines().nextPassed(nowMs);
        }
        expiry.check(turn);
        return turn.out().build();
    }

    /** The time at which {@link #tick} has something to do next, in the clock of its argument. */
    public OptionalLong nextTickMs() {
        OptionalLong deadline = groups.deadlines().earliestMs();
        OptionalLong check = expiry.nextCheckMs();
        if (deadline.isEmpty() || check.isEmpty()) {
            return deadline.isEmpty() ? check : deadline;
        }
        return OptionalLong.of(Math.min(deadline.getAsLong(), check.getAsLong()));
    }

    /** Gives the share groups a position in the partitions that were added to their topics. */
    public GroupStep partitionsAdded(long nowMs, MetadataImage image) {
        Turn turn = Turn.at(nowMs, image);
        share.startAddedPartitions(false, turn);
        return turn.out().build();
    }

    /** Removes the committed offsets and the progress in deleted topics. */
    public GroupStep topicsDeleted(Set<String> topics, long nowMs) {
        Turn turn = Turn.at(nowMs, MetadataImage.EMPTY);
        expiry.topicsDeleted(topics, turn);
        share.topicsDeleted(topics, turn);
        return turn.out().build();
    }

    /** Estimates the heap that the groups take. It visits all groups and members. */
    public Map<StateLimit, Long> footprint() {
        return GroupFootprint.of(groups.all());
    }

    /** Estimates the heap for the entries that a request would add. */
    public Map<StateLimit, Long> growth(GroupRequest request) {
        return GroupFootprint.growth(request, groups.find(request.group()));
    }

    /** Counts the groups that begin with a prefix. */
    public int count(String prefix) {
        return groups.count(prefix);
    }

    public boolean isEmpty() {
        return groups.all().isEmpty();
    }

    /** All groups, by id. */
    public List<GroupSummary> list() {
        return groups.all().stream().map(Group::summary).toList();
    }
}
