package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Records;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** An idempotent and a transactional producer that schedule records, and a consumer that notes when they arrive. */
public final class DelayedLoad extends TopicLoad {

    static final String NAME = "delayed";

    private static final int PARTITIONS = 3;
    private static final int TRANSACTIONAL_PERCENT = 10;
    private static final Duration POLL = Duration.ofMillis(100);

    /** The final reading goes on for this long after the last record was due, to see those that must not come. */
    private static final long GRACE_MS = 1_000;

    private final int perSecond;
    private final Duration longestDelay;

    /** The values that the final reading waits for. */
    private final Set<Long> expected = ConcurrentHashMap.newKeySet();

    private DelayedLoad(LoadContext context, int perSecond, Duration longestDelay) {
        super(context, new LoadTopic(NAME, PARTITIONS, Map.of("delay.enable", "true")));
        this.perSecond = Math.max(1, perSecond / context.ease());
        this.longestDelay = longestDelay;
    }

    /** Returns the workload that runs beside the others. */
    static DelayedLoad light(LoadContext context) {
        return new DelayedLoad(context, 40, Duration.ofSeconds(4));
    }

    /** Returns the workload that runs alone. */
    public static DelayedLoad heavy(LoadContext context) {
        return new DelayedLoad(context, 1_000, Duration.ofSeconds(10));
    }

    @Override
    public void start() {
        double transactional = perSecond * TRANSACTIONAL_PERCENT / 100.0;
        start(new ScheduleRequests(0, perSecond - transactional, longestDelay, random().split()), false);
        start(new ScheduleRequests(1, transactional, longestDelay, random().split()), true);
        workers().start(this::follow);
    }

    private void start(ScheduleRequests requests, boolean inTransactions) {
        ScheduleSender sender = new ScheduleSender(ledger(), workers(), bootstrap(), topic(), requests, expected);
        if (inTransactions) {
            sender.startTransactions();
        } else {
            workers().start(sender::run);
        }
    }

    private void follow() {
        int client = ledger().newClient();
        try (KafkaConsumer<Long, Long> consumer = consumer()) {
            while (!workers().stopped()) {
                ConsumerRecords<Long, Long> polled = consumer.poll(POLL);
                long nowMs = System.currentTimeMillis();
                polled.partitions()
                        .forEach(partition ->
                                note(client, new Call.Receive(partition, false), nowMs, polled.records(partition)));
            }
        }
    }

    /** Records that are still missing after the timeout are left to the checker. */
    @Override
    public void readBack(Duration timeout) {
        long allDueMs = System.currentTimeMillis() + longestDelay.toMillis() + GRACE_MS;
        long giveUpNs = System.nanoTime() + timeout.toNanos();
        Map<TopicPartition, List<ConsumerRecord<Long, Long>>> read = new HashMap<>();
        try (KafkaConsumer<Long, Long> consumer = consumer()) {
            while (System.currentTimeMillis() < allDueMs || (!expected.isEmpty() && System.nanoTime() - giveUpNs < 0)) {
                poll(consumer, read);
            }
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions());
            giveUpNs = System.nanoTime() + timeout.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() - giveUpNs > 0) {
                    throw new TimeoutException("the end was not reached within " + timeout);
                }
                poll(consumer, read);
            }
        } catch (TimeoutException e) {
            throw new IllegalStateException("cannot read topic " + NAME + " back: " + e.getMessage(), e);
        }
        int client = ledger().newClient();
        long nowMs = System.currentTimeMillis();
        partitions()
                .forEach(partition -> note(
                        client, new Call.Receive(partition, true), nowMs, read.getOrDefault(partition, List.of())));
    }

    private void poll(KafkaConsumer<Long, Long> consumer, Map<TopicPartition, List<ConsumerRecord<Long, Long>>> read) {
        for (ConsumerRecord<Long, Long> record : consumer.poll(POLL)) {
            read.computeIfAbsent(new TopicPartition(NAME, record.partition()), _ -> new ArrayList<>())
                    .add(record);
            expected.remove(ScheduleSender.valueOf(record));
        }
    }

    private void note(int client, Call.Receive call, long nowMs, List<ConsumerRecord<Long, Long>> records) {
        Records received = new Records(
                records.stream().mapToLong(ConsumerRecord::offset).toArray(),
                records.stream().mapToLong(ScheduleSender::valueOf).toArray(),
                records.stream().mapToLong(ConsumerRecord::timestamp).toArray());
        ledger().answered(ledger().invoked(client, call), new Answer.Received(nowMs, received));
    }

    private KafkaConsumer<Long, Long> consumer() {
        KafkaConsumer<Long, Long> consumer =
                Reader.consumer(bootstrap(), Map.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"));
        consumer.assign(partitions());
        return consumer;
    }
}
