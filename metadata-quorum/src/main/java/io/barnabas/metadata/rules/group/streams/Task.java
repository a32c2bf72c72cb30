package io.barnabas.metadata.rules.group.streams;

/** A task of Kafka Streams: one subtopology's work on one partition of each topic that it reads. */
public record Task(String subtopology, int partition) implements Comparable<Task> {

    @Override
    public int compareTo(Task other) {
        int bySubtopology = subtopology.compareTo(other.subtopology);
        return bySubtopology != 0 ? bySubtopology : Integer.compare(partition, other.partition);
    }
}
