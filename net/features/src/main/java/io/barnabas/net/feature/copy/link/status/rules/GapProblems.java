package io.barnabas.net.feature.copy.link.status.rules;

import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.net.admin.message.link.LinkProblem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes the stored gaps of a mirror topic. They are reported until they are resolved or cleared, also after a failover. */
public final class GapProblems {

    public static final String MIRROR_ANEW =
            "Nothing more is appended to the mirror topic, which may hold the only copy of its records."
                    + " Save the records that you need, then run 'barnabas topic delete TOPIC' here; the link then"
                    + " mirrors the topic from the start.";

    public static final LinkProblem DIVERGED = new LinkProblem(
            LinkProblem.Kind.DIVERGED,
            "The partition has diverged from the source.",
            MIRROR_ANEW + " Until then, the link mirrors no deletions.");

    public static final LinkProblem DENIED = new LinkProblem(
            LinkProblem.Kind.AUTHORIZATION,
            "The source does not allow the link's user to read the records.",
            "At the source, allow that user to read and describe the topic. Mirroring then resumes automatically.");

    private static final int NAMED = 20;

    private GapProblems() {}

    /** Returns a problem for each cause that the gaps have, with the partitions that it stops. */
    static Map<LinkProblem, List<Integer>> of(String link, String topic, List<MirrorGap> gaps) {
        Map<LinkProblem, List<Integer>> problems = new LinkedHashMap<>();
        for (MirrorGap.Cause cause : MirrorGap.Cause.values()) {
            List<MirrorGap> alike =
                    gaps.stream().filter(gap -> gap.cause() == cause).toList();
            boolean stops = cause == MirrorGap.Cause.DIVERGED || cause == MirrorGap.Cause.DENIED;
            if (!alike.isEmpty()) {
                problems.put(
                        problem(link, topic, alike),
                        stops
                                ? alike.stream()
                                        .map(MirrorGap::partition)
                                        .distinct()
                                        .toList()
                                : List.of());
            }
        }
        return problems;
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
            case DIVERGED -> DIVERGED;
            case DENIED -> DENIED;
            case MISSING_START ->
                new LinkProblem(
                        LinkProblem.Kind.GAP,
                        "The standby lacks the oldest records of the source: " + ranges + ".",
                        "Run 'barnabas topic delete " + topic
                                + "' on the standby to mirror the topic again from the start, or wait until the source deletes them. After a reverse, the standby is the old primary: do not delete the topic where clients write.");
            case KEPT_START ->
                new LinkProblem(
                        LinkProblem.Kind.NOT_MIRRORED,
                        "The source has deleted or lost records that this cluster keeps until they expire: " + ranges
                                + ".",
                        "Save the records now if you need them: they are also deleted when the source deletes later ones."
                                + " To delete them now, run 'barnabas partition trim " + topic + ":"
                                + gaps.getFirst().partition() + " --before "
                                + gaps.getFirst().to() + "' here"
                                + (gaps.size() > 1 ? ", and likewise for the other ranges." : "."));
            case UNSAVED ->
                new LinkProblem(
                        LinkProblem.Kind.GAP,
                        "Records beyond the fork offset expired or were deleted before the reverse could save them: "
                                + ranges + ".",
                        "On the old cluster, " + clear);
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
