package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Asks for the end offsets of the partitions with which the topics were created. */
final class EndOffsetReader implements Clients.Client {

    private static final Duration PAUSE = Duration.ofMillis(700);

    private final Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    private final PlanLedger ledger;
    private final Admin admin;

    EndOffsetReader(RandomPlan plan, KafkaClients kafka, PlanLedger ledger) {
        for (PlanTopic topic : plan.topics()) {
            IntStream.range(0, topic.partitions())
                    .forEach(
                            partition -> request.put(new TopicPartition(topic.name(), partition), OffsetSpec.latest()));
        }
        this.ledger = ledger;
        this.admin = kafka.admin(Map.of());
    }

    @Override
    public void step() throws InterruptedException {
        long askedMs = ledger.nowMs();
        ListOffsetsResult answers =
                admin.listOffsets(request, new ListOffsetsOptions().timeoutMs(Fact.EndOffset.TIMEOUT_MS));
        for (TopicPartition partition : request.keySet()) {
            try {
                var end = answers.partitionResult(partition).get();
                ledger.note(new Fact.EndOffset(partition, end.leaderEpoch().orElse(-1), end.offset(), askedMs));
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
