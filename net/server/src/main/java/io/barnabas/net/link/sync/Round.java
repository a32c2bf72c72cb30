package io.barnabas.net.link.sync;

import io.barnabas.net.compare.ClusterReader;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/**
 * One run of a task.
 *
 * @param sourceNode a node of the source, whose cluster id was checked just now
 * @param isRequested whether a caller waits for this round, which then leaves nothing to a later one
 * @param problems what lasts until an operator acts
 * @param delays what the next round will probably achieve, as after an election; the round has not succeeded
 */
record Round(ClusterReader source, Node sourceNode, boolean isRequested, Problems problems, Problems delays) {

    /** Waits for an answer of the source. */
    <T> T get(KafkaFuture<T> answer) {
        return source.cluster().get(answer);
    }

    /** Returns a round for the next task. */
    Round another() {
        return new Round(source, sourceNode, isRequested, new Problems(), new Problems());
    }
}
