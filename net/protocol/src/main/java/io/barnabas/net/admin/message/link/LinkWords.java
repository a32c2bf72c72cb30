package io.barnabas.net.admin.message.link;

import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Phrases about the status of a link that findings and commands share. */
public final class LinkWords {

    private static final long SHORT_MS = 10_000;
    private static final long MOST_IN_SECONDS_MS = 600_000;

    private LinkWords() {}

    /** Returns a lag or an age, such as {@code 0.4 s} or {@code 14 s}. Seconds are rounded up, so that none reads as 0. */
    public static String time(long ms) {
        if (ms < SHORT_MS) {
            return String.format(Locale.ROOT, "%.1f s", Math.max(1, Math.ceilDiv(ms, 100)) / 10.0);
        }
        return ms < MOST_IN_SECONDS_MS ? Math.ceilDiv(ms, 1_000) + " s" : Words.duration(Duration.ofMillis(ms));
    }

    /** Returns, for example, {@code 2.0 s ago}. */
    public static String age(@Nullable Long ms) {
        return ms == null ? "never" : time(ms) + " ago";
    }

    /** Returns how far a link is behind, such as {@code 0.4 s and 120 records behind}. */
    public static String behind(LinkStatus link) {
        Long lagMs = link.lagMs();
        Long records = link.recordsBehind();
        Long contactMs = link.contactAgeMs();
        boolean isSilent = (contactMs != null && contactMs >= SHORT_MS)
                || link.state() == LinkStatus.State.PAUSED
                || link.problems().stream().anyMatch(problem -> problem.kind() == LinkProblem.Kind.SOURCE_UNREACHABLE);
        String contact = isSilent && contactMs != null ? "; the source last responded " + age(contactMs) : "";
        if (records == null) {
            return (lagMs == null ? "lag unknown" : time(lagMs) + " and an unknown number of records behind") + contact;
        }
        // A source that does not answer, or is not asked, may have taken more records.
        boolean isLowerBound = isSilent
                || link.problems().stream().anyMatch(problem -> problem.kind().stopsFetching());
        String counted = (isLowerBound ? "at least " : "") + Words.count(records, "record") + " behind";
        return (lagMs == null ? counted + ", lag in seconds unknown" : time(lagMs) + " and " + counted) + contact;
    }

    /** Returns the text of a problem, with the first few of its partitions. */
    public static String text(LinkStatus.Problem problem) {
        return problem.partitions().isEmpty()
                ? problem.text()
                : problem.text() + " Affected: " + Words.some(problem.partitions()) + ".";
    }

    /** Returns a problem with its advice for a reverse. That is run on the new primary, whose topics must not be deleted. */
    public static String ofOldCluster(LinkStatus.Problem problem) {
        return (text(problem) + " " + problem.advice())
                .strip()
                .replace("' here", "' on the old cluster")
                .replace("' on the standby", "' on the old cluster");
    }
}
