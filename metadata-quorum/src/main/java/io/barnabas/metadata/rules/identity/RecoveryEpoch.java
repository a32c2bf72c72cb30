package io.barnabas.metadata.rules.identity;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The history that a node's data belongs to. Each recovery of the metadata quorum begins one, so the histories of a cluster form
 * a tree. Nodes connect only within one history, and a node yields only to a descendant of its own whose plan named it.
 *
 * @param number the depth in the tree
 * @param timeMs when the recovery was made
 * @param id a random identity; before feature level 9 the time
 * @param plans the plan of this recovery, and those of as many of its ancestors as fit into a hello, newest first
 */
public record RecoveryEpoch(int number, long timeMs, long id, List<Plan> plans) {

    /** The epoch of a cluster that was never recovered. */
    public static final RecoveryEpoch NONE = new RecoveryEpoch(0, 0, 0, List.of());

    /** The epoch of a node without any data. It connects as {@link #NONE} does, and may take on any other. */
    public static final RecoveryEpoch BLANK = new RecoveryEpoch(-1, 0, 0, List.of());

    /** The longest text of an epoch for which a hello has room. */
    public static final int MAX_LENGTH = 512;

    private static final long MAX_ID = 1_000_000_000_000L;
    private static final String HEAD = "(-1|\\d{1,9})/(\\d{1,18})/(\\d{1,18})";

    /** NUMBER/TIME/PARENT/SURVIVORS, which excludes all other nodes. */
    private static final Pattern LEVEL_7 = Pattern.compile(HEAD + "/(" + NodeRanges.PATTERN + ")");

    private static final Pattern PLAN =
            Pattern.compile("/(\\d{1,18}):(" + NodeRanges.PATTERN + "):(" + NodeRanges.PATTERN + ")");

    /** NUMBER/TIME/ID, and /PARENT:SURVIVORS:EXCLUDED for each plan. */
    private static final Pattern LEVEL_9 = Pattern.compile(HEAD + "((?:" + PLAN.pattern() + ")++)");

    /** The nodes that an operator was shown before a recovery of the history with the id {@code parent}. */
    record Plan(long parent, NodeRanges survivors, NodeRanges excluded) {

        private boolean isOfLevel7() {
            return excluded.equals(NodeRanges.ALL);
        }
    }

    /** What a history means for a node of another one. */
    public enum Claim {
        /** The node restarts and continues in this history. */
        CONTINUES,
        /** The node stops. */
        EXCLUDED,
        /** This history does not descend from the node's, or no operator has agreed to give the node's data up. */
        NONE
    }

    public RecoveryEpoch {
        plans = List.copyOf(plans);
    }

    /** Reads what {@link #text} has written; empty for any other text. */
    public static Optional<RecoveryEpoch> parse(String text) {
        boolean isOfLevel7 = !text.contains(":");
        Matcher parts = (isOfLevel7 ? LEVEL_7 : LEVEL_9).matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int number = Integer.parseInt(parts.group(1));
        if (number <= 0) {
            return Optional.of(number == 0 ? NONE : BLANK);
        }
        long timeMs = Long.parseLong(parts.group(2));
        if (isOfLevel7) {
            Plan plan = new Plan(Long.parseLong(parts.group(3)), new NodeRanges(parts.group(4)), NodeRanges.ALL);
            return Optional.of(new RecoveryEpoch(number, timeMs, timeMs, List.of(plan)));
        }
        List<Plan> plans = PLAN.matcher(parts.group(4))
                .results()
                .map(plan -> new Plan(
                        Long.parseLong(plan.group(1)), new NodeRanges(plan.group(2)), new NodeRanges(plan.group(3))))
                .toList();
        return Optional.of(new RecoveryEpoch(number, timeMs, Long.parseLong(parts.group(3)), plans));
    }

    /** The form in which an epoch is sent and stored. */
    public String text() {
        String head = number + "/" + timeMs + "/";
        if (plans.isEmpty()) {
            return head + "0/";
        }
        if (plans.getFirst().isOfLevel7()) {
            return head + plans.getFirst().parent() + "/" + survivors();
        }
        return head
                + id
                + plans.stream()
                        .map(plan ->
                                "/" + plan.parent() + ":" + plan.survivors().text() + ":"
                                        + plan.excluded().text())
                        .collect(Collectors.joining());
    }

    public boolean isRecovered() {
        return number > 0;
    }

    /** The nodes that went on with their data, such as {@code 1-3,7}. */
    public String survivors() {
        return plans.isEmpty() ? "" : plans.getFirst().survivors().text();
    }

    /** Whether nodes of the two epochs may connect. */
    public boolean matches(RecoveryEpoch other) {
        return equals(other) || !isRecovered() && !other.isRecovered();
    }

    /** Returns the epoch of the next recovery. Its text exceeds {@link #MAX_LENGTH} only if its own plan does. */
    public RecoveryEpoch next(
            long nowMs, RandomGenerator random, Collection<Integer> survivors, Collection<Integer> excluded) {
        long nextId = random.nextLong(1, MAX_ID);
        List<Plan> kept = new ArrayList<>(plans);
        kept.addFirst(new Plan(id, NodeRanges.of(survivors), NodeRanges.of(excluded)));
        while (true) {
            RecoveryEpoch next = new RecoveryEpoch(Math.max(number, 0) + 1, nowMs, nextId, kept);
            if (kept.size() == 1 || next.text().length() <= MAX_LENGTH) {
                return next;
            }
            kept.removeLast();
        }
    }

    /** Returns what this history means for a node whose data belongs to another. */
    public Claim claimOn(int node, RecoveryEpoch other) {
        if (!isRecovered() || other.number >= number) {
            return Claim.NONE;
        }
        if (other.equals(BLANK)) {
            return Claim.CONTINUES;
        }
        int between = number - other.number - 1;
        if (between >= plans.size()) {
            // A node that an earlier release has excluded must stay stopped.
            return plans.getLast().isOfLevel7() ? Claim.EXCLUDED : Claim.NONE;
        }
        Plan plan = plans.get(between);
        if (plan.parent() != other.id) {
            return Claim.NONE;
        }
        if (plan.survivors().contains(node)) {
            // A survivor that has missed a whole history was given up by the next, or runs on an old copy of its disk.
            return between == 0 ? Claim.CONTINUES : Claim.EXCLUDED;
        }
        return plan.excluded().contains(node) ? Claim.EXCLUDED : Claim.NONE;
    }

    /** Names the epoch in messages. */
    @Override
    public String toString() {
        return isRecovered()
                ? "recovery " + number + " of " + Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS)
                : "no recovery";
    }
}
