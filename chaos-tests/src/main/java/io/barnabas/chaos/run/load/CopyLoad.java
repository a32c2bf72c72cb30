package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Call.EndTransaction.Consumed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A workload of group members that read a topic and write a record to another topic for each one, in transactions that
 * also commit the consumed offsets. Members crash between any two calls.
 */
final class CopyLoad extends TopicLoad {

    private static final String NAME = "copies";
    private static final String GROUP = NAME + "-group";
    private static final int PARTITIONS = 4;
    private static final int MEMBERS = 2;
    private static final Duration SEND_INTERVAL = Duration.ofMillis(30);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final Duration BETWEEN_LIVES = Duration.ofMillis(300);

    private static final int MOST_AT_ONCE = 40;

    /** A member crashes in one of this many transactions, after any of its calls. */
    private static final int TRANSACTIONS_PER_DEATH = 12;

    private final LoadTopic answers = new LoadTopic(NAME + "-answers", PARTITIONS, Map.of());
    private final CommittedReadings readings = new CommittedReadings(ledger(), bootstrap(), answers.partitions());

    CopyLoad(LoadContext context) {
        super(context, new LoadTopic(NAME, PARTITIONS, Map.of()));
    }

    @Override
    public void prepare(Admin admin) throws InterruptedException {
        super.prepare(admin);
        answers.create(admin);
    }

    @Override
    public void start() {
        workers().start(sender(SEND_INTERVAL)::run);
        for (int i = 0; i < MEMBERS; i++) {
            String id = NAME + "-" + i;
            SplittableRandom choice = random().split();
            // After a fault, or when the member was fenced, the next instance starts at the group's position.
            workers().startSessions(BETWEEN_LIVES, KafkaException.class::isInstance, () -> takePart(id, choice));
        }
        workers().start(() -> readings.follow(workers()));
    }

    private KafkaConsumer<Long, Long> consumer() {
        return Reader.consumer(
                bootstrap(),
                Map.of(
                        ConsumerConfig.GROUP_ID_CONFIG,
                        GROUP,
                        ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG,
                        Member.SESSION_TIMEOUT_MS,
                        ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                        MOST_AT_ONCE,
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest",
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        "read_committed",
                        ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                        Member.API_TIMEOUT_MS));
    }

    private void takePart(String id, SplittableRandom choice) {
        KafkaConsumer<Long, Long> consumer = consumer();
        try (TransactionSender sender = new TransactionSender(ledger(), bootstrap(), id)) {
            sender.takeOver();
            consumer.subscribe(List.of(NAME));
            boolean goesOn = true;
            while (goesOn && !workers().stopped()) {
                ConsumerRecords<Long, Long> found = consumer.poll(POLL_TIMEOUT);
                goesOn = found.isEmpty() || answer(found, consumer, sender, choice);
            }
        } finally {
            Member.close(consumer, choice.nextBoolean());
        }
    }

    /** Processes records in one transaction, and returns false when the member crashes during it. */
    private boolean answer(
            ConsumerRecords<Long, Long> found,
            KafkaConsumer<Long, Long> consumer,
            TransactionSender sender,
            SplittableRandom choice) {
        boolean dies = choice.nextInt(TRANSACTIONS_PER_DEATH) == 0;
        int answered = dies ? choice.nextInt(found.count() + 1) : found.count();
        sender.begin();
        List<Consumed> consumed = new ArrayList<>();
        for (TopicPartition partition : found.partitions()) {
            List<ConsumerRecord<Long, Long>> records = found.records(partition);
            consumed.add(new Consumed(
                    GROUP,
                    partition,
                    records.getFirst().offset(),
                    records.getLast().offset() + 1));
            for (int i = 0; i < records.size() && answered > 0; i++, answered--) {
                sender.send(answers.partitions().get(partition.partition()));
            }
        }
        if (dies && choice.nextBoolean()) {
            return false;
        }
        sender.consumed(consumed, consumer.groupMetadata());
        if (dies) {
            return false;
        }
        sender.commit();
        return true;
    }

    @Override
    List<TopicPartition> partitions() {
        return Stream.of(topic(), answers)
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /** Reads the output topic, the input topic, and the group's final positions. */
    @Override
    public void readBack(Duration timeout) throws InterruptedException {
        readings.readBack(timeout);
        super.readBack(timeout);
        try (GroupQuestions questions = new GroupQuestions(ledger(), bootstrap(), topic().partitions())) {
            questions.askUntilAnswered(GROUP, timeout);
        }
    }
}
