package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.Group.Refused;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The checks of a sender's ids and epoch in a consumer group or a Streams group. Each returns why the request is refused,
 * or nothing.
 *
 * @param member the member with the sender's member id
 * @param namesake the member with the sender's instance id
 */
record MemberFencing<K>(
        String group,
        String memberId,
        Optional<String> instanceId,
        Optional<? extends Member<K>> member,
        Optional<? extends Member<K>> namesake) {

    /** A member, as far as the checks need it. */
    interface Member<K> {
        String id();

        MemberAssignment<K> assignment();

        /** Whether the member still speaks the classic protocol. */
        default boolean isClassic() {
            return false;
        }

        /** Whether the member is a static one that has stopped and will be back. */
        default boolean isAway() {
            return assignment().epoch() == MemberAssignment.LEFT_FOR_NOW;
        }
    }

    Optional<Refused> join(int size, int maxSize) {
        if (namesake.isPresent() && !mayReplace(namesake.get())) {
            return refused(
                    GroupError.UNRELEASED_INSTANCE_ID,
                    "Instance id " + instanceId.orElseThrow() + " is in use by member "
                            + namesake.get().id() + ".");
        } else if (member.isEmpty() && namesake.isEmpty() && size >= maxSize) {
            return refused(
                    GroupError.GROUP_MAX_SIZE_REACHED,
                    "Group " + group + " is full: it may have at most " + maxSize + " members.");
        }
        return Optional.empty();
    }

    /** Whether an instance id is free: its holder has left for now, or speaks the classic protocol, which cannot say so. */
    private boolean mayReplace(Member<K> holder) {
        return holder.id().equals(memberId) || holder.isAway() || holder.isClassic();
    }

    /** Checks that the sender is a member, and the holder of the instance id that it names. */
    Optional<Refused> identity() {
        if (instanceId.isPresent() && namesake.isEmpty()) {
            return refused(
                    GroupError.UNKNOWN_MEMBER_ID,
                    "Group " + group + " has no member with instance id " + instanceId.get() + ".");
        } else if (namesake.isPresent() && !namesake.get().id().equals(memberId)) {
            return refused(
                    GroupError.FENCED_INSTANCE_ID,
                    "Member " + namesake.get().id() + " has replaced " + memberId + " with instance id "
                            + instanceId.orElseThrow() + ".");
        }
        return member.isPresent()
                ? Optional.empty()
                : refused(
                        GroupError.UNKNOWN_MEMBER_ID,
                        "Member " + memberId + " is not a member of group " + group + ".");
    }

    Optional<Refused> heartbeat(int epoch, Optional<Map<K, Set<Integer>>> owned) {
        return identity()
                .or(() -> epoch == current().epoch() || missedAnswer(epoch, owned)
                        ? Optional.empty()
                        : refused(
                                GroupError.FENCED_MEMBER_EPOCH,
                                notAt(epoch) + " It must release all partitions and join again."));
    }

    /** Whether the answer with the newer epoch may have been lost. A member that owns no more than is assigned does no harm. */
    private boolean missedAnswer(int epoch, Optional<Map<K, Set<Integer>>> owned) {
        return epoch == current().previousEpoch()
                && !member.orElseThrow().isAway()
                && owned.isPresent()
                && PartitionSets.without(owned.get(), current().assigned()).isEmpty();
    }

    /**
     * Checks a commit. An earlier epoch will do for partitions that the member has had since then (KIP-1251): its epoch may
     * have moved on with answers that it has not seen.
     *
     * @param keys gives the keys under which an offset's partition may be assigned
     */
    Optional<Refused> commit(
            GroupRequest.CommitOffsets request, Function<GroupRequest.OffsetToCommit, Stream<K>> keys) {
        if (member.isEmpty()) {
            return identity();
        } else if (!request.knowsEpochs() && !member.get().isClassic()) {
            return refused(GroupError.UNSUPPORTED_VERSION, "Members with an epoch need version 9 of OffsetCommit.");
        }
        int epoch = request.generationOrEpoch();
        boolean heldSince = epoch < current().epoch()
                && request.offsets().stream()
                        .allMatch(offset ->
                                keys.apply(offset).anyMatch(key -> current().heldAt(epoch, key, offset.partition())));
        return heldSince ? Optional.empty() : stale(epoch);
    }

    /** Checks a request for offsets, which clients outside the group may send too. */
    Optional<Refused> read(int epoch) {
        return epoch < 0 && memberId.isEmpty() ? Optional.empty() : identity().or(() -> stale(epoch));
    }

    private Optional<Refused> stale(int epoch) {
        GroupError error =
                member.orElseThrow().isClassic() ? GroupError.ILLEGAL_GENERATION : GroupError.STALE_MEMBER_EPOCH;
        return epoch == current().epoch() ? Optional.empty() : refused(error, notAt(epoch));
    }

    private MemberAssignment<K> current() {
        return member.orElseThrow().assignment();
    }

    private String notAt(int epoch) {
        return "Member " + memberId + " is at epoch " + current().epoch() + ", not at " + epoch + ".";
    }

    private static Optional<Refused> refused(GroupError error, String message) {
        return Optional.of(new Refused(error, message));
    }
}
