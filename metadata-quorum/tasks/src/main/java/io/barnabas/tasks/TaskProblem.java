package io.barnabas.tasks;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A task that keeps failing, or that hangs.
 *
 * @param durationMs the time since its first failure, or since its unfinished run was due
 * @param error its last failure; null if it hangs
 */
public record TaskProblem(
        String task, long durationMs, @Nullable String error) {

    /**
     * The problems of one node.
     *
     * @param internalErrors null from a node of release 0.3.0
     */
    public record All(List<TaskProblem> problems, InternalErrors.@Nullable Summary internalErrors) {}
}
