package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A workload of one group with the classic protocol and one with the consumer protocol (KIP-848), which read the same
 * records and commit. Members join, and then leave or crash. A separate client reads the groups' positions.
 */
final class GroupLoad extends TopicLoad {

    private static final String NAME = "groups";
    private static final int PARTITIONS = 6;
    private static final Duration SEND_INTERVAL = Duration.ofMillis(40);
    private static final int MEMBERS_PER_GROUP = 3;
    private static final int SHORTEST_LIFE_MS = 4_000;
    private static final int LONGEST_LIFE_MS = 20_000;
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(150);
    private static final int POLLS_PER_COMMIT = 4;
    private static final Duration BETWEEN_MEMBERS = Duration.ofMillis(500);
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(400);

    GroupLoad(LoadContext context) {
        super(context, new LoadTopic(NAME, PARTITIONS, Map.of()));
    }

    private static String group(GroupProtocol protocol) {
        return NAME + "-" + protocol.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Commits offset 0 of each partition for both groups. So no member has a reason to reset its position, and one that
     * finds no position has found a loss.
     */
    @Override
    public void prepare(Admin admin) throws InterruptedException {
        super.prepare(admin);
        Map<TopicPartition, OffsetAndMetadata> beginnings = new HashMap<>();
        topic().partitions().forEach(partition -> beginnings.put(partition, new OffsetAndMetadata(0)));
        int client = ledger().newClient();
        for (GroupProtocol protocol : GroupProtocol.values()) {
            String group = group(protocol);
            Map<TopicPartition, Long> operations = new HashMap<>();
            topic().partitions()
                    .forEach(partition ->
                            operations.put(partition, ledger().invoked(client, new Call.Commit(group, partition, 0))));
            try {
                admin.alterConsumerGroupOffsets(group, beginnings).all().get(60, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new IllegalStateException("group " + group + " cannot be created: " + e, e);
            }
            operations.values().forEach(operation -> ledger().acknowledged(operation, new Answer.Done()));
        }
    }

    @Override
    public void start() {
        workers().start(sender(SEND_INTERVAL)::run);
        for (GroupProtocol protocol : GroupProtocol.values()) {
            for (int i = 0; i < MEMBERS_PER_GROUP; i++) {
                SplittableRandom choice = random().split();
                workers().startSessions(BETWEEN_MEMBERS, GroupLoad::isExpected, () -> takePart(protocol, choice));
            }
        }
        workers().start(this::watch);
    }

    /** Whether a fault explains an error, or the group has removed the member. A missing position is a loss. */
    private static boolean isExpected(Exception error) {
        return error instanceof KafkaException && !(error instanceof NoOffsetForPartitionException);
    }

    /** Runs one member. */
    private void takePart(GroupProtocol protocol, SplittableRandom choice) {
        try (Member member = new Member(ledger(), bootstrap(), group(protocol), protocol, topic().name())) {
            long end = System.nanoTime()
                    + TimeUnit.MILLISECONDS.toNanos(choice.nextInt(SHORTEST_LIFE_MS, LONGEST_LIFE_MS));
            for (int polls = 1; !workers().stopped() && System.nanoTime() - end < 0; polls++) {
                member.poll();
                if (polls % POLLS_PER_COMMIT == 0) {
                    member.commit();
                }
                workers().pause(BETWEEN_POLLS);
            }
            if (choice.nextBoolean()) {
                member.vanish();
            }
        }
    }

    private void watch() throws InterruptedException {
        try (GroupQuestions questions = new GroupQuestions(ledger(), bootstrap(), topic().partitions())) {
            while (!workers().stopped()) {
                for (GroupProtocol protocol : GroupProtocol.values()) {
                    questions.ask(group(protocol));
                }
                workers().pause(BETWEEN_QUESTIONS);
            }
        }
    }

    /** Reads the records and the groups' final positions. */
    @Override
    public void readBack(Duration timeout) throws InterruptedException {
        super.readBack(timeout);
        try (GroupQuestions questions = new GroupQuestions(ledger(), bootstrap(), topic().partitions())) {
            for (GroupProtocol protocol : GroupProtocol.values()) {
                questions.askUntilAnswered(group(protocol), timeout);
            }
        }
    }
}
