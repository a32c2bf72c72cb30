package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.common.text.Controls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** The problems that one round of a task has found. Topics, groups or users with the same problem share one entry. */
final class Problems {

    private static final int MOST_NAMES = 10;

    /** A source may have a different problem for each of thousands of topics. */
    static final int MOST_PROBLEMS = 20;

    private final Map<LinkProblem, SortedSet<String>> names = new LinkedHashMap<>();

    void add(LinkProblem problem) {
        names.computeIfAbsent(problem, _ -> new TreeSet<>());
    }

    /** @param text a sentence without its end, which a colon and the names follow */
    void add(LinkProblem.Kind kind, String text, String name, String advice) {
        names.computeIfAbsent(new LinkProblem(kind, text, advice), _ -> new TreeSet<>())
                .add(name);
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns the problems, with the notes last. */
    List<LinkProblem> list() {
        List<LinkProblem> all = new ArrayList<>();
        names.forEach((problem, some) -> all.add(
                some.isEmpty()
                        ? problem
                        : new LinkProblem(
                                problem.kind(), problem.text() + ": " + listed(some) + ".", problem.advice())));
        all.sort((one, other) ->
                Boolean.compare(one.kind().isNote(), other.kind().isNote()));
        return all.stream().limit(MOST_PROBLEMS).toList();
    }

    private static String listed(SortedSet<String> names) {
        // Clients choose the names of groups, and these texts go to terminals and logs.
        String first =
                Controls.line(String.join(", ", names.stream().limit(MOST_NAMES).toList()));
        return names.size() > MOST_NAMES ? first + " and " + (names.size() - MOST_NAMES) + " more" : first;
    }
}
