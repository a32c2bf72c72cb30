package io.barnabas.metadata.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The answers of all known nodes to a survivor that is about to recover the metadata quorum, and whether it may.
 *
 * @param self the survivor, whose own answer is among the others
 * @param voters the voters in the survivor's newest configuration
 * @param formerVoters during a change of the voters those before it, else empty
 */
public record QuorumSurvey(
        int self, Set<Integer> voters, Set<Integer> formerVoters, SortedMap<Integer, Answer> answers) {

    private static final Comparator<Answer.Holds> BY_LOG =
            Comparator.comparingLong(Answer.Holds::term).thenComparingLong(Answer.Holds::index);

    /** The answer of one node. */
    public sealed interface Answer {

        /**
         * The node does not run, cannot be reached, or refuses the survivor.
         *
         * @param mayRun whether a process is at its address: a frozen one, or one with which TLS fails
         */
        record Silent(String reason, boolean mayRun) implements Answer {}

        /** The node runs and has no metadata. */
        record Empty() implements Answer {}

        /**
         * The node has a log that ends with this entry.
         *
         * @param leader the node itself if it leads, or a leader from which it has just heard
         */
        record Holds(long term, long index, Optional<Integer> leader) implements Answer {}
    }

    /** The nodes that answer. */
    public SortedSet<Integer> survivors() {
        return nodes(answer -> !(answer instanceof Answer.Silent));
    }

    /** The survivors that have metadata. */
    public SortedSet<Integer> holders() {
        return nodes(Answer.Holds.class::isInstance);
    }

    private SortedSet<Integer> nodes(Predicate<Answer> condition) {
        SortedSet<Integer> nodes = new TreeSet<>(answers.keySet());
        nodes.removeIf(node -> !condition.test(answers.get(node)));
        return nodes;
    }

    /** Returns the refusal for a quorum that has a leader by some answers; empty when they show none. */
    public static Optional<String> leaderObjection(Map<Integer, Answer> answers) {
        return answers.values().stream()
                .flatMap(answer -> answer instanceof Answer.Holds holds ? holds.leader().stream() : Stream.empty())
                .findFirst()
                .map(leader -> "the metadata quorum has a leader, node " + leader
                        + ", so it needs no recovery. If partitions are offline, run 'barnabas status' for advice");
    }

    /** Returns why the survivor must not recover the quorum; empty when it may. */
    public Optional<String> objection() {
        return leaderObjection(answers).or(this::majorityObjection).or(this::newerLogObjection);
    }

    /** Returns why this node must not continue from an old copy of its disk; empty when no other node has the metadata. */
    public Optional<String> objectionToCopy() {
        if (voters.equals(Set.of(self)) && holders().equals(Set.of(self))) {
            return Optional.empty();
        }
        return Optional.of("--from-copy is for the only node that has metadata, but the voters are "
                + new TreeSet<>(voters) + ", and nodes " + holders()
                + " have metadata. Do not start this copy; see docs/operate/clones.md");
    }

    private Optional<String> majorityObjection() {
        if (!hasMajority(voters) || !formerVoters.isEmpty() && !hasMajority(formerVoters)) {
            return Optional.empty();
        }
        if (voters.equals(Set.of(self))) {
            return Optional.of("this node is the only voter and has its metadata, so the quorum needs no recovery."
                    + " If its directories were restored from a copy, repeat the command with --from-copy");
        }
        List<Integer> left = holders().stream().filter(voters::contains).toList();
        return Optional.of(
                "a majority of the voters " + new TreeSet<>(voters) + " still have their metadata: " + left
                        + ". The quorum needs no recovery; start this node, and the voters will elect a leader. If they elect none,"
                        + " a voter may run on an outdated disk; see docs/operate/recover/nodes.md#a-node-cannot-join-the-quorum");
    }

    private boolean hasMajority(Set<Integer> of) {
        return 2 * holders().stream().filter(of::contains).count() > of.size();
    }

    /** As in an election, the log with the latest term and then the highest index has all that the others know as committed. */
    private Optional<String> newerLogObjection() {
        int newest = holders().stream()
                .max(Comparator.comparing(this::logOf, BY_LOG)
                        .thenComparing(node -> node == self)
                        .thenComparing(Comparator.reverseOrder()))
                .orElse(self);
        if (newest == self) {
            return Optional.empty();
        }
        return Optional.of("node " + newest + " has newer metadata: its log ends at " + end(newest)
                + ", and this node's log ends at " + end(self) + ". Start this node again, stop node " + newest
                + ", and run the command there");
    }

    private Answer.Holds logOf(int node) {
        return (Answer.Holds) Optional.ofNullable(answers.get(node)).orElseThrow();
    }

    private String end(int node) {
        return "entry " + logOf(node).index() + " of term " + logOf(node).term();
    }
}
