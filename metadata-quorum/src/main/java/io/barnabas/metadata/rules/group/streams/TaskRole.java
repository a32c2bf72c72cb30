package io.barnabas.metadata.rules.group.streams;

import io.barnabas.metadata.rules.codec.Tag;

/**
 * The key of tasks in an assignment, as the topic is the key of partitions.
 *
 * @param active whether the member processes the tasks; otherwise it keeps a standby copy of their state
 */
public record TaskRole(@Tag(1) String subtopology, @Tag(2) boolean active) implements Comparable<TaskRole> {

    /** The same subtopology in the other role. */
    public TaskRole other() {
        return new TaskRole(subtopology, !active);
    }

    @Override
    public int compareTo(TaskRole other) {
        int bySubtopology = subtopology.compareTo(other.subtopology);
        return bySubtopology != 0 ? bySubtopology : Boolean.compare(active, other.active);
    }
}
