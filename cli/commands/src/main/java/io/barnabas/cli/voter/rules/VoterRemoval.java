package io.barnabas.cli.voter.rules;

import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The removal of a node's vote, for the dry run and the question: Kafka's request has no way to only validate it.
 *
 * @param live the nodes that are not fenced
 */
public record VoterRemoval(int node, List<Integer> voters, Set<Integer> live) {

    /** Returns why the quorum would refuse, in its words. */
    public Optional<String> validationError() {
        if (!voters.contains(node)) {
            return Optional.of("node " + node + " is not a voter of the metadata quorum");
        }
        List<Integer> left = left();
        return tolerated(left) < 0
                ? Optional.of("without node " + node + " the voters would be " + left + ", of which only "
                        + left.stream().filter(live::contains).toList()
                        + " are live, which is not a majority. Start or add voters first")
                : Optional.empty();
    }

    /** Returns a sentence with the voters that stay, and the failures that they tolerate. */
    public String consequence() {
        int tolerated = tolerated(left());
        return "This leaves the metadata quorum with the voters " + left() + ". It then "
                + (tolerated == 0
                        ? "stops if one more of them fails"
                        : "tolerates " + Words.count(tolerated, "more failure"))
                + "; it currently tolerates " + Math.max(0, tolerated(voters)) + ".";
    }

    private List<Integer> left() {
        return voters.stream().filter(voter -> voter != node).toList();
    }

    /** Returns the number of live voters beyond a majority. */
    private int tolerated(List<Integer> members) {
        return (int) members.stream().filter(live::contains).count() - (members.size() / 2 + 1);
    }
}
