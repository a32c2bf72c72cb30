package io.barnabas.chaos.run.load;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A workload of producers that write to several partitions of two topics in one transaction, like a transfer between
 * accounts. Most transactions commit; some are aborted or abandoned, or try to commit after their producer was fenced.
 */
final class TransferLoad extends TopicLoad {

    private static final String NAME = "transfers";
    private static final int PARTITIONS = 3;
    private static final int PRODUCERS = 3;
    private static final int MOST_RECORDS = 4;
    private static final Duration BETWEEN_TRANSACTIONS = Duration.ofMillis(60);
    private static final Duration BETWEEN_LIVES = Duration.ofMillis(300);

    private final LoadTopic received = new LoadTopic(NAME + "-received", PARTITIONS, Map.of());
    private final List<TopicPartition> accounts = Stream.of(topic(), received)
            .flatMap(accounts -> accounts.partitions().stream())
            .toList();
    private final CommittedReadings readings = new CommittedReadings(ledger(), bootstrap(), accounts);

    TransferLoad(LoadContext context) {
        super(context, new LoadTopic(NAME, PARTITIONS, Map.of()));
    }

    @Override
    public void prepare(Admin admin) throws InterruptedException {
        super.prepare(admin);
        received.create(admin);
    }

    @Override
    public void start() {
        for (int i = 0; i < PRODUCERS; i++) {
            String id = NAME + "-" + i;
            SplittableRandom choice = random().split();
            // After a fault, or when the producer was fenced, the next instance takes over the id.
            workers().startSessions(BETWEEN_LIVES, KafkaException.class::isInstance, () -> transfer(id, choice));
        }
        workers().start(() -> readings.follow(workers()));
    }

    private void transfer(String id, SplittableRandom choice) {
        try (TransactionSender sender = new TransactionSender(ledger(), bootstrap(), id)) {
            sender.takeOver();
            boolean goesOn = true;
            while (goesOn && !workers().stopped()) {
                sender.begin();
                int records = choice.nextInt(2, MOST_RECORDS + 1);
                for (int i = 0; i < records; i++) {
                    sender.send(accounts.get(choice.nextInt(accounts.size())));
                }
                goesOn = sender.end(choice, bootstrap());
                workers().pause(BETWEEN_TRANSACTIONS);
            }
        }
    }

    @Override
    List<TopicPartition> partitions() {
        return accounts;
    }

    @Override
    public void readBack(Duration timeout) throws InterruptedException {
        readings.readBack(timeout);
        super.readBack(timeout);
    }
}
