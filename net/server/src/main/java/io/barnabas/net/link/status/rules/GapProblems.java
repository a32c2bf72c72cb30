package io.barnabas.net.link.status.rules;

import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.net.link.report.LinkProblem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the stored gaps of a mirror topic. They are problems until an operator clears them, also after a failover. */
public final class GapProblems {

    private static final int NAMED = 20;

    private GapProblems() {}

    /** Returns a problem for each cause that the gaps have. */
    public static List<LinkProblem> of(String link, String topic, List<MirrorGap> gaps) {
        return Stream.of(MirrorGap.Cause.values())
                .map(cause -> gaps.stream().filter(gap -> gap.cause() == cause).toList())
                .filter(alike -> !alike.isEmpty())
                .map(alike -> problem(link, topic, alike))
                .toList();
    }

    private static LinkProblem problem(String link, String topic, List<MirrorGap> gaps) {
        String ranges = gaps.stream()
                        .limit(NAMED)
                        .map(gap -> "offsets " + gap.from() + " to " + (gap.to() - 1) + " of " + topic + ":"
                                + gap.partition())
                        .collect(Collectors.joining(", "))
                + (gaps.size() > NAMED
                        ? ", and " + (gaps.size() - NAMED) + " more ranges, which are listed in the nodes' logs"
                        : "");
        String clear = "'barnabas link clear-gaps " + link + "' removes this message.";
        return switch (gaps.getFirst().cause()) {
            case RETENTION ->
                new LinkProblem(
                        LinkProblem.Kind.GAP,
                        "The source deleted records before they were mirrored: " + ranges + ".",
                        "Mirroring continued after the gap. Set the retention at the source longer than"
                                + " any expected outage of the link. " + clear);
            case COMPACTION ->
                new LinkProblem(
                        LinkProblem.Kind.GAP,
                        "The link was behind for longer than delete.retention.ms while the source compacted " + ranges
                                + ", so this cluster may still have keys that were deleted there.",
                        "Before a failover, run 'barnabas topic delete " + topic
                                + "' here to mirror the topic again from the start. If such keys do no harm, " + clear);
        };
    }
}
