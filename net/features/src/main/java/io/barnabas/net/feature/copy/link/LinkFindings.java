package io.barnabas.net.feature.copy.link;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Finding.Kind;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkWords;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Optional;

/**
 * Reports links that do not keep this cluster current. These are warnings: the cluster itself works, and must pass its
 * health checks above all when the source is down.
 */
public final class LinkFindings {

    private LinkFindings() {}

    /** Returns the finding of a link, given the trend of the records that it lacks. */
    public static Optional<Finding> of(LinkStatus link, CatchUp.Trend catchUp) {
        String behind = LinkWords.behind(link) + (catchUp.gap() == 0 ? "" : "; " + catchUp.inWords());
        return switch (link.condition()) {
            case CURRENT, ENDED -> Optional.empty();
            case TROUBLED -> Optional.of(troubled(link, behind));
            case STOPPED -> Optional.of(stopped(link));
            case BEHIND ->
                Optional.of(Finding.of(
                        Severity.WARNING,
                        Kind.LINK_BEHIND,
                        "Link " + link.name() + " is lagging: " + behind + "; groups synced "
                                + LinkWords.age(link.ageMs().get("groups")) + "; topics synced "
                                + LinkWords.age(link.ageMs().get("topics")) + ".",
                        details(link)));
        };
    }

    private static Finding troubled(LinkStatus link, String behind) {
        List<LinkStatus.Problem> problems = link.problems().stream()
                .filter(problem -> !problem.kind().isNote())
                .toList();
        return new Finding(
                Severity.WARNING,
                Kind.LINK_PROBLEM,
                "Link " + link.name() + " has " + Words.count(problems.size(), "problem") + " (" + behind + "). "
                        + LinkWords.text(problems.getFirst()),
                details(link),
                List.of(),
                problems.stream()
                        .flatMap(problem -> problem.partitions().stream())
                        .toList());
    }

    private static Finding stopped(LinkStatus link) {
        return link.state() == LinkStatus.State.PAUSED
                ? Finding.of(
                        Severity.WARNING,
                        Kind.LINK_STOPPED,
                        "Link " + link.name() + " is paused: " + LinkWords.behind(link) + ".",
                        "Resume it with 'barnabas link resume " + link.name() + "'")
                : Finding.of(
                        Severity.WARNING,
                        Kind.LINK_STOPPED,
                        "Link " + link.name() + " is not mirroring.",
                        details(link));
    }

    private static String details(LinkStatus link) {
        return "See 'barnabas link status " + link.name() + "'";
    }
}
