package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.net.common.text.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A space whose team asks for too many topics and groups at once. For one thread. */
record FloodedSpace(RandomPlan plan, Clusters clusters) {

    private static final String PREFIX = "flood.";
    private static final int LIMIT = 4;
    private static final int REQUESTS = 16;

    void create() throws InterruptedException {
        clusters.first()
                .terminal()
                .run(
                        "space create " + PREFIX + " --max-partitions " + LIMIT + " --max-groups " + LIMIT,
                        Terminal.Wait.NEVER)
                .succeeded();
    }

    void flood() throws InterruptedException {
        try (Admin admin = clusters.first().admin()) {
            flood(admin);
        }
    }

    private void flood(Admin admin) throws InterruptedException {
        var position = Map.of(new TopicPartition(plan.topics().getFirst().name(), 0), new OffsetAndMetadata(0));
        List<Future<?>> requests = new ArrayList<>();
        for (int i = 0; i < REQUESTS; i++) {
            String name = PREFIX + clusters.ledger().nextNumber();
            requests.add(admin.createTopics(List.of(new NewTopic(name, Optional.of(2), Optional.empty())))
                    .all());
            requests.add(admin.alterConsumerGroupOffsets(name, position).all());
        }
        for (Future<?> request : requests) {
            try {
                request.get();
            } catch (ExecutionException _) {
                // Most have to fail, and faults may fail all.
            }
        }
    }

    /** Floods the healthy cluster once more, after which the space must be exactly full. */
    void check() throws InterruptedException {
        if (!plan.has(Action.FLOOD_SPACE)
                || clusters.ledger().hasDamage()
                || clusters.first().recoveries().hasRecovered()) {
            return;
        }
        List<String> problems = new ArrayList<>();
        try (Admin admin = clusters.first().cluster().admin()) {
            flood(admin);
            List<String> topics = admin.listTopics().names().get().stream()
                    .filter(name -> name.startsWith(PREFIX))
                    .toList();
            int partitions = Confirmations.replicas(admin, topics).size();
            long groups = admin.listGroups().all().get().stream()
                    .map(GroupListing::groupId)
                    .filter(id -> id.startsWith(PREFIX))
                    .distinct()
                    .count();
            // Groups expire in a plan that ages, and when their topic is deleted.
            boolean mayExpire = plan.aging().isScaled() || plan.has(Action.RECREATE_TOPIC);
            if (partitions != LIMIT || groups > LIMIT || (groups < LIMIT && !mayExpire)) {
                problems.add("the space may have " + LIMIT + " of each, and has " + partitions + " partitions and "
                        + groups + " groups");
            }
        } catch (ExecutionException | KafkaException e) {
            problems.add("a request fails: " + Causes.message(e));
        }
        clusters.ledger().note(Inspection.SPACES.found(2L * REQUESTS, problems));
    }
}
