package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A workload of registers, which are keys of a compacted topic. They are written with acks=all, deleted by tombstones,
 * and read by a {@link RegisterReader}.
 */
final class RegisterLoad extends TopicLoad {

    private static final String NAME = "registers";
    private static final int PARTITIONS = 2;
    private static final int REGISTERS_PER_PARTITION = 4;
    private static final int WRITERS = 3;
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(60);
    private static final Duration BETWEEN_READS = Duration.ofMillis(120);

    /** One in this many writes is a deletion. */
    private static final int WRITES_PER_DELETION = 20;

    /** After this many reads a new consumer is created, which rebuilds all registers from the compacted log. */
    private static final int READS_OF_A_CLIENT = 60;

    /** Longer than the producer's delivery timeout, so a result always arrives. */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(130);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final int LAST_READERS = 2;

    RegisterLoad(LoadContext context) {
        super(context, new LoadTopic(NAME, PARTITIONS, Workloads.COMPACTED));
    }

    /** Returns the keys of one partition, which no other partition has. */
    private static List<Long> registers(TopicPartition partition) {
        return IntStream.range(0, REGISTERS_PER_PARTITION)
                .mapToObj(number -> (long) partition.partition() * REGISTERS_PER_PARTITION + number)
                .toList();
    }

    /** Returns the register's name in the history. */
    static String named(long key) {
        return NAME + "-" + key;
    }

    @Override
    public void start() {
        for (int i = 0; i < WRITERS; i++) {
            SplittableRandom choice = random().split();
            workers().start(() -> write(choice));
        }
        for (TopicPartition partition : topic().partitions()) {
            SplittableRandom choice = random().split();
            workers().startSessions(Duration.ZERO, _ -> false, () -> read(partition, choice));
        }
    }

    private void write(SplittableRandom choice) throws InterruptedException {
        int client = ledger().newClient();
        KafkaProducer<Long, Long> producer = RecordSender.producer(bootstrap(), Call.Acks.ALL, true);
        try {
            for (long number = 0; !workers().stopped(); number++) {
                TopicPartition partition = topic().partitions().get(choice.nextInt(PARTITIONS));
                long register = registers(partition).get(choice.nextInt(REGISTERS_PER_PARTITION));
                boolean isDeletion = choice.nextInt(WRITES_PER_DELETION) == 0;
                // The value is unique within the run, since its upper half is the client's number.
                long value = isDeletion ? Call.RegisterWrite.ABSENT : ((long) client << Integer.SIZE) + number;
                write(client, producer, partition, register, value);
                workers().pause(BETWEEN_WRITES);
            }
        } finally {
            producer.close(CLOSE_TIMEOUT);
        }
    }

    private void write(
            int client, KafkaProducer<Long, Long> producer, TopicPartition partition, long register, long value)
            throws InterruptedException {
        long operation = ledger().invoked(client, new Call.RegisterWrite(named(register), value));
        Long valueOrNone = value == Call.RegisterWrite.ABSENT ? null : value;
        try {
            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), register, valueOrNone))
                    .get(WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            ledger().acknowledged(operation, new Answer.Done());
        } catch (ExecutionException e) {
            ledger().givenUp(operation, Causes.of(e));
        } catch (TimeoutException e) {
            ledger().givenUp(operation, e);
        }
    }

    private void read(TopicPartition partition, SplittableRandom choice) throws InterruptedException {
        try (RegisterReader reader = new RegisterReader(ledger(), bootstrap(), partition)) {
            for (int reads = 0; reads < READS_OF_A_CLIENT && !workers().stopped(); reads++) {
                List<Long> all = registers(partition);
                long one = all.get(choice.nextInt(all.size()));
                long other = all.get(choice.nextInt(all.size()));
                reader.read(one == other ? List.of(one) : List.of(one, other), READ_TIMEOUT);
                workers().pause(BETWEEN_READS);
            }
        }
    }

    /** Reads every register once more with new clients. */
    @Override
    public void readBack(Duration timeout) throws InterruptedException {
        long giveUp = System.nanoTime() + timeout.toNanos();
        for (TopicPartition partition : topic().partitions()) {
            for (int i = 0; i < LAST_READERS; i++) {
                try (RegisterReader last = new RegisterReader(ledger(), bootstrap(), partition)) {
                    Duration left = Duration.ofNanos(giveUp - System.nanoTime());
                    if (!Waits.INTERRUPTIBLE.until(
                            left, Duration.ZERO, () -> last.read(registers(partition), READ_TIMEOUT))) {
                        throw new IllegalStateException(partition + " could not be read within " + timeout);
                    }
                }
            }
        }
    }
}
