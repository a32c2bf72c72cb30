package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Asks for the end offsets of the partitions with which the topics were created. */
public final class EndOffsetReader implements Client {

    private static final Duration PAUSE = Duration.ofMillis(700);

    private final Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    private final FactRecorder recorder;
    private final Admin admin;

    public EndOffsetReader(List<PlanTopic> topics, KafkaClients kafka, FactRecorder recorder) {
        for (PlanTopic topic : topics) {
            IntStream.range(0, topic.partitions())
                    .forEach(
                            partition -> request.put(new TopicPartition(topic.name(), partition), OffsetSpec.latest()));
        }
        this.recorder = recorder;
        this.admin = kafka.admin(Map.of());
    }

    @Override
    public void step() throws InterruptedException {
        long askedMs = recorder.nowMs();
        ListOffsetsResult answers =
                admin.listOffsets(request, new ListOffsetsOptions().timeoutMs(Fact.EndOffset.TIMEOUT_MS));
        for (TopicPartition partition : request.keySet()) {
            try {
                var end = answers.partitionResult(partition).get();
                recorder.note(new Fact.EndOffset(partition, end.leaderEpoch().orElse(-1), end.offset(), askedMs));
            } catch (ExecutionException e) {
                // No answer is no wrong answer.
            }
        }
        Thread.sleep(PAUSE);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
