package io.barnabas.net.admin.message.link;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The bodies of the requests of {@code barnabas link reverse}, and their answers. */
public final class ReverseMessages {

    private ReverseMessages() {}

    /**
     * Asks the old cluster to begin a reverse, or to rehearse it.
     *
     * @param link the link that has failed over, as the new primary describes it
     * @param primary the way to reach the new primary, and the topics to mirror
     * @param overwritten topics that exist independently on both clusters, and are to be replaced on the old one
     */
    public record Order(
            LinkView link, String primaryClusterId, LinkSpec primary, List<String> overwritten, boolean dryRun) {

        public Order rehearsal() {
            return new Order(link, primaryClusterId, primary, overwritten, true);
        }
    }

    /**
     * The expected effect of a reverse.
     *
     * @param hadBegun whether an earlier order was carried out; then there are no topics and notes
     * @param topics the topics that are closed; only a rehearsal counts and lists them
     */
    public record Plan(boolean hadBegun, List<PlannedTopic> topics, List<String> notes) {}

    /**
     * The expected effect on one topic.
     *
     * @param truncated the committed records from the offset on at which the logs differ
     * @param saved those of them that the new primary lacks
     * @param uncounted the partitions that could not be compared, and are missing from both figures
     */
    public record PlannedTopic(String name, long truncated, long saved, String lostTopic, int uncounted) {}

    /** The stages of a reverse, as a command sees them. */
    public enum Stage {
        /** The old cluster saves and truncates. */
        SAVING,
        /** The link is active, and the leaders compare their last records with the new primary's. */
        VERIFYING,
        /** Partitions that were truncated below their fork offsets get those records back. */
        COPYING,
        FOLLOWING
    }

    /**
     * The progress of a reverse.
     *
     * @param done the partitions that have passed the stage
     * @param savedBytes the bytes that the present leader of the quorum has saved
     * @param problems the reasons why the stage does not end; when the link follows, its remaining problems
     * @param lostTopics only when the link follows
     */
    public record Progress(
            Stage stage, int done, int partitions, long savedBytes, List<String> problems, List<Lost> lostTopics) {}

    /** @param records includes those of earlier reverses; null if a leader does not answer */
    public record Lost(
            String topic, String lostTopic, @Nullable Long records) {}

    /** Asks the leader of a partition where it can be truncated, at or below an offset. */
    public record PointQuestion(UUID topicId, int partition, long offset) {}

    /** @param notReady the reason why there is no answer yet; then the figures have no meaning */
    public record Point(
            long generation,
            long endOffset,
            long offset,
            @Nullable String notReady) {}
}
