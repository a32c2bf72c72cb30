package io.barnabas.metadata.rules.group;

import java.util.Optional;
import java.util.Set;

/**
 * The share groups of a shard (KIP-932). A share group never changes its kind, since its progress is of no use to
 * others.
 */
final class ShareGroups {

    private final Groups groups;

    ShareGroups(Groups groups) {
        this.groups = groups;
    }

    void replay(GroupRecord.OfShareGroup record) {
        find(record.group()).orElseGet(() -> create(record.group())).apply(record);
    }

    private Optional<ShareGroup> find(String id) {
        return groups.find(id).filter(ShareGroup.class::isInstance).map(ShareGroup.class::cast);
    }

    private ShareGroup create(String id) {
        ShareGroup created = new ShareGroup(groups, id);
        groups.put(created);
        return created;
    }

    void handle(GroupRequest.OfShareGroup request, long ticket, Turn turn) {
        if (request instanceof GroupRequest.ShareHeartbeat heartbeat
                && ShareGroup.joins(heartbeat)
                && heartbeat.subscribedTopics().isEmpty()) {
            turn.fail(ticket, GroupError.INVALID_REQUEST, "A member that joins must send its subscription.");
            return;
        }
        Optional<ShareGroup> found = find(request.group());
        boolean creates = request instanceof GroupRequest.MoveShares
                || request instanceof GroupRequest.ShareHeartbeat heartbeat && ShareGroup.joins(heartbeat);
        if (found.isEmpty() && (!creates || groups.find(request.group()).isPresent())) {
            turn.fail(
                    ticket,
                    GroupError.GROUP_ID_NOT_FOUND,
                    groups.find(request.group()).isPresent()
                            ? "Group " + request.group() + " is not a share group."
                            : "There is no share group " + request.group() + ".");
            return;
        }
        ShareGroup group = found.orElseGet(() -> {
            ShareGroup created = create(request.group());
            created.begin(turn);
            return created;
        });
        switch (request) {
            case GroupRequest.ShareHeartbeat heartbeat -> group.heartbeat(heartbeat, ticket, turn);
            case GroupRequest.DescribeShare describe -> turn.answer(ticket, group.description());
            case GroupRequest.TakeShare take -> group.progress().take(take, ticket, turn);
            case GroupRequest.WriteShare write -> group.progress().write(write, ticket, turn);
            case GroupRequest.ReadShares read -> group.progress().read(ticket, turn);
            case GroupRequest.MoveShares move -> group.progress().move(move, ticket, turn);
            case GroupRequest.ForgetShares forget -> group.progress().forget(forget, ticket, turn);
        }
    }

    /** Removes the progress in topics that were deleted just now. */
    void topicsDeleted(Set<String> topics, Turn turn) {
        for (Group group : groups.all()) {
            if (group instanceof ShareGroup share) {
                share.progress().forget(topics, turn);
            }
        }
    }

    void startAddedPartitions(boolean isStoreCurrent, Turn turn) {
        for (Group group : groups.all()) {
            if (group instanceof ShareGroup share) {
                share.progress().startAddedPartitions(isStoreCurrent, turn);
            }
        }
    }
}
