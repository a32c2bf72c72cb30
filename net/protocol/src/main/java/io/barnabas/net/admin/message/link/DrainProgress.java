package io.barnabas.net.admin.message.link;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link DrainOrder}. The drain has ended when it has a report or a failure.
 *
 * @param lines all that the drain has had to say so far, such as its steps and the differences that it found
 * @param work the step that is under way, if it can be measured
 */
public record DrainProgress(
        List<String> lines,
        @Nullable Measure work,
        @Nullable FailoverReport report,
        @Nullable String failure) {

    /** The answer to a question about a drain, which is null when the node does not know it. */
    public record Lookup(@Nullable DrainProgress progress) {}

    /** The offsets that a step has passed, of all that it has to pass. */
    public record Measure(String activity, long offsets, long totalOffsets, long bytes) {}
}
