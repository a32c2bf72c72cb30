package io.barnabas.metadata.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds an index that covers all that was committed before a read began, from answers that the voters gave afterwards (Raft
 * thesis, section 6.4). It is the leader's commit index, once a majority has shown that no later leader has committed anything:
 * one of that majority would have an entry of the later term.
 */
public final class ReadQuorum {

    private final Map<Integer, Voter> answers = new HashMap<>();
    private @Nullable Leader leader;

    /**
     * The answer of a leader.
     *
     * @param commitTerm the term of the entry at the commit index. A new leader does not know yet what was committed before it.
     * @param voters the voters of its configuration, which must not be a joint one
     */
    public record Leader(int nodeId, long term, long commitTerm, long commitIndex, Set<Integer> voters) {}

    private record Voter(int leaderId, long lastTerm) {}

    public void addLeader(Leader answer) {
        if (leader == null || answer.term() > leader.term()) {
            leader = answer;
        }
        answers.put(answer.nodeId(), new Voter(answer.nodeId(), answer.term()));
    }

    /** Adds a node that follows a leader, with the term of its last entry. */
    public void addFollower(int nodeId, int leaderId, long lastTerm) {
        answers.put(nodeId, new Voter(leaderId, lastTerm));
    }

    /** Returns the index that the reader has to apply; empty if the answers do not prove one. */
    public OptionalLong index() {
        Leader known = leader;
        if (known == null || known.commitTerm() != known.term()) {
            return OptionalLong.empty();
        }
        long confirming = known.voters().stream()
                .map(answers::get)
                .filter(voter ->
                        voter != null && voter.leaderId() == known.nodeId() && voter.lastTerm() <= known.term())
                .count();
        return 2 * confirming > known.voters().size() ? OptionalLong.of(known.commitIndex()) : OptionalLong.empty();
    }
}
