package io.barnabas.metadata.rules.group;

import java.util.Optional;
import java.util.OptionalInt;

/** The fields that heartbeats of consumer groups and Streams groups have in common. */
interface MemberHeartbeat {

    String group();

    String memberId();

    int memberEpoch();

    Optional<String> groupInstanceId();

    Optional<String> rack();

    OptionalInt rebalanceTimeoutMs();

    /** Returns what is wrong with these fields; empty when they are valid. */
    default Optional<String> validationError() {
        if (group().isBlank()) {
            return Optional.of("the group id is empty");
        } else if (groupInstanceId().filter(String::isEmpty).isPresent()) {
            return Optional.of("the group instance id is empty");
        } else if (rack().filter(String::isEmpty).isPresent()) {
            return Optional.of("the rack is empty");
        } else if (memberEpoch() < MemberAssignment.LEFT_FOR_NOW) {
            return Optional.of(memberEpoch() + " is not a valid member epoch");
        } else if (memberEpoch() != 0 && memberId().isEmpty()) {
            return Optional.of("only a member that joins may have no member id");
        } else if (memberEpoch() == MemberAssignment.LEFT_FOR_NOW
                && groupInstanceId().isEmpty()) {
            return Optional.of("member epoch -2 is for static members, which have a group instance id");
        } else if (memberEpoch() == 0 && rebalanceTimeoutMs().isEmpty()) {
            return Optional.of("a member that joins must send its rebalance timeout");
        }
        return Optional.empty();
    }
}
