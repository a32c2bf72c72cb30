package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadQuorumTest {

    private static final Set<Integer> VOTERS = Set.of(1, 2, 3);
    private static final ReadQuorum.Leader LEADER = new ReadQuorum.Leader(1, 5, 5, 100, VOTERS);

    private final ReadQuorum quorum = new ReadQuorum();

    @Test
    void aLeaderNeedsAMajorityOfItsVoters() {
        quorum.addLeader(LEADER);
        quorum.addFollower(4, 1, 5);
        assertThat(quorum.index()).isEmpty();

        quorum.addFollower(2, 1, 4);
        assertThat(quorum.index()).hasValue(100);
    }

    @Test
    void followersProveNothingWithoutTheirLeader() {
        quorum.addFollower(2, 1, 5);
        quorum.addFollower(3, 1, 5);

        assertThat(quorum.index()).isEmpty();
    }

    @Test
    void aDeposedLeaderIsNotConfirmed() {
        quorum.addLeader(LEADER);
        quorum.addFollower(2, 3, 5);
        assertThat(quorum.index()).isEmpty();

        quorum.addLeader(new ReadQuorum.Leader(3, 6, 6, 120, VOTERS));
        assertThat(quorum.index()).hasValue(120);
    }

    @Test
    void aLaterTermOfTheSameLeaderDoesNotConfirmItsEarlierAnswer() {
        quorum.addLeader(LEADER);
        quorum.addFollower(2, 1, 7);

        assertThat(quorum.index()).isEmpty();
    }

    @Test
    void aNewLeaderMustFirstCommitAnEntryOfItsOwn() {
        quorum.addLeader(new ReadQuorum.Leader(1, 5, 4, 90, VOTERS));
        quorum.addFollower(2, 1, 5);

        assertThat(quorum.index()).isEmpty();
    }
}
