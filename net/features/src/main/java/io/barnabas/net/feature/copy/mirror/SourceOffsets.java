package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/**
 * Asks a leader of the source for the first and the end offset of partitions. Unlike the high watermark of a fetch, that end
 * never falls after a clean election (KIP-207), so a copy that is longer has diverged.
 */
final class SourceOffsets {

    /** Limits the wait for the remote storage of a tiered partition, which holds up the other partitions of the broker. */
    private static final int TIMEOUT_MS = 1_000;

    private SourceOffsets() {}

    /** Tells attempts their offsets, or fails them; returns those that go on. */
    static List<CopyAttempt> list(KafkaConnection leader, List<CopyAttempt> attempts) throws IOException {
        Map<TopicPartition, Long> earliest = ask(leader, attempts, ListOffsetsRequest.EARLIEST_TIMESTAMP);
        Map<TopicPartition, Long> latest = ask(leader, attempts, ListOffsetsRequest.LATEST_TIMESTAMP);
        List<CopyAttempt> listed = new ArrayList<>();
        for (CopyAttempt attempt : attempts) {
            Long start = earliest.get(attempt.id());
            Long end = latest.get(attempt.id());
            if (start != null && end != null && attempt.listed(start, end)) {
                listed.add(attempt);
            }
        }
        return listed;
    }

    private static Map<TopicPartition, Long> ask(KafkaConnection leader, List<CopyAttempt> attempts, long timestamp)
            throws IOException {
        Map<TopicPartition, ListOffsetsPartition> wanted = new HashMap<>();
        attempts.forEach(attempt -> wanted.put(
                attempt.id(),
                new ListOffsetsPartition()
                        .setPartitionIndex(attempt.id().partition())
                        .setCurrentLeaderEpoch(attempt.leaderEpoch())
                        .setTimestamp(timestamp)));
        leader.send(ListOffsetsRequest.Builder.forConsumer(true, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(wanted))
                .setTimeoutMs(TIMEOUT_MS));
        Map<TopicPartition, ListOffsetsPartitionResponse> answers = new HashMap<>();
        ((ListOffsetsResponse) leader.receive().responseBody())
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(one -> answers.put(new TopicPartition(topic.name(), one.partitionIndex()), one)));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (CopyAttempt attempt : attempts) {
            ListOffsetsPartitionResponse answer = answers.get(attempt.id());
            if (answer != null && answer.errorCode() != Errors.NONE.code()) {
                attempt.fail(MirrorProblem.of(Errors.forCode(answer.errorCode())));
            } else if (answer == null || answer.offset() < 0) {
                attempt.fail(MirrorProblem.of(Errors.OFFSET_NOT_AVAILABLE));
            } else {
                offsets.put(attempt.id(), answer.offset());
            }
        }
        return offsets;
    }
}
