package io.barnabas.net.schema.format.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The check whether all values of a writer's schema are valid for a reader's. It takes each {@link Kind} of value and each {@link Demand}
 * of the reader by itself. The writer meets a demand by its own keywords, by one part of its {@code allOf}, or by all branches of its
 * {@code anyOf} or {@code oneOf}. What cannot be shown that way is a cause.
 *
 * <p>Five changes pass although a value can be refused after them, because Confluent's registry passes them and histories contain them:
 *
 * <ul>
 *   <li>a property with a {@code default} becomes required;
 *   <li>the branches of the reader's {@code oneOf} overlap, unless the writer has an {@code anyOf} there;
 *   <li>{@code type} is added to a schema whose keywords were about that type;
 *   <li>a property is added to an open object that has {@code patternProperties}, and matches none of them;
 *   <li>the type changes while both sides say {@code "connect.type": "bytes"}.
 * </ul>
 */
final class Compatibility implements Inclusion {
    private static final int MAX_RECURSION = 60;
    private static final int MAX_BRANCHES_EXPLAINED = 8;

    private enum Demand {
        /** All of the following, and those of the reader's {@code allOf}. */
        ALL,
        TYPE,
        VALUES,
        /** The keywords for one kind, such as {@code maxLength} or {@code properties}. */
        KEYWORDS,
        ANY_OF,
        ONE_OF,
        NOT,
        CONDITION,
        UNEVALUATED
    }

    private record Goal(Node writer, Node reader, Kind kind, Demand demand) {}

    private final WorkBudget budget = new WorkBudget();
    private final Map<Goal, Causes> known = new HashMap<>();
    /** The goals that are taken as met, in order. Each may rest on an earlier one that is still open. */
    private final List<Goal> assumed = new ArrayList<>();

    /** The goals that lay too deep for the stack, and were taken as met for the time being. */
    private final Deque<Goal> postponed = new ArrayDeque<>();

    private int depth;

    private Compatibility() {}

    static List<String> check(Node writer, Node reader) {
        try {
            return Equivalence.same(writer, reader, new WorkBudget())
                    ? List.of()
                    : new Compatibility().settle(writer, reader).sentences();
        } catch (WorkBudget.Exceeded e) {
            return List.of("#: the change is not checked, because " + e.getMessage());
        }
    }

    /** Compares, then solves the postponed goals. If one fails, it is remembered and the comparison starts again. */
    private Causes settle(Node writer, Node reader) {
        while (true) {
            Causes causes = causes(writer, reader);
            boolean met = true;
            while (met && causes.isEmpty() && !postponed.isEmpty()) {
                Goal goal = postponed.pop();
                met = solve(goal.writer(), goal.reader(), goal.kind(), goal.demand())
                        .isEmpty();
            }
            if (met) {
                return causes;
            }
            postponed.clear();
            forget(0);
        }
    }

    private void forget(int kept) {
        while (assumed.size() > kept) {
            known.remove(assumed.removeLast());
        }
    }

    @Override
    public Causes causes(Node writer, Node reader, Kind kind) {
        return solve(writer.target(), reader.target(), kind, Demand.ALL);
    }

    private Causes solve(Node writer, Node reader, Kind kind, Demand demand) {
        budget.spend(WorkBudget.STEP / 5);
        if (!writer.kinds.contains(kind) || !demands(reader, kind, demand)) {
            return new Causes();
        }
        budget.spend(WorkBudget.STEP);
        Goal goal = new Goal(writer, reader, kind, demand);
        if (writer.lists.isEmpty() && (demand != Demand.ALL || reader.isLeaf())) {
            // No cycle passes here without passing a goal that is remembered.
            return work(goal);
        }
        Causes causes = known.get(goal);
        if (causes != null) {
            return causes;
        }
        budget.spend(WorkBudget.ENTRY);
        if (depth == MAX_RECURSION) {
            postponed.push(goal);
            return new Causes();
        }
        known.put(goal, new Causes());
        depth++;
        int mark = assumed.size();
        assumed.add(goal);
        causes = work(goal);
        depth--;
        if (!causes.isEmpty()) {
            budget.spend((long) WorkBudget.STEP * causes.size());
            forget(mark);
            known.put(goal, causes);
        }
        return causes;
    }

    private static boolean demands(Node reader, Kind kind, Demand demand) {
        return switch (demand) {
            case ALL -> !reader.allowsAnything();
            case TYPE -> !reader.types.contains(kind);
            case VALUES -> reader.values != null;
            case KEYWORDS -> reader.types.contains(kind) && reader.hasOwnKeywords();
            case ANY_OF -> reader.lists.containsKey("anyOf");
            case ONE_OF -> reader.lists.containsKey("oneOf");
            case NOT -> reader.schemas.containsKey("not");
            case CONDITION -> reader.schemas.containsKey("if");
            case UNEVALUATED ->
                (kind == Kind.OBJECT && !reader.schema("unevaluatedProperties").allowsAnything())
                        || (kind == Kind.ARRAY
                                && !reader.schema("unevaluatedItems").allowsAnything());
        };
    }

    private Causes work(Goal goal) {
        Node writer = goal.writer();
        Causes best = byOwnKeywords(writer, goal.reader(), goal.kind(), goal.demand());
        if (goal.demand() == Demand.ALL || best.isEmpty()) {
            return best;
        }
        // A node that only combines others has nothing to say about the cause.
        boolean telling = writer.hasOwnKeywords() || goal.demand() == Demand.UNEVALUATED;
        for (List<Node> alternatives : ways(goal)) {
            Causes causes = new Causes();
            for (Node alternative : alternatives) {
                causes.add(solve(alternative.target(), goal.reader(), goal.kind(), goal.demand()));
                // Listing all causes would compare each branch of one large union with each of the other.
                if (!causes.isEmpty() && alternatives.size() > MAX_BRANCHES_EXPLAINED) {
                    break;
                }
            }
            if (causes.isEmpty()) {
                return causes;
            }
            best = !telling || causes.size() < best.size() ? causes : best;
            telling = true;
        }
        return best;
    }

    /** Returns lists of the writer's subschemas, such that each value of the writer is valid for a member of each list. */
    private static List<List<Node>> ways(Goal goal) {
        List<List<Node>> ways = new ArrayList<>();
        goal.writer().list("allOf").forEach(part -> ways.add(List.of(part)));
        ways.add(goal.writer().list("oneOf"));
        if (!mayOverlap(goal.writer(), goal.reader(), goal.kind(), goal.demand())) {
            ways.add(goal.writer().list("anyOf"));
        }
        ways.removeIf(List::isEmpty);
        return ways;
    }

    /** Whether an {@code anyOf} became a {@code oneOf} with several branches for the kind. */
    private static boolean mayOverlap(Node writer, Node reader, Kind kind, Demand demand) {
        return demand == Demand.ONE_OF
                && writer.list("anyOf").size() > 1
                && writer.list("oneOf").isEmpty()
                && candidates(reader.list("oneOf"), kind).size() > 1;
    }

    private Causes byOwnKeywords(Node writer, Node reader, Kind kind, Demand demand) {
        if (mayOverlap(writer, reader, kind, demand)) {
            return Causes.of(
                    reader.location.child("oneOf"),
                    "the writer has anyOf here, and it is not checked that each " + kind.type
                            + " fits only one branch");
        }
        return switch (demand) {
            case ALL -> all(writer, reader, kind);
            case TYPE -> type(writer, reader, kind);
            case VALUES -> ScalarKeywords.values(writer, reader, kind, budget);
            case KEYWORDS ->
                switch (kind) {
                    case NULL, BOOLEAN -> new Causes();
                    case INTEGER, FRACTION -> ScalarKeywords.numbers(writer, reader);
                    case STRING -> ScalarKeywords.strings(writer, reader);
                    case ARRAY -> ArrayKeywords.compare(writer, reader, this);
                    case OBJECT -> new ObjectKeywords(writer, reader, this, budget).compare();
                };
            case ANY_OF -> union(writer, reader, kind, "anyOf");
            case ONE_OF -> union(writer, reader, kind, "oneOf");
            case NOT ->
                causes(reader.schema("not"), writer.schemas.getOrDefault("not", Node.NOTHING), kind)
                                .isEmpty()
                        ? new Causes()
                        : Causes.of(
                                reader.location.child("not"), "the reader excludes values that the writer may allow");
            case CONDITION -> condition(writer, reader, kind);
            case UNEVALUATED ->
                Equivalence.same(writer, reader, budget)
                        ? new Causes()
                        : Causes.of(
                                reader.location.child(
                                        kind == Kind.OBJECT ? "unevaluatedProperties" : "unevaluatedItems"),
                                "a change is not checked where this keyword depends on anyOf, oneOf, if, contains or dependentSchemas");
        };
    }

    private Causes all(Node writer, Node reader, Kind kind) {
        Causes causes = new Causes();
        for (Demand demand : EnumSet.complementOf(EnumSet.of(Demand.ALL))) {
            causes.add(solve(writer, reader, kind, demand));
        }
        for (Node part : reader.list("allOf")) {
            causes.add(causes(writer, part, kind));
        }
        return causes;
    }

    private static Causes type(Node writer, Node reader, Kind kind) {
        boolean spelledOut = !writer.impliedTypes.isEmpty()
                && !writer.impliedTypes.contains(kind)
                && reader.types.containsAll(writer.impliedTypes);
        if (spelledOut
                || (writer.connectBytes
                        && reader.connectBytes
                        && !reader.types.containsAll(writer.types)
                        && !(writer.types.contains(Kind.FRACTION) && reader.types.contains(Kind.INTEGER)))) {
            return new Causes();
        }
        if (reader.types.isEmpty()) {
            return Causes.of(reader.location, "the reader allows no value here, and the writer does");
        }
        String written = writer.types.equals(Kind.ALL) && writer.values == null
                ? "any type"
                : (kind == Kind.INTEGER && writer.kinds.contains(Kind.FRACTION) ? Kind.FRACTION : kind).type;
        return Causes.of(reader.location.child("type"), "the writer allows " + written + ", and the reader does not");
    }

    private Causes union(Node writer, Node reader, Kind kind, String keyword) {
        List<Node> branches = new ArrayList<>(reader.list(keyword));
        budget.spend(branches.size() * 10L);
        branches.sort(Comparator.comparing(branch -> !branch.target().label.equals(writer.label)));
        Causes nearest = new Causes();
        for (Node branch : branches) {
            Causes causes = causes(writer, branch, kind);
            if (causes.isEmpty()) {
                return causes;
            }
            if (branch.target().kinds.contains(kind) && (nearest.isEmpty() || causes.size() < nearest.size())) {
                nearest = causes;
            }
        }
        return Causes.of(
                        reader.location.child(keyword),
                        "no branch accepts every " + kind.type + " that the writer allows")
                .add(nearest);
    }

    private static List<Node> candidates(List<Node> branches, Kind kind) {
        return branches.stream()
                .filter(branch -> branch.target().kinds.contains(kind))
                .toList();
    }

    private Causes condition(Node writer, Node reader, Kind kind) {
        if (!writer.schemas.containsKey("if") || !Equivalence.same(writer.schema("if"), reader.schema("if"), budget)) {
            return Causes.of(reader.location.child("if"), "a new or changed condition is not checked");
        }
        return new Causes()
                .add(causes(writer.schema("then"), reader.schema("then"), kind))
                .add(causes(writer.schema("else"), reader.schema("else"), kind));
    }
}
